/** Recognizes the types of Kubernetes that a CustomResourceDefinition embeds, such as PodSpec. */
import { readFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { isAlwaysPresent, type Schema } from "./schema.ts";

const POD_SPEC = 'Kinds["v1/pods"]["spec"]';
const CONTAINER = `NonNullable<${POD_SPEC}["containers"]>[number]`;
const toFieldType = (parent: string, name: string) => `NonNullable<${parent}["${name}"]>`;
const toItemType = (parent: string, name: string) => `${toFieldType(parent, name)}[number]`;

/**
 * The types to recognize, each as a path from `Kinds`. A project can then compile them without a direct dependency on
 * `@gatewright/kubernetes-types`.
 *
 * PodTemplateSpec and JobSpec are not listed. Our types always have `metadata` and `spec` in a template, and CRDs
 * don't.
 */
export const builtinTypes: Readonly<Record<string, string>> = {
  Affinity: toFieldType(POD_SPEC, "affinity"),
  Condition: toItemType(toFieldType('Kinds["v1/services"]', "status"), "conditions"),
  Container: CONTAINER,
  EnvFromSource: toItemType(CONTAINER, "envFrom"),
  EnvVar: toItemType(CONTAINER, "env"),
  EphemeralContainer: toItemType(POD_SPEC, "ephemeralContainers"),
  LabelSelector: toFieldType('Kinds["apps/v1/deployments"]["spec"]', "selector"),
  Lifecycle: toFieldType(CONTAINER, "lifecycle"),
  PersistentVolumeClaimSpec: 'Kinds["v1/persistentvolumeclaims"]["spec"]',
  PodSecurityContext: toFieldType(POD_SPEC, "securityContext"),
  PodSpec: POD_SPEC,
  Probe: toFieldType(CONTAINER, "livenessProbe"),
  ResourceRequirements: toFieldType(CONTAINER, "resources"),
  SecurityContext: toFieldType(CONTAINER, "securityContext"),
  ServiceSpec: 'Kinds["v1/services"]["spec"]',
  Toleration: toItemType(POD_SPEC, "tolerations"),
  TopologySpreadConstraint: toItemType(POD_SPEC, "topologySpreadConstraints"),
  Volume: toItemType(POD_SPEC, "volumes"),
  VolumeMount: toItemType(CONTAINER, "volumeMounts"),
};

/** Fields that our types require, but a copy in a CRD needn't. Without these exceptions, no PodSpec would be recognized. */
const OPTIONAL_IN_CRDS: Readonly<Record<string, string>> = {
  PersistentVolumeClaimTemplate: "metadata",
  // Optional in Kubernetes 1.38, although Go always writes them.
  Condition: "message",
  ISCSIVolumeSource: "lun",
  ScaleIOVolumeSource: "secretRef",
};

type Fields = ReadonlyMap<string, { readonly type: string; readonly optional: boolean }>;

/** The fields of the interfaces in `@gatewright/kubernetes-types`, by interface name. */
const interfaces = new Map(["core/v1", "meta/v1"].flatMap(readInterfaces));

// Read the fields from the declarations instead of duplicating them in a table. A regular expression is enough, because
// they are generated with one field per line.
function readInterfaces(module: string): [name: string, fields: Fields][] {
  const url = import.meta.resolve(`@gatewright/kubernetes-types/${module}`).replace(/\.js$/, ".d.ts");
  const declarations = readFileSync(new URL(url), "utf8").matchAll(/^export interface (\w+) \{$(.*?)^\}/gms);
  return [...declarations].map(([, name = "", body = ""]) => {
    // A field looks like `  name?: string | null;`.
    const fields = [...body.matchAll(/^ +(\w+)(\??): (.+?)(?: \| null)?;$/gm)];
    return [
      name,
      new Map(fields.map(([, key = "", modifier, type = ""]) => [key, { type, optional: modifier === "?" }])),
    ];
  });
}

/**
 * Returns the name of the built-in type that a schema is a copy of. At every level, both must have the same fields, and
 * the schema must require each field that the type requires. A copy from another release of Kubernetes can differ.
 */
export function findBuiltinType(schema: Schema): string | undefined {
  const names = Object.keys(schema.properties ?? {});
  return Object.keys(builtinTypes).find((type) => {
    const fields = interfaces.get(type);
    // The type must not make a field optional that is always present.
    const losesRequiredField = names.some((name) => isAlwaysPresent(schema, name) && fields?.get(name)?.optional);
    return !losesRequiredField && hasType(schema, type);
  });
}

/** Returns whether a schema describes a type, such as `Container[]`. */
function hasType(schema: Schema, type: string): boolean {
  if (schema.enum !== undefined) {
    const literals = schema.enum.map((value) => JSON.stringify(value));
    return isDeepStrictEqual(new Set(literals), new Set(type.split(" | ")));
  }
  // Accept any object, because controller-gen writes at most five fields of an ephemeral volume's metadata.
  if (type === "ObjectMeta") return schema.type === "object";
  if (type === "Quantity" || type === "IntOrString") {
    return schema["x-kubernetes-int-or-string"] === true || schema.type === "string";
  }
  // Matches `Container[]` and `("a" | "b")[]`.
  const itemType = /^\(?(.+?)\)?\[\]$/.exec(type)?.[1];
  if (itemType !== undefined) return schema.type === "array" && hasMemberType(schema.items, itemType);
  const valueType = /^Record<string, (.+)>$/.exec(type)?.[1];
  if (valueType !== undefined) return hasMemberType(schema.additionalProperties, valueType);
  const fields = interfaces.get(type);
  if (fields !== undefined) return hasFields(schema, fields, OPTIONAL_IN_CRDS[type]);
  // Accept a plain string for a union of literals, because controller-gen omits most enums of Kubernetes.
  const isStringUnion = type.includes('"');
  if (isStringUnion) return schema.type === "string";
  return type === (schema.type === "integer" ? "number" : schema.type);
}

function hasMemberType(schema: Schema | boolean | undefined, type: string): boolean {
  return typeof schema === "object" && schema.nullable !== true && hasType(schema, type);
}

function hasFields(schema: Schema, fields: Fields, exemptField: string | undefined): boolean {
  if (schema.type !== "object" || schema.additionalProperties || schema["x-kubernetes-preserve-unknown-fields"]) {
    return false;
  }
  const { properties = {} } = schema;
  return (
    Object.keys(properties).length === fields.size &&
    [...fields].every(
      ([name, { type, optional }]) =>
        hasMemberType(properties[name], type) && (optional || isAlwaysPresent(schema, name) || name === exemptField),
    )
  );
}
