import { setTimeout } from "node:timers/promises";

/** Resolves after the given milliseconds, or when the signal aborts. Node's own promise rejects in that case. */
export function sleep(milliseconds: number, signal: AbortSignal): Promise<void> {
  return setTimeout(milliseconds, undefined, { signal }).catch(() => {});
}
