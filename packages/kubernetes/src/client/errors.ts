import { STATUS_CODES } from "node:http";
import { ClusterError, GatewrightError } from "@gatewright/core";
import { parseJson } from "./response-body.ts";

/**
 * A Kubernetes `Status` object, with which the API server describes an error. Contains only the fields that this client
 * reads.
 */
export interface Status {
  kind: "Status";
  message?: string;
  reason?: string;
  code?: number;
  details?: { name?: string; retryAfterSeconds?: number };
}

/** How many characters of an unexpected response are quoted in an error message. */
const MAX_EXCERPT_LENGTH = 200;

/** Advice for the denials of OwnerReferencesPermissionEnforcement (kubernetes/plugin/pkg/admission/gc). */
const OWNER_ADVICE = [
  {
    denial: "cannot set an ownerRef on a resource you can't delete",
    advice: ". To change owner references in this cluster, grant the RBAC permission to delete this object",
  },
  {
    denial: "refers to a resource you can't set finalizers on",
    advice: ". Remove blockOwnerDeletion, or grant the RBAC permission to update the owner's finalizers subresource",
  },
];

/**
 * The API server's message for a missing permission (forbiddenMessage in
 * apiserver/pkg/endpoints/handlers/responsewriters/errors.go), such as
 * `User "system:serviceaccount:ns:name" cannot list resource "pods" in API group "" at the cluster scope`.
 */
const FORBIDDEN_MESSAGE =
  /User "system:serviceaccount:([^:"]+):([^"]+)" cannot (\S+) resource "([^"]+)" in API group "[^"]*" (?:at the cluster scope|in the namespace "([^"]+)")/;

/** The errors that `toPermissionError` has created. A subclass would change their `type` in the logs. */
const permissionErrors = new WeakSet<ClusterError>();

export function isStatus(body: unknown): body is Status {
  return typeof body === "object" && body !== null && (body as Status).kind === "Status";
}

/**
 * Creates a `ClusterError` from an error response of the API server or a proxy, with the message of this response.
 *
 * @param apiCall - the call, such as `GET https://…/api/v1/pods`
 * @param code - the HTTP status, or the code of the Status in an ERROR event
 * @param text - the body of the response
 * @param retryAfter - the `Retry-After` header
 */
export function toClusterError(apiCall: string, code: number, text: string, retryAfter?: string): ClusterError {
  const body = parseJson(text);
  const status: Partial<Status> = isStatus(body) ? body : {};
  // Proxies send no reason, so derive one: for most codes, it's the HTTP status text without spaces.
  const reason = status.reason || (STATUS_CODES[code]?.replaceAll(" ", "") ?? "Unknown");
  const detail = status.message || getFirstLine(text);
  const permissionError = code === 403 ? toPermissionError(apiCall, detail) : undefined;
  if (permissionError !== undefined) return permissionError;
  const seconds = Number(status.details?.retryAfterSeconds ?? retryAfter);
  const advice = OWNER_ADVICE.find(({ denial }) => detail.includes(denial))?.advice ?? "";
  return new ClusterError(`${apiCall}: ${code} ${reason}${detail === "" ? "" : `: ${detail}`}${advice}`, {
    status: code,
    reason,
    cause: body,
    retryAfterSeconds: Number.isInteger(seconds) && seconds >= 0 ? seconds : undefined,
  });
}

/** Returns whether an error of the API server means that the object `name` does not exist. */
export function isMissingObject(error: unknown, name: string): boolean {
  if (!(error instanceof ClusterError) || error.status !== 404) return false;
  // Check the name, which is absent from the 404 for an unknown resource type.
  return isStatus(error.cause) && error.cause.details?.name === name;
}

