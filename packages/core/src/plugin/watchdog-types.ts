import { GatewrightError } from "../diagnostics/errors.ts";

/**
 * Who caused a call of a plugin: the key of the circuit breaker. A review has a user and a namespace, a conversion has
 * only a namespace, and `reconcile` has an object.
 * @internal
 */
export interface Sender {
  readonly user?: string | undefined;
  readonly namespace?: string | undefined;
  readonly object?: string;
}

/**
 * Terminates the code of one plugin or conversion if it blocks the event loop. This is an interface because the
 * implementation needs Node, and reviews also run in browsers.
 * @internal
 */
export interface Watchdog {
  /**
   * Registers a call of the plugin. The watchdog monitors the code that `GuardedPlugin.run` runs with the result.
   *
   * @param onTerminated - called instead of any `catch` or `finally`, which terminated code doesn't run
   * @throws GatewrightError `GW_PLUGIN_TIMEOUT` while the circuit breaker is open for this sender
   */
  watch(sender: Sender, onTerminated: OnTerminated): WatchedCall;
  /**
   * Runs a task outside of any plugin's context, and apart from other tasks. Termination drops all pending microtasks,
   * so the task starts in a new turn of the event loop, and its caller resumes in another one.
   *
   * @param task - gets a function for `watch`, which rejects the returned promise
   */
  isolate<T>(task: (onTerminated: OnTerminated) => T | PromiseLike<T>): Promise<T>;
  /** Returns whether the plugin's reviews have kept timing out since a termination, as if it had left a lock held. */
  isDeadlocked(): boolean;
}

/** Calls the API server outside of the plugin's context, so that terminating plugin code can't interrupt the call. */
export async function detach<T>({ watchdog }: { watchdog?: Watchdog | undefined }, call: () => Promise<T>): Promise<T> {
  // Awaiting here rejects in the plugin's async context, so a call that it doesn't await counts as its own error.
  return await (watchdog?.isolate(call) ?? call());
}

/** Fails the caller of terminated code, which would otherwise wait forever. @internal */
export type OnTerminated = (error: TerminatedError) => void;

/** One call of a plugin's function. Handlers report how it ended. @internal */
export interface WatchedCall {
  /** Reports that the handler has returned or thrown, even after its timeout. */
  settled(): void;
  timedOut(): void;
}

/** Reports that the watchdog has terminated a plugin's code. Its `stack` is the stack of that code. @internal */
export class TerminatedError extends GatewrightError {
  readonly plugin: string;

  constructor(plugin: string, stack: readonly string[]) {
    super("GW_PLUGIN_TIMEOUT", `"${plugin}" blocked the event loop and was terminated`);
    this.plugin = plugin;
    this.stack = [String(this), ...stack].join("\n");
  }
}
