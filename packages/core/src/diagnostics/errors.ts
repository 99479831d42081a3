/// <reference lib="esnext.error" />
import jsonPatch from "fast-json-patch";

/**
 * Maps each error code to its meaning. The meaning of a released code never changes. `docs/troubleshooting.md` explains
 * how to fix each error.
 */
export const errorCodes = {
  GW_NODE_TOO_OLD: "The Node.js version is too old.",
  GW_CONFIG_INVALID: "The configuration does not match its schema, or two settings contradict each other.",
  GW_CONFIG_UNREADABLE: "The configuration file cannot be read, or is not valid YAML.",
  GW_CONFIG_IMPORT: "The configuration module, or a file that it imports, cannot be loaded.",
  GW_PLUGIN_INVALID: "A plugin's code or definition is invalid, so the server did not start.",
  GW_PLUGIN_NOT_FOUND: "A plugin's file or package does not exist.",
  GW_PLUGIN_SETUP: "A plugin's `setup` threw an error, so the server did not start.",
  GW_CERTIFICATE: "A certificate or key is missing or malformed, or they do not match.",
  GW_CLUSTER_CONFIG: "The cluster connection settings are missing or invalid.",
  GW_CLUSTER: "The API server rejected a request or did not respond.",
  GW_SERVICE: "A service that a plugin calls has failed.",
  GW_UNDECLARED_ACCESS: "A plugin went beyond its `reads`, `writes` or `sideEffects`.",
  GW_DRY_RUN_WRITE: "A plugin wrote to the cluster or to a service during a dry-run request.",
  GW_RECONCILE_ENDED: "A plugin used the cluster in `reconcile` after its server lost the Lease or was closed.",
  GW_LISTEN: "The server cannot listen on its address and port.",
  GW_BAD_REVIEW: "The request is not a valid AdmissionReview.",
  GW_VERSION_MISMATCH: "The API server sent a resource in an API version that the plugin does not select.",
  GW_PLUGIN_ERROR: "A plugin threw an error during a review.",
  GW_PLUGIN_UNCAUGHT: "A plugin caused an uncaught exception or an unhandled promise rejection.",
  GW_PLUGIN_TIMEOUT: "A plugin timed out.",
  GW_PATCH_NOT_JSON: "A mutator set a value that JSON does not support.",
  GW_CONTEXT_ENDED: "A plugin called `deny`, `warn`, `audit` or a method of `cluster` after its review had finished.",
  GW_INVALID_ARGUMENT: "A plugin called `deny`, `warn`, `audit`, `can` or a helper with an invalid argument.",
  GW_BAD_METRIC: "A plugin declared or updated a metric with an invalid value.",
} as const;

/** Code of a Gatewright error, such as `GW_CONFIG_INVALID`. `docs/troubleshooting.md` explains each fix. */
export type ErrorCode = keyof typeof errorCodes;

/** An error thrown by Gatewright. `code` is a stable identifier to match on, and `message` is meant for humans. */
export class GatewrightError extends Error {
  readonly code: ErrorCode;

  constructor(code: ErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = "GatewrightError";
    this.code = code;
  }
}

/**
 * Error that the server throws to reject an HTTP request. The client gets `status` and the one-line `message`, but no
 * stack trace.
 */
export class BadRequestError extends GatewrightError {
  readonly status: number;

  constructor(status: number, message: string) {
    super("GW_BAD_REVIEW", message);
    this.name = "BadRequestError";
    this.status = status;
  }
}

/** Details of a failed call to the Kubernetes API server. */
export interface ClusterErrorDetails extends ErrorOptions {
  /** The HTTP status, or 0 if there was no response. */
  status: number;
  /**
   * The `Status.reason`, such as `NotFound`, `AlreadyExists`, `Conflict`, `Forbidden`, `Invalid` or `Expired`. If there
   * was no response, it's `Unreachable` or `Timeout`.
   */
  reason: string;
  /** Time to wait before a retry, in whole seconds. Undefined if the API server did not send it. */
  retryAfterSeconds?: number | undefined;
}

/** Thrown when the API server rejects a request or doesn't respond. `message` includes the request and the reason. */
export class ClusterError extends GatewrightError {
  /** @internal Also recognizes the errors of another copy of `@gatewright/core`, which a plugin can have. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    if (Function.prototype[Symbol.hasInstance].call(this, value)) return true;
    if (this !== ClusterError || !(value instanceof Error)) return false;
    return value.name === "ClusterError" && getClusterErrorFields(value).code === "GW_CLUSTER";
  }

  /** The HTTP status, or 0 if there was no response. */
  readonly status: number;
  /**
   * The `Status.reason`, such as `NotFound`, `AlreadyExists`, `Conflict`, `Forbidden`, `Invalid` or `Expired`. If there
   * was no response, it's `Unreachable` or `Timeout`.
   */
  readonly reason: string;
  /** Time to wait before a retry, in whole seconds. Undefined if the API server did not send it. */
  readonly retryAfterSeconds: number | undefined;

