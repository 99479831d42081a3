/** The review of the worker, for the build. Its responses are in a page before any script has run. */
import libraries from "bundled:libraries";
import type { SandboxResponse } from "../messages.ts";
import type { State } from "../state.ts";
import { loadLibraries } from "./late-libraries.ts";
import { takeLogs } from "./logs.ts";
import { reviewState } from "./review-state.ts";

loadLibraries(libraries);

export default async function review(state: State): Promise<SandboxResponse> {
  return { ...(await reviewState(state)), logs: takeLogs() };
}