/** Adds the probable causes to a 404 or 405 error: an unknown resource, or a missing or unnecessary namespace. */
export function explainNotFound(error: unknown, resource: string, namespace?: string): unknown {
  if (!(error instanceof ClusterError) || (error.status !== 404 && error.status !== 405)) {
    return error;
  }
  // A response that names a missing object or namespace needs no explanation.
  if (!isStatus(error.cause) || error.cause.details?.name) return error;
  // The API server sends the same message for an unknown resource and for a wrong scope: a missing namespace, or a
  // namespace for a cluster-scoped resource.
  const scopeProblem =
    namespace === undefined
      ? "the resource is namespaced, but no namespace was given"
      : `the resource is cluster-scoped, but the namespace "${namespace}" was given`;
  const { message, status, reason, retryAfterSeconds, cause } = error;
  return new ClusterError(`${message} (either the API server does not have ${resource}, or ${scopeProblem})`, {
    status,
    reason,
    retryAfterSeconds,
    cause,
  });
}

function getFirstLine(text: string): string {
  const line = text.trim().split("\n")[0] ?? "";
  return line.length > MAX_EXCERPT_LENGTH ? `${line.slice(0, MAX_EXCERPT_LENGTH)}…` : line;
}

/** Creates a `ClusterError` for a request without a complete response, for example after a broken connection. */
export function toUnreachableError(apiCall: string, cause: unknown): ClusterError {
  if (cause instanceof ClusterError) return cause;
  return new ClusterError(`${apiCall}: ${getErrorMessage(cause)}`, {
    status: 0,
    reason: "Unreachable",
    cause,
  });
}

export function createTimeoutError(apiCall: string, timeoutMs: number): ClusterError {
  return new ClusterError(`${apiCall}: no complete response within ${timeoutMs / 1000} s`, {
    status: 0,
    reason: "Timeout",
  });
}

export function createClosedError(apiCall: string): ClusterError {
  return new ClusterError(`${apiCall}: the connection to the cluster is closed`, {
    status: 0,
    reason: "Unreachable",
  });
}

export function createClusterConfigError(message: string, cause?: unknown): GatewrightError {
  return new GatewrightError("GW_CLUSTER_CONFIG", message, { cause });
}

/** Returns the message of an error. For an `AggregateError`, returns the message of the first error in it. */
export function getErrorMessage(error: unknown): string {
  // Node throws an AggregateError after failed attempts to connect to several addresses.
  if (error instanceof AggregateError && error.errors.length > 0) return getErrorMessage(error.errors[0]);
  if (!(error instanceof Error)) return String(error);
  const { code } = error as NodeJS.ErrnoException;
  return error.message || code || error.name;
}

/**
 * Creates an error that says which RBAC permission a ServiceAccount lacks, and which role needs this permission.
 * Returns undefined for all other messages of the API server.
 *
 * @param apiCall - the call, such as `GET https://…/api/v1/pods`
 * @param message - the message in the API server's Status
 */
function toPermissionError(apiCall: string, message: string): ClusterError | undefined {
  const [match, accountNamespace = "", name = "", verb = "", resource = "", namespace] =
    FORBIDDEN_MESSAGE.exec(message) ?? [];
  if (match === undefined) return undefined;
  const role = namespace === undefined ? `ClusterRole ${name}` : `Role ${namespace}/${name}`;
  const inNamespace = namespace === undefined ? "" : ` in namespace ${namespace}`;
  const error = new ClusterError(
    `${apiCall}: 403 Forbidden: ServiceAccount ${accountNamespace}/${name} ` +
      `may not ${verb} ${resource}${inNamespace}. ` +
      `Add this permission to ${role}, or apply the output of gatewright manifests again.`,
    { status: 403, reason: "Forbidden" },
  );
  // Drop the stack frames, which don't help to fix a missing permission.
  error.stack = `${error.name}: ${error.message}`;
  permissionErrors.add(error);
  return error;
}

/** Distinguishes a missing RBAC permission from other 403s, such as denials by admission controllers or quotas. */
export function isMissingPermission(error: unknown): boolean {
  return error instanceof ClusterError && permissionErrors.has(error);
}
