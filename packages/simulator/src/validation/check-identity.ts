/** Checks the fields that identify an object, without which kubectl can't send it. */
import { getPath, isRecord } from "@gatewright/core/k8s";
import type { SourceObject } from "../objects/source-object.ts";
import { formatTypeError } from "./check-fields.ts";
import type { ManifestIssue } from "./check-manifest.ts";

/** An identifying field that is missing or has the wrong type. @internal */
export interface IdentityError extends ManifestIssue {
  /** False if the field has the wrong type. A document that lacks one may not be meant as a Kubernetes object. */
  readonly isMissing: boolean;
}

const FIELDS = ["apiVersion", "kind", "metadata", "metadata.name", "metadata.generateName", "metadata.namespace"];

/**
 * Returns why a document isn't a Kubernetes object with a name.
 * @internal
 */
export function findIdentityError({ object, isKustomized }: SourceObject): IdentityError | undefined {
  const getField = (field: string) => getPath(object, ...field.split(".")) ?? undefined;
  const missingType = ["apiVersion", "kind"].find((field) => getField(field) === undefined);
  if (missingType !== undefined) return toMissingError(missingType);
  for (const field of FIELDS) {
    const value = getField(field);
    // Unlike kubectl, kustomize reads `yes` and `off` as strings.
    const isString = typeof value === "string" || (isKustomized && typeof value === "boolean");
    if (value === undefined || (field === "metadata" ? isRecord(value) : isString)) continue;
    const message = formatTypeError(field, field === "metadata" ? "map" : "string", value);
    return { field, message, isMissing: false };
  }
  const name = getField("metadata.name") ?? getField("metadata.generateName");
  return name === undefined ? toMissingError("metadata.name") : undefined;
}

function toMissingError(field: string): IdentityError {
  return { field, message: `not a Kubernetes object: ${field} is missing`, isMissing: true };
}
