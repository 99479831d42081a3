/** Runs the worker's review at build time, so that pages can show a result before the worker has started. */
import libraries from "bundled:libraries";
import type { SandboxResponse } from "../messages.ts";
import type { State } from "../state.ts";
import { loadLibraries } from "./late-libraries.ts";
import { takeLogs } from "./logs.ts";
import { reviewState } from "./review-state.ts";

loadLibraries(libraries);

export default async function review(state: State, serverName = "my-policies"): Promise<SandboxResponse> {
  return { ...(await reviewState(state, serverName)), logs: takeLogs() };
}
