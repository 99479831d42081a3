import type { AdmissionObject } from "@gatewright/core";
import { asArray, asObject, getPath, isRecord, toCompactObject } from "@gatewright/core/k8s";
import { decode } from "./shapes.ts";

const PRESERVE_UNKNOWN_FIELDS = "x-kubernetes-preserve-unknown-fields";
const EMBEDDED_RESOURCE = "x-kubernetes-embedded-resource";

/** Returns one version of a CustomResourceDefinition, or undefined. */
export function findCrdVersion(definition: unknown, version: string): unknown {
  return asArray(getPath(definition, "spec", "versions")).find((item) => getPath(item, "name") === version);
}

/** Returns the schema of one version in a CustomResourceDefinition, or undefined. @internal */
export function getVersionSchema(definition: unknown, version: string): unknown {
  return getPath(findCrdVersion(definition, version), "schema", "openAPIV3Schema");
}

/**
 * Returns a copy of a custom resource with the defaults of its schema, and without the fields that the schema lacks. A
 * `null` counts as missing, unless the field is `nullable`. Without a schema, only the metadata changes.
 *
 * Source: apiextensions-apiserver/pkg/apiserver/schema/{defaulting,pruning}/algorithm.go
 * @internal
 */
export function applySchemaDefaults(object: AdmissionObject, schema: unknown): AdmissionObject {
  const root = isRecord(schema) ? schema : { [PRESERVE_UNKNOWN_FIELDS]: true };
  // Like an embedded resource, the root has `apiVersion`, `kind` and `metadata` even if its schema doesn't list them.
  return applySchema(object, { ...root, [EMBEDDED_RESOURCE]: true }) as AdmissionObject;
}

function applySchema(value: unknown, schema: unknown, { isInPreservedList = false } = {}): unknown {
  if (!isRecord(schema)) return value;
  const isMissing = value === undefined || (value === null && schema["nullable"] !== true);
  const defaulted = isMissing ? schema["default"] : value;
  const keepsUnknown = isInPreservedList || schema[PRESERVE_UNKNOWN_FIELDS] === true;
  if (Array.isArray(defaulted)) {
    return defaulted.map((item) => applySchema(item, schema["items"], { isInPreservedList: keepsUnknown }) ?? null);
  }
  if (!isRecord(defaulted)) return defaulted;
  const properties = asObject(schema["properties"]);
  const applyToMember = (key: string): unknown => {
    const member = getPath(defaulted, key);
    if (schema[EMBEDDED_RESOURCE] === true && key === "metadata") return decode(member, "ObjectMeta");
    if (schema[EMBEDDED_RESOURCE] === true && (key === "apiVersion" || key === "kind")) return member;
    const memberSchema = getPath(properties, key) ?? schema["additionalProperties"];
    // Prune a field that has no schema.
    return memberSchema || keepsUnknown ? applySchema(member, memberSchema) : undefined;
  };
  const keys = new Set([...Object.keys(defaulted), ...Object.keys(properties)]);
  return toCompactObject(
    [...keys].map((key) => [key, applyToMember(key)] as const).filter(([, member]) => member !== undefined),
  );
}
