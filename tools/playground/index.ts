export { buildPlayground } from "./build.ts";
export type { Review } from "./src/messages.ts";
export { initialState, type State, toFragment } from "./src/state.ts";
