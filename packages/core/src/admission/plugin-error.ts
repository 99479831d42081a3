import { type ErrorCode, GatewrightError } from "../errors.ts";
import type { Phase } from "../webhook/endpoint.ts";
import type { LoadedPlugin } from "../webhook/loaded-plugin.ts";

/**
 * A plugin failure during a review. If no plugin denies the request, the webhook's `failurePolicy` decides whether the
 * API server allows it.
 */
export interface PluginError {
  plugin: string;
  code: ErrorCode;
  /** The underlying error, which is logged. The user only sees the plugin's name and `code`. */
  cause: unknown;
}

/** Codes of errors that can occur in a review. They are metric labels and part of the response. */
const REVIEW_CODES: ReadonlySet<string> = new Set<ErrorCode>([
  "GW_PLUGIN_TIMEOUT",
  "GW_PATCH_NOT_JSON",
  "GW_READ_ONLY",
  "GW_CONTEXT_ENDED",
  "GW_INVALID_ARGUMENT",
  "GW_BAD_METRIC",
  "GW_CLUSTER",
  "GW_CLUSTER_CONFIG",
  "GW_UNDECLARED_ACCESS",
  "GW_DRY_RUN_WRITE",
]);

/** Converts anything that a plugin threw to the plugin's error. */
export function toPluginError(
  { name }: LoadedPlugin,
  cause: unknown,
  otherwise: ErrorCode = "GW_PLUGIN_ERROR",
  phase?: Phase,
): PluginError {
  const isOurs = cause instanceof GatewrightError && REVIEW_CODES.has(cause.code);
  if (isOurs) return { plugin: name, code: cause.code, cause };
  return { plugin: name, code: otherwise, cause: explain(cause, phase) };
}

/** Matches V8's errors for changes of a frozen object. */
const FROZEN = /^Cannot (?:assign to read only property|(?:add|define) property .* is not extensible|delete property)/;

const READ_ONLY = "only mutate can change the object of a request, and everything else is read-only";
const READ_ONLY_IN_MUTATE =
  "config, the rest of the request, results of cluster, and values that a mutator has added in another review are read-only";
const CLONE = "clone(value) from @gatewright/core";

/** Adds advice to a TypeError that occurs because the objects of a review are frozen, or have no prototype. */
function explain(cause: unknown, phase: Phase | undefined): unknown {
  if (!(cause instanceof Error)) return cause;
  const { message, stack = "" } = cause;
  const [, object] = /^(.+)\.hasOwnProperty is not a function$/.exec(message) ?? [];
  const advice =
    object !== undefined
      ? `use Object.hasOwn(${object}, key)`
      : FROZEN.test(message)
        ? `${phase === "mutate" ? READ_ONLY_IN_MUTATE : READ_ONLY}: change a copy, ${CLONE}`
        : cause.name === "DataCloneError"
          ? `to copy the object of a mutator, use ${CLONE}`
          : undefined;
  if (advice === undefined) return cause;
  const explained = new TypeError(`${message}; ${advice}`);
  explained.stack = stack.replace(message, () => explained.message);
  return explained;
}