  constructor(message: string, { cause, ...details }: ClusterErrorDetails) {
    super("GW_CLUSTER", message, cause === undefined ? undefined : { cause });
    this.name = "ClusterError";
    this.status = details.status;
    this.reason = details.reason;
    this.retryAfterSeconds = details.retryAfterSeconds;
  }
}

/** A failed call to one of a plugin's `services`. Users see `message`, so it has no URL, path or body. */
export class ServiceError extends GatewrightError {
  /** The name in the plugin's `services`. */
  readonly service: string;
  /** The HTTP status, or 0 if there was no response. */
  readonly status: number;
  /** No connection, a timeout, 429, 502, 503 or 504. A wrong address looks the same. @internal */
  readonly isOutage: boolean;

  /** @internal */
  constructor(
    service: string,
    problem: string,
    { status = 0, isOutage = false, cause }: { status?: number; isOutage?: boolean; cause?: unknown } = {},
  ) {
    super("GW_SERVICE", `service "${service}" ${problem}`, cause === undefined ? undefined : { cause });
    this.name = "ServiceError";
    this.service = service;
    this.status = status;
    this.isOutage = isOutage;
  }
}

/**
 * Returns a caught value with the fields of a `ClusterError`, any of which may be missing. Check these fields instead
 * of using `instanceof`, because an adapter can have another copy of `@gatewright/core`.
 */
export function getClusterErrorFields(error: unknown): Partial<ClusterError> {
  return error ?? {};
}

/** An issue with its error code, and its position in the configuration of the whole server. @internal */
export interface LocatedIssue {
  code: ErrorCode;
  /** RFC 6901 pointer into the configuration: `/webhooks/pods.gatewright.dev/plugins/0`. */
  pointer: string;
  /** Describes the error and how to fix it. */
  message: string;
  /** A valid setting, such as `names: ["a"]`. It's not in `message`, which plugins' tests compare exactly. */
  example?: string;
  /** Line in the configuration file, from 1, if there is a file. `column` also starts at 1. */
  line?: number;
  column?: number;
}

/** An issue that a plugin found in its own configuration. */
export interface ConfigurationIssue {
  /** The path to the invalid value, such as `["rules", 0, "quota"]`. Empty for the configuration as a whole. */
  readonly path: readonly (string | number)[];
  /** Describes the issue and how to fix it, such as `must be greater than fromHour`. */
  readonly message: string;
}

/** Creates a `GW_CONFIG_INVALID` issue for the value at a JSON Pointer, such as `/webhooks`. @internal */
export function createIssue(pointer: string, message: string): LocatedIssue {
  return { code: "GW_CONFIG_INVALID", pointer, message };
}

/** Thrown before startup if the server's configuration is invalid. `message` lists one issue per line. */
export class ConfigurationError extends GatewrightError {
  /** @internal */
  readonly issues: readonly LocatedIssue[];
  /** Path of the configuration file; undefined if the configuration does not come from a file. */
  readonly file: string | undefined;

  /** @internal */
  constructor(issues: readonly LocatedIssue[], file?: string) {
    super(issues[0]?.code ?? "GW_CONFIG_INVALID", issues.map((issue) => formatIssue(issue, file)).join("\n"));
    this.name = "ConfigurationError";
    this.issues = issues;
    this.file = file;
  }
}

/** Returns a line such as `gw.yaml:2:1: /port: must be a number [GW_CONFIG_INVALID]`. */
function formatIssue({ code, pointer, message, example, line, column }: LocatedIssue, file?: string): string {
  const position = [file, line, column].filter((part) => part !== undefined).join(":");
  const text = example === undefined ? message : `${message}; for example ${example}`;
  return [position, pointer, `${text} [${code}]`].filter((part) => part !== "").join(": ");
}

/** Returns the JSON Pointer (RFC 6901) for a list of keys: `/webhooks/0` for `webhooks` and `0`. @internal */
export function toJsonPointer(...keys: readonly (string | number)[]): string {
  return keys.map((key) => `/${jsonPatch.escapePathComponent(String(key))}`).join("");
}

/** Returns whether a value is an error, even from another realm, as Node's own errors are under Jest. @internal */
export function isError(value: unknown): value is Error {
  return value instanceof Error || Error.isError(value);
}

/** Ends each message about a feature that needs a cluster. */
export const ADD_CLUSTER_ADVICE = "add cluster: {} to defineConfig() from @gatewright/server, or to gatewright.yaml";
