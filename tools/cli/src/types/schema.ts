/** Converts OpenAPI schemas to TypeScript. The generator of `@gatewright/kubernetes-types` uses this file, too. */
import { toDocComment } from "./doc-comment.ts";

/** The part of OpenAPI v3 that kube-apiserver and CustomResourceDefinitions use for objects. */
export interface Schema {
  description?: string;
  type?: "array" | "boolean" | "integer" | "number" | "object" | "string";
  enum?: readonly unknown[];
  default?: unknown;
  nullable?: boolean;
  items?: Schema;
  additionalProperties?: Schema | boolean;
  properties?: Readonly<Record<string, Schema>>;
  required?: readonly string[];
  allOf?: readonly Schema[];
  $ref?: string;
  "x-kubernetes-embedded-resource"?: boolean;
  "x-kubernetes-group-version-kind"?: readonly GroupVersionKind[];
  "x-kubernetes-int-or-string"?: boolean;
  "x-kubernetes-patch-merge-key"?: string;
  "x-kubernetes-patch-strategy"?: string;
  "x-kubernetes-preserve-unknown-fields"?: boolean;
}

export interface GroupVersionKind {
  group: string;
  version: string;
  kind: string;
}

export interface Field {
  readonly name: string;
  readonly type: string;
  readonly optional?: boolean;
  readonly description?: string | undefined;
}

/**
 * Returns the TypeScript type of a schema.
 *
 * @param toObjectType - returns the type of a reference or of an object with fields, and undefined for other schemas
 */
export function toType(schema: Schema, toObjectType: (schema: Schema) => string | undefined): string {
  const type = toObjectType(schema) ?? toPlainType(schema, (member) => toType(member, toObjectType));
  return schema.nullable === true && type !== "unknown" ? `${type} | null` : type;
}

function toPlainType(schema: Schema, toMemberType: (schema: Schema) => string): string {
  const literals = schema.enum?.filter((value) => value !== null) ?? [];
  if (literals.length > 0 && literals.every((value) => typeof value !== "object")) {
    return literals.map((value) => JSON.stringify(value)).join(" | ");
  }
  if (schema["x-kubernetes-int-or-string"] === true) return "string | number";
  if (schema.type === "integer") return "number";
  if (schema.type === "array") {
    const item = toMemberType(schema.items ?? {});
    // An object literal can contain unions, so it is a union itself only if something follows its last brace.
    const isUnion = item.startsWith("{") ? !item.endsWith("}") : item.includes(" | ");
    return isUnion ? `(${item})[]` : `${item}[]`;
  }
  if (schema.type === "object") {
    const value = schema.additionalProperties;
    return `Record<string, ${typeof value === "object" ? toMemberType(value) : "unknown"}>`;
  }
  return schema.type ?? "unknown";
}

/** Returns whether an object of a CRD always has a field. The API server sets defaults before admission. */
export function isAlwaysPresent({ required, properties }: Schema, name: string): boolean {
  return required?.includes(name) === true || (properties?.[name]?.default ?? null) !== null;
}

/** Returns the lines of a field in an interface, with its docstring. */
export function formatField({ name, type, optional = false, description }: Field): string {
  const key = /^[A-Za-z_$][\w$]*$/.test(name) ? name : JSON.stringify(name);
  // With a string as the pattern, V8 would keep each line as a separate piece, which triples the memory.
  const indented = type.replaceAll(/\n/g, "\n  ");
  return `${toDocComment(description, "  ")}  ${key}${optional ? "?" : ""}: ${indented};\n`;
}
