import { type ErrorCode, GatewrightError, ServiceError } from "../../diagnostics/errors.ts";
import { withSafeMessage } from "../../diagnostics/redact-error.ts";
import type { AdmissionRequest } from "../../k8s/admission-review.ts";
import type { Phase } from "../../webhook/endpoint.ts";
import { type PluginIdentity, toLoggableError } from "../../webhook/running-plugin.ts";

/**
 * A plugin failure during a review. If no plugin denies the request, the webhook's `failurePolicy` decides whether the
 * API server allows it.
 */
export interface PluginError {
  plugin: string;
  code: ErrorCode;
  /**
   * The underlying error, which is logged. The user only sees the plugin's name, `code`, and how a service has failed.
   * In a server, it's a copy without the message if that could quote a Secret.
   */
  cause: unknown;
  /** Set if `code` is `GW_SERVICE`. @internal */
  service?: Pick<ServiceError, "service" | "message" | "isOutage">;
}

/**
 * Error codes that are reported unchanged, as metric labels and in the response. Any other error gets the fallback
 * code of `toPluginError`.
 */
const PASS_THROUGH_CODES: ReadonlySet<string> = new Set<ErrorCode>([
  "GW_PLUGIN_TIMEOUT",
  "GW_PATCH_NOT_JSON",
  "GW_CONTEXT_ENDED",
  "GW_INVALID_ARGUMENT",
  "GW_BAD_METRIC",
  "GW_CLUSTER",
  "GW_CLUSTER_CONFIG",
  "GW_UNDECLARED_ACCESS",
  "GW_DRY_RUN_WRITE",
  "GW_VERSION_MISMATCH",
]);

/** Causes can refer to each other. */
const MAX_CAUSE_DEPTH = 4;

/**
 * Converts anything that a plugin threw to the plugin's error.
 *
 * @param fallbackCode - the code for an error that has none of `PASS_THROUGH_CODES`
 * @param call - undefined if the error didn't come from a handler call
 */
export function toPluginError(
  plugin: PluginIdentity,
  cause: unknown,
  fallbackCode: ErrorCode = "GW_PLUGIN_ERROR",
  call?: { phase: Phase; request: AdmissionRequest },
): PluginError {
  const keepsOwnCode = cause instanceof GatewrightError && PASS_THROUGH_CODES.has(cause.code);
  const error = {
    plugin: plugin.name,
    code: keepsOwnCode ? cause.code : fallbackCode,
    cause: toLoggableError(plugin, explainFrozenWrite(cause, call?.phase), call?.request),
  };
  const failure = findServiceError(cause);
  if (failure === undefined) return error;
  const { service, message, isOutage } = failure;
  return { ...error, code: "GW_SERVICE", service: { service, message, isOutage } };
}

/** Also searches the causes, because SDKs wrap the errors of their `fetch`. */
function findServiceError(error: unknown, depth = 0): ServiceError | undefined {
  try {
    if (error instanceof ServiceError) return error;
    return error instanceof Error && depth < MAX_CAUSE_DEPTH ? findServiceError(error.cause, depth + 1) : undefined;
  } catch {
    // A getter or a Proxy has thrown.
    return undefined;
  }
}

/** Matches V8's errors for changes of a frozen object. */
const FROZEN_WRITE_MESSAGE =
  /^Cannot (?:assign to read only property|(?:add|define) property .* is not extensible|delete property)/;

const FROZEN_ADVICE = {
  validate:
    "only mutate can change the object of a request, and everything else is read-only: change a copy, clone(value) from @gatewright/core",
  mutate:
    "config, the rest of the request, results of cluster, and values that a mutator has added in another review are read-only: change a copy, clone(value) from @gatewright/core",
  uncaught: "a mutator's object is frozen once its handler has finished, and shared data always is: await all promises",
};

/** Adds advice to the TypeError from a write to frozen data. V8 gives these errors no code, only a message. */
function explainFrozenWrite(cause: unknown, phase: Phase | undefined): unknown {
  if (!(cause instanceof Error) || !FROZEN_WRITE_MESSAGE.test(cause.message)) return cause;
  const { message, stack = "" } = cause;
  const advice = FROZEN_ADVICE[phase ?? "uncaught"];
  const explained = new TypeError(`${message}; ${advice}`);
  // Pass a function, so that a `$` in the message isn't read as a replacement pattern.
  explained.stack = stack.replace(message, () => explained.message);
  // V8's message quotes a string to whose index the plugin has assigned.
  return withSafeMessage(explained, `cannot change a read-only value; ${advice}`);
}
