import { asObject, getPath } from "@gatewright/core/k8s";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import { oneLine } from "../terminal/escape.ts";
import type { Schema } from "./schema.ts";

/** The parts of a CustomResourceDefinition that determine its types. */
export interface Definition {
  readonly group: string;
  readonly kind: string;
  readonly plural: string;
  readonly scope: "Cluster" | "Namespaced";
  readonly versions: readonly Version[];
}

export interface Version {
  readonly name: string;
  readonly served: boolean;
  readonly schema: Schema;
  readonly subresources: readonly ("scale" | "status")[];
}

const DNS_LABEL = /^[a-z][a-z\d-]*$/;
/** Matches a name with at least one dot, such as `example.com` or `reminders.example.com`. */
export const DOMAIN_NAME = /^[a-z\d-]+(?:\.[a-z\d-]+)+$/;
const SCHEMA_TYPES: readonly unknown[] = ["array", "boolean", "integer", "number", "object", "string"];

/**
 * Parses a CustomResourceDefinition. Checks every value that the generated code contains without quotes.
 *
 * @param source - the file or the name of the object, for errors
 * @throws CommandError if the object is invalid, or has the API version `v1beta1`
 */
export function parseDefinition(object: unknown, source: string): Definition {
  const fail = (path: string, message: string): never => {
    throw new CommandError(
      oneLine(`${source}: invalid CustomResourceDefinition: ${path} ${message}`),
      exitCodes.wrongUsage,
    );
  };
  const read = (path: string) => path.split(".").reduce((value, key) => Object(value)[key], object);
  const requireString = (path: string, pattern: RegExp, expected: string): string => {
    const value = read(path);
    return typeof value === "string" && pattern.test(value) ? value : fail(path, `must be ${expected}`);
  };

  requireString("apiVersion", /^apiextensions\.k8s\.io\/v1$/, "apiextensions.k8s.io/v1");
  const group = requireString("spec.group", DOMAIN_NAME, "a domain, such as example.com");
  const kind = requireString("spec.names.kind", /^[A-Za-z][A-Za-z\d-]*$/, "a name, such as Reminder");
  const plural = requireString("spec.names.plural", DNS_LABEL, "a name, such as reminders");
  const scope = requireString("spec.scope", /^(?:Cluster|Namespaced)$/, "Cluster or Namespaced") as Definition["scope"];
  const rawVersions = read("spec.versions");
  if (!Array.isArray(rawVersions) || rawVersions.length === 0) {
    return fail("spec.versions", "must list at least one version");
  }
  const versions = rawVersions.map((version: unknown, index): Version => {
    const path = `spec.versions.${index}`;
    const name = requireString(`${path}.name`, DNS_LABEL, "a name, such as v1");
    if (rawVersions.findIndex((other) => getPath(other, "name") === name) < index) {
      fail(`${path}.name`, "must be unique");
    }
    const served = getPath(version, "served");
    if (typeof served !== "boolean") return fail(`${path}.served`, "must be true or false");
    const schema = read(`${path}.schema.openAPIV3Schema`);
    validateSchema(schema, `${path}.schema.openAPIV3Schema`, fail);
    const subresources = (["scale", "status"] as const).filter((key) => read(`${path}.subresources.${key}`));
    return { name, served, schema: schema as Schema, subresources };
  });
  return { group, kind, plural, scope, versions };
}

function validateSchema(schema: unknown, path: string, fail: (path: string, message: string) => never): void {
  if (typeof schema !== "object" || schema === null || Array.isArray(schema)) fail(path, "must be a schema");
  const { type, description, properties, items, additionalProperties, ...keywords } = asObject(schema);
  if (type !== undefined && !SCHEMA_TYPES.includes(type)) {
    fail(`${path}.type`, `must be one of ${SCHEMA_TYPES.join(", ")}`);
  }
  if (typeof (description ?? "") !== "string") fail(`${path}.description`, "must be a string");
  if (keywords["$ref"] !== undefined) fail(`${path}.$ref`, "is not supported by Kubernetes");
  for (const key of ["enum", "required"]) {
    if (!Array.isArray(keywords[key] ?? [])) fail(`${path}.${key}`, "must be a list");
  }
  for (const [name, field] of Object.entries(properties ?? {})) {
    validateSchema(field, `${path}.properties.${name}`, fail);
  }
  if (items !== undefined) validateSchema(items, `${path}.items`, fail);
  if (typeof additionalProperties === "object") {
    validateSchema(additionalProperties, `${path}.additionalProperties`, fail);
  }
}
