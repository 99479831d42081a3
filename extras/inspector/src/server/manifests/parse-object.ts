import type { AdmissionObject } from "@gatewright/core";
import { isRecord } from "@gatewright/core/k8s";
import type { SourceObject } from "@gatewright/simulator";
import { findIdentityError, ManifestError, parseManifests, toPointer } from "@gatewright/simulator/manifests";
import { InputError } from "./input-error.ts";

/** A manifest whose other fields aren't checked yet. */
export interface ParsedObject extends SourceObject {
  readonly object: AdmissionObject & { readonly apiVersion: string; readonly kind: string };
}

/** Returns an error at the line of a field such as `spec.containers[0].image`, or of its nearest existing parent. */
export function createFieldError(source: SourceObject, field: string, message: string): InputError {
  return new InputError(message, source.locate?.(field && toPointer(field)));
}

/**
 * Parses YAML or JSON as `gatewright review` does.
 *
 * @throws InputError unless the text is exactly one map with `apiVersion` and `kind`
 */
export function parseObject(text: string): ParsedObject {
  const [source, second, ...others] = parseDocuments(text);
  if (source === undefined) throw new InputError("expected one object, but found none");
  if (second !== undefined) throw createFieldError(second, "", `expected one object, but found ${others.length + 2}`);
  if (!isRecord(source.object)) {
    throw createFieldError(source, "", "not a Kubernetes object: expected a map with apiVersion and kind");
  }
  const error = findIdentityError(source);
  // Some objects have no name, such as the options of an exec.
  const lacksOnlyName = error?.isMissing && error.field === "metadata.name";
  if (error && !lacksOnlyName) throw createFieldError(source, error.field, error.message);
  return source as ParsedObject;
}

function parseDocuments(text: string): SourceObject[] {
  try {
    return parseManifests("", text);
  } catch (error) {
    throw error instanceof ManifestError ? new InputError(error.message, error.place) : error;
  }
}
