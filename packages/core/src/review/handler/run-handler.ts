import { GatewrightError } from "../../diagnostics/errors.ts";
import { withSafeMessage } from "../../diagnostics/redact-error.ts";
import type { AdmissionRequest } from "../../k8s/admission-review.ts";
import { matchesAnyRule } from "../../k8s/rule.ts";
import type { ReviewContext } from "../../plugin/define-plugin.ts";
import type { Phase } from "../../webhook/endpoint.ts";
import { listHooks } from "../../webhook/join-hooks.ts";
import type { LoadedHook } from "../../webhook/loaded-plugin.ts";
import type { RunningPlugin } from "../../webhook/running-plugin.ts";
import { createContext } from "./handler-context.ts";
import { type PluginError, toPluginError } from "./plugin-error.ts";
import type { PluginResult } from "./plugin-result.ts";
import { findReturnIssue } from "./return-value.ts";
import type { ReviewScope } from "./review-scope.ts";

/** Longest delay of Node's timers, in milliseconds. A timer with a longer delay would fire immediately. */
const LONGEST_TIMER_MS = 2 ** 31 - 1;

const TIMED_OUT = Symbol("timed out");

/** Runs one plugin's handler with a timeout. Never rejects: if the handler fails, the result contains the error. */
export async function runHandler(
  plugin: RunningPlugin,
  phase: Phase,
  request: AdmissionRequest,
  scope: ReviewScope,
): Promise<PluginResult> {
  const { deadline, observer, scheduler } = scope;
  const turn = scheduler?.waitForTurn();
  if (turn !== undefined) await turn;

  const startedAt = performance.now();
  // A handler runs even if no time is left, because it may be able to deny the request without waiting.
  const timeoutMs = Math.max(0, Math.min(plugin.timeoutMs, deadline - startedAt));
  const timeoutAt = startedAt + timeoutMs;
  const hook = plugin[phase] as LoadedHook;
  const { context, findings, throwIfMisused, end } = createContext(plugin, hook, request, timeoutAt, scope);
  const { aroundHandler } = observer;
  const callHook = (hookContext: ReviewContext) =>
    hook.handle === undefined
      ? callInSequence(listHooks(hook), phase, request, hookContext, context.signal)
      : hook.handle(request, hookContext);
  const handle = () =>
    adoptThenable(
      aroundHandler === undefined
        ? callHook(context)
        : aroundHandler({ plugin: plugin.name, phase, request, context }, callHook),
    );

  let error: PluginError | undefined;
  try {
    const sender = { user: request.userInfo.username, namespace: request.namespace };
    const watched = scheduler?.watch(plugin, sender);
    const call = { uid: request.uid, sender, watched };
    let returned: unknown;
    try {
      returned = plugin.run(handle, call);
    } finally {
      scheduler?.track(watched, returned);
    }
    if (returned instanceof Promise) returned = await raceDeadline(returned, timeoutAt);
    if (returned === TIMED_OUT) {
      const timeoutError = createTimeoutError(plugin, timeoutMs);
      watched?.timedOut();
      // The listeners of the handler's signal are plugin code, too.
      plugin.run(() => end(timeoutError), call);
      throw timeoutError;
    }
    const issue = findReturnIssue(returned, request, phase);
    if (issue !== undefined) throw withSafeMessage(new TypeError(issue));
    throwIfMisused();
  } catch (cause) {
    // Don't abort the signal: a call that the handler hasn't awaited yet would reject, and could crash the process.
    error = toPluginError(plugin, cause, "GW_PLUGIN_ERROR", { phase, request });
  }
  end();
  observer.handlerEnded?.(plugin, performance.now() - startedAt, request);
  const { denials, warnings, annotations } = findings;
  return { plugin, denials, warnings, annotations, changes: [], error };
}

/**
 * Calls the hooks that match a request, and returns the first invalid return value, as a single hook would. Later hooks
 * still run after such a value, so that their denials apply.
 *
 * @param signal - aborts when the handler times out. `aroundHandler` can replace the signal of `context`.
 */
async function callInSequence(
  hooks: readonly LoadedHook[],
  phase: Phase,
  request: AdmissionRequest,
  context: ReviewContext,
  signal: AbortSignal,
): Promise<unknown> {
  let invalid: unknown;
  for (const hook of hooks) {
    if (signal.aborted) break;
    if (!matchesAnyRule(hook.rules, request)) continue;
    const returned = await hook.handle?.(request, context);
    if (invalid === undefined && findReturnIssue(returned, request, phase) !== undefined) invalid = returned;
  }
  return invalid;
}

/** Converts a thenable, such as a database query, to a native promise, so that its `then` is called only once. */
function adoptThenable(value: unknown): unknown {
  return typeof (value as Partial<Promise<unknown>> | undefined)?.then === "function" ? Promise.resolve(value) : value;
}

/** Settles like `promise`, or resolves with `TIMED_OUT` at `deadline`, on the clock of `performance.now()`. */
async function raceDeadline(promise: Promise<unknown>, deadline: number): Promise<unknown> {
  const result = Promise.withResolvers();
  // Round the delay, because Node keeps a separate list of timers for each duration.
  const delayMs = Math.max(0, Math.min(Math.ceil(deadline - performance.now()), LONGEST_TIMER_MS));
  const timer = setTimeout(result.resolve, delayMs, TIMED_OUT);
  promise.then(result.resolve, result.reject);
  try {
    return await result.promise;
  } finally {
    clearTimeout(timer);
  }
}

function createTimeoutError({ name }: RunningPlugin, timeoutMs: number): Error {
  const reason =
    timeoutMs === 0
      ? "had no time left, because the review had already timed out"
      : `timed out after ${Math.round(timeoutMs)} ms`;
  return new GatewrightError("GW_PLUGIN_TIMEOUT", `plugin "${name}" ${reason}`);
}
