import { ADD_CLUSTER_ADVICE, GatewrightError } from "../../diagnostics/errors.ts";
import type { AdmissionRequest, UserInfo } from "../../k8s/admission-review.ts";
import { reviewAccess, toAccessReviewSpec } from "../../plugin/access-review.ts";
import type { ReviewContext } from "../../plugin/define-plugin.ts";
import { detach } from "../../plugin/watchdog-types.ts";
import type { LoadedHook } from "../../webhook/loaded-plugin.ts";
import type { RunningPlugin } from "../../webhook/running-plugin.ts";
import { addDenial, addWarning, type Denial, findDenialIssue, setAnnotation } from "./findings.ts";
import { describeRequest, withRequestFields } from "./request-log.ts";
import type { ReviewScope } from "./review-scope.ts";

/**
 * Valid key of an audit annotation: the name part of a metav1 qualified name. kube-apiserver adds the prefix
 * (apiserver/pkg/audit/context.go, apimachinery/pkg/util/validation/validation.go).
 */
const ANNOTATION_KEY = /^[A-Za-z0-9](?:[A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$/;

/** The `ReviewContext` for one call of a handler, with what the handler reported and the means to end the call. */
export interface HandlerContext {
  readonly context: ReviewContext;
  readonly findings: {
    readonly denials: readonly Denial[];
    readonly warnings: readonly string[];
    readonly annotations: ReadonlyMap<string, string>;
  };
  /** Rethrows the error of an invalid call such as `deny("")`, so that catching it can't allow the request. */
  throwIfMisused(): void;
  /**
   * Ends the review, so that the context's methods throw. For a timeout, pass `reason`: `signal` then aborts, and
   * `deny`, `warn` and `audit` are only reported.
   */
  end(reason?: Error): void;
}

/**
 * Creates the `ReviewContext` of a handler.
 *
 * @param timeoutAt - when the handler times out, on the clock of `performance.now()`
 */
export function createContext(
  plugin: RunningPlugin,
  { sideEffects }: LoadedHook,
  request: AdmissionRequest,
  timeoutAt: number,
  { observer, digits }: ReviewScope,
): HandlerContext {
  const { dryRun, userInfo } = request;
  const denials: Denial[] = [];
  const warnings: string[] = [];
  const annotations = new Map<string, string>();
  const controller = new AbortController();
  let firstMisuse: Error | undefined;
  let hasEnded = false;
  const recordMisuse = (error: Error): Error => {
    firstMisuse ??= error;
    return error;
  };
  const recordInvalidArgument = (message: string) => recordMisuse(new GatewrightError("GW_INVALID_ARGUMENT", message));
  const assertArgument = (isValid: boolean, message: string): void => {
    if (!isValid) throw recordInvalidArgument(message);
  };
  const assertActive = (method: string): void => {
    if (!hasEnded) return;
    const { aborted: hasTimedOut } = controller.signal;
    observer.callAfterEnd?.(plugin, method, request, hasTimedOut);
    throw createEndedError(plugin, method, hasTimedOut);
  };
  // Don't throw after a timeout: the plugin has already failed, and an error in a callback would crash the process.
  const acceptFinding = (method: string): boolean => {
    if (hasEnded && controller.signal.aborted) observer.callAfterEnd?.(plugin, method, request, true);
    else assertActive(method);
    return !hasEnded;
  };
  // Convert to Unix time. Rounding down is safe: the deadline is less than a millisecond early.
  const deadline = Math.floor(Date.now() + timeoutAt - performance.now());
  const log = withRequestFields(plugin.log, describeRequest(request));
  const services = plugin.services?.open({
    timeoutAt,
    watchdog: plugin.watchdog,
    assertActive,
    assertMayWrite(call) {
      if (sideEffects === "None" || dryRun === true) throw recordMisuse(createWriteError(plugin, call, sideEffects));
    },
  });
  const context: ReviewContext = {
    config: plugin.config,
    state: plugin.state,
    cluster: plugin.openCluster({
      dryRun: dryRun === true,
      sideEffects,
      assertActive,
      recordMisuse,
      watchdog: plugin.watchdog,
      signal: controller.signal,
      readDigits: digits?.size ? new Set([digits]) : undefined,
    }),
    log: plugin.secretGuard?.startReview(request, log) ?? log,
    signal: controller.signal,
    deadline,
    can(action) {
      assertActive("can");
      return checkAccess(plugin, action, userInfo, controller.signal);
    },
    deny(message, details) {
      if (!acceptFinding("deny")) return;
      assertArgument(typeof message === "string" && message !== "", "a denial needs a message");
      const issue = details === undefined ? undefined : findDenialIssue(details);
      if (issue !== undefined) throw recordInvalidArgument(issue);
      addDenial(denials, message, details);
    },
    warn(message) {
      if (!acceptFinding("warn")) return;
      assertArgument(typeof message === "string", "warn() needs a string");
      addWarning(warnings, message);
    },
    audit(key, value) {
      if (!acceptFinding("audit")) return;
      assertArgument(
        typeof key === "string" && ANNOTATION_KEY.test(key),
        `audit key "${key}" is not valid: use at most 63 of [A-Za-z0-9_.-], with a letter or digit at ` +
          "both ends (the API server adds the webhook's name)",
      );
      assertArgument(typeof value === "string", `audit value of "${key}" must be a string`);
      setAnnotation(annotations, key, value);
    },
  };
  return {
    context: services === undefined ? context : Object.assign(context, { services }),
    findings: { denials, warnings, annotations },
    throwIfMisused() {
      if (firstMisuse !== undefined) throw firstMisuse;
    },
    end(reason) {
      hasEnded = true;
      if (reason !== undefined) controller.abort(reason);
    },
  };
}

function createEndedError({ name }: RunningPlugin, method: string, hasTimedOut: boolean): Error {
  const advice = hasTimedOut
    ? "after its review had timed out: pass context.signal to slow calls"
    : "after its review had finished: await all promises";
  return new GatewrightError("GW_CONTEXT_ENDED", `plugin "${name}" called ${method}() ${advice}`);
}

function createWriteError({ name }: RunningPlugin, call: string, sideEffects: LoadedHook["sideEffects"]): Error {
  const start = `plugin "${name}" may not ${call}: pass readOnly: true if that changes nothing, or`;
  return sideEffects === "None"
    ? new GatewrightError("GW_UNDECLARED_ACCESS", `${start} add sideEffects: "NoneOnDryRun" to the hook`)
    : new GatewrightError("GW_DRY_RUN_WRITE", `${start} skip the call if request.dryRun is true`);
}

/** Implements `can`. Invalid input throws instead of rejecting, so that a missing `await` doesn't hide it. */
function checkAccess(
  plugin: RunningPlugin,
  action: Parameters<ReviewContext["can"]>[0],
  userInfo: UserInfo,
  signal: AbortSignal,
): Promise<boolean> {
  const spec = toAccessReviewSpec(action, userInfo);
  const { connect } = plugin;
  if (connect === undefined) {
    const message = `plugin "${plugin.name}" needs a cluster for can(): ${ADD_CLUSTER_ADVICE}`;
    throw new GatewrightError("GW_CLUSTER_CONFIG", message);
  }
  const options = { signal, plugin: plugin.name };
  return detach(plugin, async () => reviewAccess(await connect(), spec, options));
}
