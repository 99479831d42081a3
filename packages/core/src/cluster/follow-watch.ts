import type { Clock } from "./clock.ts";
import type { WatchEvent } from "./connection.ts";

/** Milliseconds without an event after which a watch is restarted, because its connection is possibly broken. */
// Bookmarks come once a minute (`bookmarkFrequency` in apiserver/pkg/storage/cacher). For a resource without
// changes since the API server's start, there are no bookmarks, unless etcd reports progress.
export const SILENCE_MS = 75_000;
/** Time limit for the start of a watch, in milliseconds. */
export const OPEN_MS = 15_000;
/** A watch counts as failed if it ends within this time without any event, as in client-go (`VeryShortWatchError`). */
export const SHORT_WATCH_MS = 1_000;

const SILENT = new Error("the API server sent no events");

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
  let deadline = started + OPEN_MS;
  let isOpen = false;
  let hasEvents = false;
  const abortAtDeadline = async (): Promise<void> => {
    while (!watch.signal.aborted) {
      const remainingMs = deadline - clock.now();
      if (remainingMs > 0) await clock.delay(remainingMs, watch.signal);
      else watch.abort(isOpen ? SILENT : new Error("the watch did not start in time"));
    }
  };
  const timer = abortAtDeadline();
  try {
    const stream = await open(watch.signal);
    watch.signal.throwIfAborted();
    isOpen = true;
    deadline = clock.now() + SILENCE_MS;
    onOpen();
    for await (const event of stream) {
      hasEvents = true;
      deadline = clock.now() + SILENCE_MS;
      if (!onEvent(event)) break;
    }
    // A stream may end without an error when its signal aborts.
    watch.signal.throwIfAborted();
    if (!hasEvents && clock.now() - started < SHORT_WATCH_MS) {
      throw new Error("the API server closed the watch immediately");
    }
  } catch (error) {
    if (error !== SILENT) throw error;
  } finally {
    signal.removeEventListener("abort", stop);
    watch.abort();
    await timer;
  }
}
