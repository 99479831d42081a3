import type { IntegerDigits } from "../../json/exact-integers.ts";
import type { AdmissionRequest } from "../../k8s/admission-review.ts";
import type { ReviewContext } from "../../plugin/define-plugin.ts";
import type { Sender, WatchedCall } from "../../plugin/watchdog-types.ts";
import type { Phase } from "../../webhook/endpoint.ts";
import type { PluginIdentity, RunningPlugin } from "../../webhook/running-plugin.ts";

/** What all handlers of one review share. */
export interface ReviewScope {
  /** When the review times out, on the clock of `performance.now()`. */
  readonly deadline: number;
  readonly observer: HandlerObserver;
  readonly scheduler?: HandlerScheduler | undefined;
  /** The exact digits of the large integers in the request. */
  readonly digits?: IntegerDigits | undefined;
  /** See `ReviewOptions`. */
  readonly reserveCopy?: (() => boolean) | undefined;
  /** See `ReviewOptions`. */
  readonly isJson?: boolean;
  /** Settles when the latest call of `dryRunMutator` has finished. */
  lastDryRun?: Promise<unknown>;
}

/**
 * Wraps every call to a plugin's handler, for example to trace it. It must call `next` exactly once with the handler's
 * context and return the result.
 */
export type AroundHandler = (
  call: {
    readonly plugin: string;
    readonly phase: Phase;
    /** The request that the handler receives. A mutator's object is frozen when the mutator finishes. */
    readonly request: AdmissionRequest;
    readonly context: ReviewContext;
  },
  next: (context: ReviewContext) => unknown,
) => unknown;

/** Callbacks around the code of plugins: for tracing, uncaught errors, metrics and the log. @internal */
export interface HandlerObserver {
  aroundHandler?: AroundHandler | undefined;
  /** Returns the function that reports a plugin's uncaught errors. `uid` identifies the review that caused one. */
  createErrorHandler?(plugin: PluginIdentity): (error: unknown, uid: string | undefined) => void;
  /** Called when a plugin's handler ends or times out, with its duration. */
  handlerEnded?(plugin: RunningPlugin, milliseconds: number, request: AdmissionRequest): void;
  /** Called when a mutator adds a value that it has added in another review, too. `path` is a JSON Pointer. */
  sharedValueAdded?(path: string): void;
  /** Called when a plugin calls `deny`, `warn` or another method after the end of its review. */
  callAfterEnd?(plugin: RunningPlugin, method: string, request: AdmissionRequest, hasTimedOut: boolean): void;
}

/**
 * Lets the watchdog monitor the handlers of one review. This is an interface because the implementation needs Node,
 * and reviews also run in browsers.
 * @internal
 */
export interface HandlerScheduler {
  /** Returns a promise if the next handler must not start yet. */
  waitForTurn(): Promise<void> | undefined;
  /** Registers a call of the plugin's handler, as `Watchdog.watch` does. */
  watch(plugin: RunningPlugin, sender: Sender): WatchedCall | undefined;
  /** Reports what the handler has returned, or undefined if it has thrown. */
  track(watched: WatchedCall | undefined, returned: unknown): void;
}
