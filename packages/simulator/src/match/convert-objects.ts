import type { AdmissionObject, AdmissionRequest, Conversion, KubernetesObject } from "@gatewright/core";
import { convertObject } from "@gatewright/core/review";
import type { Interceptor } from "./interceptors.ts";

/** A conversion for a webhook has failed. The API server then rejects the request, with any `failurePolicy`. */
export class ConversionError extends Error {
  override readonly name = "ConversionError";
  readonly interceptor: Interceptor;

  constructor(interceptor: Interceptor, apiVersion: string, cause: unknown) {
    super(`cannot convert the object to ${apiVersion}: ${(cause as Error).message}`, { cause });
    this.interceptor = interceptor;
  }
}

/** Returns an object in another `apiVersion`, or undefined if it doesn't know that version. @internal */
export type Convert = (object: AdmissionObject, apiVersion: string) => AdmissionObject | undefined;

/** Returns the conversion of a request's resource, or undefined. */
export function findConversion(
  conversions: readonly Conversion[],
  { resource: { group, resource } }: AdmissionRequest,
): Convert | undefined {
  const conversion = conversions.find((candidate) => candidate.resource === `${group}/${resource}`);
  if (conversion === undefined) return undefined;
  return (object, apiVersion) => {
    const [, version = ""] = apiVersion.split("/");
    return convertObject(conversion, object as unknown as KubernetesObject, version) as unknown as AdmissionObject;
  };
}

/**
 * Returns an object in the version of `target`, for a webhook or after its patch. Without a conversion, only
 * `apiVersion` changes.
 *
 * @throws ConversionError
 */
export function convertToVersionOf(
  target: AdmissionObject | null,
  object: AdmissionObject | null,
  convert: Convert | undefined,
  interceptor: Interceptor,
): AdmissionObject | null {
  if (target === null || object === null || target.apiVersion === object.apiVersion) return object;
  const { apiVersion = "" } = target;
  try {
    return convert?.(object, apiVersion) ?? { ...object, apiVersion };
  } catch (cause) {
    throw new ConversionError(interceptor, apiVersion, cause);
  }
}
