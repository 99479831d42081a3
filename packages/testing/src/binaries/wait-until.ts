import { setTimeout as delay } from "node:timers/promises";

/** Options for `waitUntil`, which waits until a condition is true. */
export interface WaitOptions {
  /** What you're waiting for, as shown in the error "timeout: waited 30 s for …". */
  what: string;
  /** The timeout in milliseconds. @default 30_000 */
  timeoutMs?: number;
  /** The polling interval in milliseconds. @default a tenth of the elapsed time, from 20 to 500 */
  intervalMs?: number;
}

/**
 * Polls a condition until it returns a truthy value, and resolves with that value. Errors are retried, so the condition
 * can contain assertions.
 *
 * @throws Error after `timeoutMs`, even if the condition never settles. The `cause` is the last error of the condition.
 * @example
 * await waitUntil(async () => (await plane.request(path)).status === 404, { what: "deletion" });
 */
export async function waitUntil<Result>(
  condition: () => Result | Promise<Result>,
  { what, timeoutMs = 30_000, intervalMs }: WaitOptions,
): Promise<Result> {
  const began = performance.now();
  let cause: unknown;
  const over = new AbortController();
  const asking = async () => {
    for (;;) {
      try {
        const result = await condition();
        if (result) return result;
        cause = undefined;
      } catch (error) {
        cause = error;
      }
      if (over.signal.aborted) return undefined;
      // Each call costs CPU time, which the awaited processes need.
      const pauseMs = (performance.now() - began) / 10;
      await delay(intervalMs ?? Math.min(500, Math.max(20, pauseMs)));
    }
  };
  const timer = delay(timeoutMs, undefined, { signal: over.signal }).catch(() => undefined);
  const result = await Promise.race([asking(), timer]);
  over.abort();
  if (result) return result;
  const last = cause instanceof Error ? `: ${cause.message}` : "";
  throw new Error(`timeout: waited ${timeoutMs / 1000} s for ${what}${last}`, { cause });
}
