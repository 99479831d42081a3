import { ServiceError } from "../../diagnostics/errors.ts";
import type { Pending } from "./transport.ts";

/** The limit of any call, including one of a reconciler, and one that only fills the cache. */
export const LONGEST_CALL_MS = 30_000;

/** How long a caller waits for a service. The times are on the clock of `performance.now()`. */
export interface TimeLimit {
  readonly startedAt: number;
  readonly endsAt: number;
  readonly signal?: AbortSignal | undefined;
}

export class ServiceTimeoutError extends ServiceError {}

export function startTimeLimit(milliseconds: number, signal?: AbortSignal): TimeLimit {
  const startedAt = performance.now();
  return { startedAt, endsAt: startedAt + milliseconds, signal };
}

/**
 * Starts work unless the limit has passed, and cancels it when the limit does.
 * @throws ServiceTimeoutError, or the reason of a signal that has aborted for another reason
 */
export async function runWithin<T>(service: string, limit: TimeLimit, start: () => Pending<T>): Promise<T> {
  const { endsAt, signal } = limit;
  const delayMs = Math.ceil(endsAt - performance.now());
  if (delayMs <= 0 || signal?.aborted) throw createStopError(service, limit);
  const work = start();
  const { promise, resolve, reject } = Promise.withResolvers<T>();
  const stop = (): void => {
    reject(createStopError(service, limit));
    work.cancel();
  };
  const timer = setTimeout(stop, delayMs);
  signal?.addEventListener("abort", stop);
  work.result.then(resolve, reject);
  try {
    return await promise;
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", stop);
  }
}

function createStopError(service: string, { startedAt, signal }: TimeLimit): unknown {
  // An SDK's `AbortSignal.timeout()` is a timeout like ours.
  const isTimeout = signal?.reason instanceof DOMException && signal.reason.name === "TimeoutError";
  if (signal?.aborted && !isTimeout) return signal.reason;
  const seconds = ((performance.now() - startedAt) / 1_000).toFixed(1);
  return new ServiceTimeoutError(service, `did not answer within the remaining ${seconds} s`, { isOutage: true });
}
