import type { AdmissionObject, KubernetesObject } from "@gatewright/core";
import { isRecord } from "@gatewright/core/k8s";
import { getAt, listAt, type Path } from "./changes.ts";
import type { Writer } from "./fields.ts";

/** What a CustomResourceDefinition says about the fields of one version. */
export interface CustomFields {
  /** Returns undefined if a rule of the schema can forbid the change. */
  findWriters(path: Path): readonly Writer[] | undefined;
  hasRequiredFields(object: AdmissionObject): boolean;
  /** The field that the subresource `scale` writes. */
  readonly replicasPath: Path | undefined;
}

/** Keywords that can connect a field with its old value, or with other fields. */
const CONSTRAINTS = ["x-kubernetes-validations", "oneOf", "anyOf", "allOf", "not", "minProperties", "maxProperties"];

export function toCustomFields(definition: KubernetesObject, versionName: string): CustomFields {
  const version = listAt(definition, ["spec", "versions"]).find(({ name }) => name === versionName);
  const root = getAt(version, ["schema", "openAPIV3Schema"]);
  const scaled = getAt(version, ["subresources", "scale", "specReplicasPath"]);
  const replicasPath = typeof scaled === "string" ? scaled.split(".").slice(1) : undefined;
  return {
    replicasPath,
    hasRequiredFields: (object) => hasRequiredFields(root, object),
    findWriters(path) {
      if (path[0] === "status" || path[0] === "metadata") return undefined;
      let schema = root;
      for (const key of path) {
        if (!isRecord(schema) || CONSTRAINTS.some((keyword) => getAt(schema, [keyword]) !== undefined))
          return undefined;
        schema = getChild(schema, key);
      }
      // The API server drops a field that the schema does not have.
      if (schema === undefined || JSON.stringify(schema).includes("oldSelf")) return undefined;
      return path.join(".") === replicasPath?.join(".") ? ["update", "scale"] : ["update"];
    },
  };
}

function getChild(schema: unknown, key: string | number): unknown {
  if (typeof key === "number") return getAt(schema, ["items"]);
  const child = getAt(schema, ["properties", key]) ?? getAt(schema, ["additionalProperties"]);
  return child ?? (getAt(schema, ["x-kubernetes-preserve-unknown-fields"]) === true ? schema : undefined);
}

function hasRequiredFields(schema: unknown, value: unknown): boolean {
  if (!isRecord(value)) return true;
  const required = (getAt(schema, ["required"]) ?? []) as string[];
  return (
    required.every((key) => key in value || getAt(schema, ["properties", key, "default"]) !== undefined) &&
    Object.entries(value).every(([key, child]) => hasRequiredFields(getAt(schema, ["properties", key]), child))
  );
}
