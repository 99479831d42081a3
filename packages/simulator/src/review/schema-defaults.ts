import type { KubernetesObject } from "@gatewright/core";
import { isRecord } from "@gatewright/core/k8s";
import { asArray, asObject, getPath } from "../objects/unstructured.ts";

/** Returns the schema of one version in a CustomResourceDefinition, or undefined. */
export function getVersionSchema(definition: unknown, version: string): unknown {
  const found = asArray(getPath(definition, "spec", "versions")).find((item) => getPath(item, "name") === version);
  return getPath(found, "schema", "openAPIV3Schema");
}

/**
 * Returns a copy of a custom resource with the defaults of its schema. A `null` counts as missing, unless the field is
 * `nullable`.
 *
 * Source: apiextensions-apiserver/pkg/apiserver/schema/defaulting/algorithm.go
 */
export function applySchemaDefaults(object: KubernetesObject, schema: unknown): KubernetesObject {
  return withDefaults(object, schema) as KubernetesObject;
}

function withDefaults(value: unknown, schema: unknown): unknown {
  if (!isRecord(schema)) return value;
  const isMissing = value === undefined || (value === null && schema["nullable"] !== true);
  const present = isMissing ? (schema["default"] ?? value) : value;
  if (Array.isArray(present)) return present.map((item) => withDefaults(item, schema["items"]));
  if (!isRecord(present)) return present;
  const properties = asObject(schema["properties"]);
  const keys = new Set([...Object.keys(present), ...Object.keys(properties)]);
  const entries = [...keys].map((key) => [
    key,
    withDefaults(getPath(present, key), getPath(properties, key) ?? schema["additionalProperties"]),
  ]);
  return Object.fromEntries(entries.filter(([, member]) => member !== undefined));
}
