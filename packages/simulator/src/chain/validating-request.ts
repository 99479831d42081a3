import type { AdmissionRequest } from "@gatewright/core";
import { getTimestamp, MAX_GENERATE_NAME_LENGTH } from "../objects/system-metadata.ts";

/**
 * Returns the request that validating webhooks get for a new object, with the name, uid and creationTimestamp that the
 * API server sets after the mutating webhooks.
 *
 * Source: `rest.BeforeCreate` in apiserver/pkg/registry/rest/create.go
 */
export function toValidatingRequest(request: AdmissionRequest): AdmissionRequest {
  const { operation, object, subResource } = request;
  if (operation !== "CREATE" || subResource !== undefined || object === null) return request;
  const { name, generateName } = object.metadata ?? {};
  if (!name && !generateName) return request;
  // The API server adds five random characters. The suffix is constant here, so that a test can name the object.
  const finalName = name || `${generateName?.slice(0, MAX_GENERATE_NAME_LENGTH)}x7k2p`;
  const creationTimestamp = getTimestamp();
  const uid = crypto.randomUUID();
  const metadata = { ...object.metadata, name: finalName, uid, creationTimestamp };
  return { ...request, name: finalName, object: { ...object, metadata } };
}
