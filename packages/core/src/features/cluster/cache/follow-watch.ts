import type { WatchEvent } from "../../../plugin/connection.ts";
import type { Clock } from "../clock.ts";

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
const IDLE_ERROR = new Error("the API server sent no events");

interface FollowOptions {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  open(signal: AbortSignal): Promise<AsyncIterable<WatchEvent>>;
  onOpen(): void;
  /** Returns false to end the watch. */
  onEvent(event: WatchEvent): boolean;
}

/** Reads the events of one watch. Resolves when it ends or has been idle for too long, and rejects if it fails. */
export async function followWatch({ clock, signal, open, onOpen, onEvent }: FollowOptions): Promise<void> {
  const controller = new AbortController();
  const stop = () => controller.abort(signal.reason);
  signal.addEventListener("abort", stop);
  const startedAt = clock.now();
  let deadline = startedAt + OPEN_TIMEOUT_MS;
  let isOpen = false;
  let hasEvents = false;
  // Check again after each delay, because every event moves the deadline.
  const abortAtDeadline = async (): Promise<void> => {
    while (!controller.signal.aborted) {
      const remainingMs = deadline - clock.now();
      if (remainingMs > 0) await clock.delay(remainingMs, controller.signal);
      else controller.abort(isOpen ? IDLE_ERROR : new Error("the watch did not start in time"));
    }
  };
  const deadlineTask = abortAtDeadline();
  try {
    const stream = await open(controller.signal);
    controller.signal.throwIfAborted();
    isOpen = true;
    deadline = clock.now() + IDLE_TIMEOUT_MS;
    onOpen();
    for await (const event of stream) {
      hasEvents = true;
      deadline = clock.now() + IDLE_TIMEOUT_MS;
      if (!onEvent(event)) break;
    }
    // An aborted stream may end without throwing, so check the signal too.
    controller.signal.throwIfAborted();
    if (!hasEvents && clock.now() - startedAt < SHORT_WATCH_MS) {
      throw new Error("the API server closed the watch immediately");
    }
  } catch (error) {
    if (error !== IDLE_ERROR) throw error;
  } finally {
    signal.removeEventListener("abort", stop);
    controller.abort();
    await deadlineTask;
  }
}
