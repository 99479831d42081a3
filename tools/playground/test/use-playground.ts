import { after } from "mocha";
import { type Playground, startPlayground } from "./page.ts";

let starting: Promise<Playground> | undefined;

// A root hook of mocha, which runs after the last suite.
after("stop the playground", async () => (await starting)?.close());

/** Returns the same playground to all test files, because the build and the browser need seconds. */
export const usePlayground = () => (starting ??= startPlayground());
