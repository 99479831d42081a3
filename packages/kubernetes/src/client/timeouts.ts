import { abortable } from "@gatewright/core/cluster";
import { createClosedError, createTimeoutError } from "./errors.ts";

/**
 * The conditions that abort a request to the API server: the caller's signal, a closed connection, and a timeout.
 */
export interface AbortOptions {
  /** The caller's signal. The call rejects with the signal's reason. */
  signal?: AbortSignal | undefined;
  /** Aborts when the connection is closed. */
  closing?: AbortSignal | undefined;
  /** Timeout for the whole call. */
  timeoutMs: number;
}

/** The abort signal and the end time of a running request to the API server. */
export interface Deadline {
  /** Aborts with the error that the call must reject with. */
  signal: AbortSignal;
  /** When the timeout expires, on the clock of `performance.now()`. */
  endsAt: number;
}

/**
 * Runs `work` with a timeout. Also rejects if the caller's signal aborts, or if the connection to the cluster is
 * closed.
 *
 * @param apiCall - the call, for messages
 */
export async function withTimeout<T>(
  apiCall: string,
  { timeoutMs, ...options }: AbortOptions,
  work: (deadline: Deadline) => Promise<T>,
): Promise<T> {
  const aborter = createAborter(apiCall, options);
  const { signal } = aborter;
  try {
    signal.throwIfAborted();
    aborter.abortAfter(timeoutMs, createTimeoutError(apiCall, timeoutMs));
    return await abortable(work({ signal, endsAt: performance.now() + timeoutMs }), signal);
  } catch (error) {
    // Report the abort's reason instead of whatever error the abort caused in `work`.
    if (signal.aborted) throw signal.reason;
    throw error;
  } finally {
    // Release without aborting, so that the connection can be reused.
    aborter.release();
  }
}

/** Aborts a request to the API server, immediately or after a time. */
export interface Aborter {
  readonly signal: AbortSignal;
  /** Aborts the request after a delay. Each call replaces the previous one. */
  abortAfter(delayMs: number, reason: unknown): void;
  /** Cancels the last `abortAfter`. */
  cancelTimeout(): void;
  abort(reason?: unknown): void;
  /** Cancels everything that would abort the request. Call it or `abort` at the end of each request. */
  release(): void;
}

/** Creates an `Aborter`. The request is also aborted if the caller's signal aborts, or if the connection is closed. */
export function createAborter(apiCall: string, { signal, closing }: Omit<AbortOptions, "timeoutMs">): Aborter {
  // `AbortSignal.any` would leak memory, because a long-lived signal would refer to each call.
  const controller = new AbortController();
  let timer: NodeJS.Timeout | undefined;
  const cancelTimeout = () => clearTimeout(timer);
  const release = () => {
    cancelTimeout();
    signal?.removeEventListener("abort", onSignal);
    closing?.removeEventListener("abort", onClosing);
  };
  const abort = (reason?: unknown) => {
    release();
    controller.abort(reason);
  };
  const onSignal = () => abort(signal?.reason);
  const onClosing = () => abort(createClosedError(apiCall));
  signal?.addEventListener("abort", onSignal, { once: true });
  closing?.addEventListener("abort", onClosing, { once: true });
  if (closing?.aborted) onClosing();
  if (signal?.aborted) onSignal();
  return {
    signal: controller.signal,
    abortAfter(delayMs, reason) {
      cancelTimeout();
      if (!controller.signal.aborted) timer = setTimeout(abort, delayMs, reason);
    },
    cancelTimeout,
    abort,
    release,
  };
}
