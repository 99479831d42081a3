import { GatewrightError } from "../errors.ts";
import type { AdmissionRequest } from "../k8s/admission-review.ts";
import { isRecord } from "../json/values.ts";
import type { ReviewContext } from "../plugin/define-plugin.ts";
import type { OnTerminated, WatchedCall } from "../watchdog-types.ts";
import type { PatchOperation } from "../json/json-patch.ts";
import type { Phase } from "../webhook/endpoint.ts";
import type { LoadedHook, LoadedPlugin } from "../webhook/loaded-plugin.ts";
import { createContext, type Denial } from "./handler-context.ts";
import { type PluginError, toPluginError } from "./plugin-error.ts";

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
  createErrorHandler?(plugin: LoadedPlugin): (error: unknown, uid: string | undefined) => void;
  /** Called when a plugin's handler ends or times out, with its duration. */
  handlerEnded?(plugin: LoadedPlugin, milliseconds: number, request: AdmissionRequest): void;
  /** Called when a mutator adds a value that it has added in another review, too. `path` is a JSON Pointer. */
  sharedValueAdded?(path: string): void;
  /** Called when a plugin calls `deny`, `warn` or another method after the end of its review. */
  callAfterEnd?(plugin: LoadedPlugin, method: string, request: AdmissionRequest, hasTimedOut: boolean): void;
}

export interface PluginResult {
  readonly plugin: LoadedPlugin;
  readonly denials: readonly Denial[];
  readonly warnings: readonly string[];
  readonly annotations: ReadonlyMap<string, string>;
  /** JSON Patch for the object that the plugin's mutator got. */
  readonly changes: readonly PatchOperation[];
  readonly error?: PluginError | undefined;
}

/** What all handlers of one review share. */
export interface ReviewScope {
  /** On the clock of `performance.now()`. */
  readonly deadline: number;
  readonly observer: HandlerObserver;
  /** Fails the whole review. Only set if the process has a watchdog. */
  readonly onTerminated?: OnTerminated;
  /** Whether `onTerminated` has been called. */
  isTerminated?: boolean;
}

/** Longest delay of Node's timers, in milliseconds. A timer with a longer delay would fire immediately. */
const LONGEST_TIMER_MS = 2 ** 31 - 1;

/**
 * Runs one plugin's handler for an admission request, with a timeout. If the handler fails, the result contains the
 * error.
 *
 * @param request - as the handler gets it
 */
export async function runHandler(
  plugin: LoadedPlugin,
  phase: Phase,
  request: AdmissionRequest,
  scope: ReviewScope,
): Promise<PluginResult> {
  const { deadline, observer, onTerminated } = scope;
  const hook = plugin[phase] as LoadedHook;
  const { uid, namespace, userInfo } = request;
  const { aroundHandler = (call, next) => next(call.context) } = observer;
  const started = performance.now();
  const timeoutMs = Math.max(0, Math.min(plugin.timeoutMs, deadline - started));
  const { context, findings, misuse, end } = createContext(plugin, hook, request, started + timeoutMs, (method, late) =>
    observer.callAfterEnd?.(plugin, method, request, late),
  );
  const handle = () =>
    aroundHandler({ plugin: plugin.name, phase, request, context }, (wrapped) => hook.handle(request, wrapped));

  let watched: WatchedCall | undefined;
  let timeout: Error | undefined;
  let error: PluginError | undefined;
  try {
    watched = onTerminated && plugin.watchdog?.watch({ user: userInfo.username, namespace }, onTerminated);
    // A handler runs even if no time is left, because it may be able to deny the request without waiting.
    let returned = plugin.run(handle, { uid, watched });
    if (isPromiseLike(returned)) {
      const pending = Promise.resolve(returned);
      returned = await withTimeout(pending, started + timeoutMs - performance.now(), () => {
        watched?.timedOut();
        void pending.then(watched?.settled, watched?.settled).catch(() => {});
        return (timeout = createTimeoutError(plugin, timeoutMs));
      });
    }
    assertNoResult(returned, request, phase);
  } catch (cause) {
    error = toPluginError(plugin, cause, "GW_PLUGIN_ERROR", phase);
  }

  if (timeout === undefined) {
    watched?.settled();
    end();
  } else {
    // This aborts the signal, whose listeners are plugin code.
    plugin.run(() => end(timeout), { uid, watched });
  }
  // The review has already failed, so its remaining handlers must not start.
  if (scope.isTerminated) return new Promise(() => {});
  observer.handlerEnded?.(plugin, performance.now() - started, request);
  // If a handler catches the error of an invalid call such as `deny("")`, it still wanted to deny the request.
  const ignored = misuse();
  if (error === undefined && ignored !== undefined) error = toPluginError(plugin, ignored);
  return { plugin, ...findings, changes: [], error };
}

function isPromiseLike(value: unknown): boolean {
  return typeof (value as Partial<Promise<unknown>> | undefined)?.then === "function";
}

/** Settles like `promise`, or rejects with the result of `onTimeout` if that takes too long. */
async function withTimeout(promise: Promise<unknown>, milliseconds: number, onTimeout: () => Error): Promise<unknown> {
  const result = Promise.withResolvers();
  // Node keeps a list of timers for each duration, so fractions of a millisecond would need a new list every time.
  const delay = Math.max(0, Math.min(Math.ceil(milliseconds), LONGEST_TIMER_MS));
  const timer = setTimeout(() => result.reject(onTimeout()), delay);
  promise.then(result.resolve, result.reject);
  try {
    return await result.promise;
  } finally {
    clearTimeout(timer);
  }
}

function createTimeoutError({ name }: LoadedPlugin, timeoutMs: number): Error {
  const reason =
    timeoutMs === 0
      ? "had no time left, because the review had already timed out"
      : `timed out after ${Math.round(timeoutMs)} ms`;
  return new GatewrightError("GW_PLUGIN_TIMEOUT", `plugin "${name}" ${reason}`);
}

/**
 * Throws a TypeError if a handler tried to allow, deny or change a request by its return value, such as `false`. Such a
 * value has no effect.
 */
function assertNoResult(returned: unknown, request: AdmissionRequest, phase: Phase): void {
  // A mutator can be an arrow function that returns the assigned value: `({ object }) => (object.a = 1)`.
  const isDecision =
    phase === "mutate" ? returned === false || (isRecord(returned) && "allowed" in returned) : returned !== undefined;
  if (isDecision) {
    throw new TypeError(
      "the handler returned a value, but a return value does not deny a request: call context.deny() instead",
    );
  }
  if (phase === "mutate" && isChange(returned, request)) {
    throw new TypeError(
      "the handler returned an object or a JSON Patch, but return values are ignored: modify request.object in place instead",
    );
  }
}

/** Returns whether a mutator returned a changed copy of its object, or a JSON Patch. */
function isChange(returned: unknown, { object }: AdmissionRequest): boolean {
  if (Array.isArray(returned)) return returned.some((item) => isRecord(item) && "op" in item);
  const isObject = isRecord(returned) && "kind" in returned && "metadata" in returned;
  return isObject && returned !== object;
}
