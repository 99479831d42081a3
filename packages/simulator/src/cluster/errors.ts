/** The errors of the fake cluster, with the API server's statuses and reasons (apimachinery/pkg/api/errors). */
import { ClusterError } from "@gatewright/core";

const createError = (status: number, reason: string, message: string): ClusterError =>
  new ClusterError(message, { status, reason });

/** Returns the name of a resource as in messages of the API server, such as `configmaps` or `deployments.apps`. */
export const formatResource = (group: string, resource: string): string =>
  group === "" ? resource : `${resource}.${group}`;

/**
 * Creates a 404 error for a resource that the fake cluster doesn't serve.
 *
 * @param hint - advice for the author of the test
 */
export const notServed = (hint: string): ClusterError =>
  createError(404, "NotFound", `the cluster does not serve this resource (${hint})`);

export const notAllowed = (hint?: string): ClusterError => {
  const message = "this resource does not support the method";
  return createError(405, "MethodNotAllowed", hint === undefined ? message : `${message} (${hint})`);
};

/** The name in the `Status` distinguishes a missing object from a resource that isn't served. */
const createMissingError = (name: string, message: string): ClusterError =>
  new ClusterError(message, { status: 404, reason: "NotFound", cause: { kind: "Status", details: { name } } });

export const notFound = (resource: string, name: string): ClusterError =>
  createMissingError(name, `${resource} "${name}" not found`);

export const namespaceNotFound = (name: string): ClusterError => {
  const hint = "add the Namespace to objects: createFakeCluster({ objects })";
  return createMissingError(name, `namespaces "${name}" not found (${hint})`);
};

export const alreadyExists = (resource: string, name: string): ClusterError =>
  createError(409, "AlreadyExists", `${resource} "${name}" already exists`);

export const conflict = (resource: string, name: string, detail: string): ClusterError =>
  createError(409, "Conflict", `cannot change ${resource} "${name}": ${detail}`);

export const invalid = (resource: string, name: string, detail: string): ClusterError =>
  createError(422, "Invalid", `${resource} "${name}" is invalid: ${detail}`);

export const badRequest = (message: string): ClusterError => createError(400, "BadRequest", message);

export const namespaceTerminating = (resource: string, name: string, namespace: string): ClusterError =>
  createError(403, "Forbidden", `cannot create ${resource} "${name}": namespace ${namespace} is being terminated`);

/** Creates the error for a watch that starts at a `resourceVersion` whose events are gone. */
export const expired = (): ClusterError => createError(410, "Expired", "too old resource version");

/** Creates the error for a call after `close`. The status 0 means that there was no response. */
export const connectionClosed = (): ClusterError => createError(0, "Unreachable", "the connection is closed");
