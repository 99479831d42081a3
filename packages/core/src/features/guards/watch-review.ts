import { setImmediate as nextTurn } from "node:timers/promises";
import { type OnTerminated, type Sender, TerminatedError, type WatchedCall } from "../../plugin/watchdog-types.ts";
import type { HandlerScheduler } from "../../review/handler/review-scope.ts";
import { ALLOWED, type Outcome } from "../../review/outcome.ts";
import type { ReviewHandler } from "../../review/reviewer.ts";
import type { RunningPlugin } from "../../webhook/running-plugin.ts";
import { isolate, runInThisTurn } from "./isolate.ts";

/** Wraps a review so that the watchdog can terminate its handlers. */
export function withWatchdog(next: ReviewHandler): ReviewHandler {
  return (request, options = {}) => {
    // Every HTTP request already has a turn of the event loop to itself.
    const run = options.http ? runInThisTurn : isolate;
    const outcome = run((fail) => next(request, { scheduler: new WatchedScheduler(fail), ...options }));
    return outcome.catch(toTerminatedOutcome);
  };
}

/** Fails the review even if the terminated plugin isn't enforced, because other plugins' results may be lost. */
function toTerminatedOutcome(cause: unknown): Outcome {
  if (!(cause instanceof TerminatedError)) throw cause;
  return { ...ALLOWED, kind: "error", errors: [{ plugin: cause.plugin, code: cause.code, cause }] };
}

/**
 * Starts the handlers of one review. A termination drops all pending microtasks, including those of other plugins. So
 * once a handler has returned a promise, each later handler starts in its own turn of the event loop.
 */
class WatchedScheduler implements HandlerScheduler {
  #hasAsyncHandler = false;
  #isTerminated = false;
  readonly #failReview: OnTerminated;

  constructor(failReview: OnTerminated) {
    this.#failReview = failReview;
  }

  #terminate(error: TerminatedError): void {
    this.#isTerminated = true;
    this.#failReview(error);
  }

  waitForTurn(): Promise<void> | undefined {
    return this.#hasAsyncHandler ? nextTurn().then(() => this.#hangIfTerminated()) : this.#hangIfTerminated();
  }

  /** Starts nothing after a termination: the review has already failed, and the same input could stall again. */
  #hangIfTerminated(): Promise<void> | undefined {
    return this.#isTerminated ? new Promise(() => {}) : undefined;
  }

  watch(plugin: RunningPlugin, sender: Sender): WatchedCall | undefined {
    // A plugin's sockets can retain the callback, so it must not be a closure that captures the request.
    return plugin.watchdog?.watch(sender, this.#terminate.bind(this));
  }

  track(watched: WatchedCall | undefined, returned: unknown): void {
    if (returned instanceof Promise) {
      this.#hasAsyncHandler = true;
      void returned.then(watched?.settled, watched?.settled);
    } else {
      watched?.settled();
    }
  }
}
