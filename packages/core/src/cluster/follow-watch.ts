import type { Clock } from "./clock.ts";
import type { WatchEvent } from "./connection.ts";

/**
 * A watch without events for this long is restarted, in case its connection is dead. Bookmarks normally arrive once a
 * minute (`bookmarkFrequency` in apiserver/pkg/storage/cacher).
 */
export const IDLE_TIMEOUT_MS = 75_000;
/** How long the API server may take to establish a watch. */
export const OPEN_TIMEOUT_MS = 15_000;
/** A watch counts as failed if it ends within this time without any event, as in client-go (`VeryShortWatchError`). */
export const SHORT_WATCH_MS = 1_000;

/**
 * The abort reason for an idle watch. It doesn't count as a failure, because a resource that hasn't changed since the
 * API server started gets no bookmarks, unless etcd reports progress.
 */
const IDLE_TIMEOUT = new Error("the API server sent no events");

interface FollowOptions {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  open(signal: AbortSignal): Promise<AsyncIterable<WatchEvent>>;
  onOpen(): void;
  /** Returns false to end the watch. */
  onEvent(event: WatchEvent): boolean;
}

/** Reads the events of one watch. Resolves when the watch ends or has been silent for too long, and rejects if it fails. */
export async function followWatch({ clock, signal, open, onOpen, onEvent }: FollowOptions): Promise<void> {
  const watch = new AbortController();
  const stop = () => watch.abort(signal.reason);
  signal.addEventListener("abort", stop);
  const started = clock.now();
  let deadline = started + OPEN_TIMEOUT_MS;
  let isOpen = false;
  let hasEvents = false;
  const abortAtDeadline = async (): Promise<void> => {
    while (!watch.signal.aborted) {
      const remainingMs = deadline - clock.now();
      if (remainingMs > 0) await clock.delay(remainingMs, watch.signal);
      else watch.abort(isOpen ? IDLE_TIMEOUT : new Error("the watch did not start in time"));
    }
  };
  const timer = abortAtDeadline();
  try {
    const stream = await open(watch.signal);
    watch.signal.throwIfAborted();
    isOpen = true;
    deadline = clock.now() + IDLE_TIMEOUT_MS;
    onOpen();
    for await (const event of stream) {
      hasEvents = true;
      deadline = clock.now() + IDLE_TIMEOUT_MS;
      if (!onEvent(event)) break;
    }
    // An aborted stream may end without throwing, so check the signal too.
    watch.signal.throwIfAborted();
    if (!hasEvents && clock.now() - started < SHORT_WATCH_MS) {
      throw new Error("the API server closed the watch immediately");
    }
  } catch (error) {
    if (error !== IDLE_TIMEOUT) throw error;
  } finally {
    signal.removeEventListener("abort", stop);
    watch.abort();
    await timer;
  }
}
