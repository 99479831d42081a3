import type { AdmissionRequest } from "@gatewright/core";

/** The API server truncates `generateName`, so that the name has at most 63 characters with its suffix. */
const MAX_PREFIX_LENGTH = 58;

/**
 * Returns the request that validating webhooks get for a new object, with the name, uid and creationTimestamp that the
 * API server sets after the mutating webhooks.
 *
 * Source: `rest.BeforeCreate` in apiserver/pkg/registry/rest/create.go
 * @internal
 */
export function toValidatingRequest(request: AdmissionRequest): AdmissionRequest {
  const { operation, object, subResource } = request;
  if (operation !== "CREATE" || subResource !== undefined || object === null) return request;
  const { name, generateName } = object.metadata ?? {};
  if (!name && !generateName) return request;
  // The API server adds five random characters. The suffix is constant here, so that a test can name the object.
  const finalName = name || `${generateName?.slice(0, MAX_PREFIX_LENGTH)}x7k2p`;
  const creationTimestamp = `${new Date().toISOString().slice(0, 19)}Z`;
  const uid = crypto.randomUUID();
  const metadata = { ...object.metadata, name: finalName, uid, creationTimestamp };
  return { ...request, name: finalName, object: { ...object, metadata } };
}
