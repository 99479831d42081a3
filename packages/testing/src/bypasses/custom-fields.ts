import type { AdmissionObject, KubernetesObject } from "@gatewright/core";
import { getPath, isRecord } from "@gatewright/core/k8s";
import { listAt, type Path } from "../objects/changes.ts";
import type { Writer } from "../objects/fields.ts";
import type { Attempt } from "./attempt.ts";

/** What a CustomResourceDefinition says about the fields of one version. */
export interface CustomFields {
  /** Returns the requests that can change a field. Undefined if it's unknown, or a rule can forbid the change. */
  findWriters(path: Path): readonly Writer[] | undefined;
  hasRequiredFields(object: AdmissionObject): boolean;
  /** Returns whether validators can get an object without a field: it is not required, and has no default. */
  isOptional(path: Path): boolean;
  /** Returns whether a list can have any elements, in any order. */
  isFreeList(path: Path): boolean;
  /** Returns whether a field can have any string. */
  isFreeText(path: Path): boolean;
  readonly subresources: readonly string[];
  /** The field that the subresource `scale` writes. */
  readonly replicasPath: Path | undefined;
}

/** Keywords that can make a field's validity depend on its old value, or on other fields. */
const CONSTRAINTS = ["x-kubernetes-validations", "oneOf", "anyOf", "allOf", "not", "minProperties", "maxProperties"];

/** Returns undefined for a built-in resource, and if the case's cluster has no CustomResourceDefinition. */
export async function findCustomFields(attempt: Attempt): Promise<CustomFields | undefined> {
  const definition = await attempt.findDefinition();
  return definition && toCustomFields(definition, attempt.request.resource.version);
}

function toCustomFields(definition: KubernetesObject, versionName: string): CustomFields {
  const version = listAt(definition, ["spec", "versions"]).find(({ name }) => name === versionName);
  const root = getPath(version, "schema", "openAPIV3Schema");
  const specReplicasPath = getPath(version, "subresources", "scale", "specReplicasPath");
  // `specReplicasPath` starts with a dot, as in `.spec.replicas`.
  const replicasPath = typeof specReplicasPath === "string" ? specReplicasPath.split(".").slice(1) : undefined;
  return {
    replicasPath,
    subresources: Object.keys(getPath(version, "subresources") ?? {}),
    hasRequiredFields: (object) => hasRequiredFields(root, object),
    isOptional(path) {
      if (path[0] === "metadata") return true;
      const schema = findUnconstrainedSchema(root, path);
      const required = listAt(findUnconstrainedSchema(root, path.slice(0, -1)), ["required"]).map(String);
      return (
        schema !== undefined && getPath(schema, "default") === undefined && !required.includes(String(path.at(-1)))
      );
    },
    isFreeList(path) {
      const schema = findUnconstrainedSchema(root, path);
      const keys = listAt(schema, ["x-kubernetes-list-map-keys"]).map(String);
      const isLimited = hasAnyKeyword(schema, [...CONSTRAINTS, "maxItems"]);
      // The keys of a map list must be unique, and `name` is the one that the search changes in an added element.
      return schema !== undefined && !isLimited && keys.every((key) => key === "name");
    },
    isFreeText(path) {
      const schema = findUnconstrainedSchema(root, path);
      const keywords = [...CONSTRAINTS, "enum", "format", "maxLength", "pattern"];
      return schema !== undefined && !hasAnyKeyword(schema, keywords);
    },
    findWriters(path) {
      const schema = findUnconstrainedSchema(root, path);
      // Skip unknown fields, which the API server prunes, and fields with a transition rule.
      if (schema === undefined || JSON.stringify(schema).includes("oldSelf")) return undefined;
      return path.join(".") === replicasPath?.join(".") ? ["update", "scale"] : ["update"];
    },
  };
}

/** Returns the schema of a field, or undefined for metadata, status and fields whose ancestors have `CONSTRAINTS`. */
function findUnconstrainedSchema(root: unknown, path: Path): unknown {
  if (path[0] === "status" || path[0] === "metadata") return undefined;
  let schema = root;
  for (const key of path) {
    if (!isRecord(schema) || hasAnyKeyword(schema, CONSTRAINTS)) return undefined;
    schema = getChildSchema(schema, key);
  }
  return schema;
}

function hasAnyKeyword(schema: unknown, keywords: readonly string[]): boolean {
  return keywords.some((keyword) => getPath(schema, keyword) !== undefined);
}

function getChildSchema(schema: unknown, key: string | number): unknown {
  if (typeof key === "number") return getPath(schema, "items");
  const child = getPath(schema, "properties", key) ?? getPath(schema, "additionalProperties");
  return child ?? (getPath(schema, "x-kubernetes-preserve-unknown-fields") === true ? schema : undefined);
}

function hasRequiredFields(schema: unknown, value: unknown): boolean {
  if (!isRecord(value)) return true;
  const required = (getPath(schema, "required") ?? []) as string[];
  return (
    required.every((key) => Object.hasOwn(value, key) || getPath(schema, "properties", key, "default") !== undefined) &&
    Object.entries(value).every(([key, child]) => hasRequiredFields(getPath(schema, "properties", key), child))
  );
}
