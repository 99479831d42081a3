/** Recognizes the types of Kubernetes that a CustomResourceDefinition embeds, such as PodSpec. */
import { readFileSync } from "node:fs";
import { isPresent, type Schema } from "./schema.ts";

const POD_SPEC = 'Kinds["v1/pods"]["spec"]';
const CONTAINER = `NonNullable<${POD_SPEC}["containers"]>[number]`;
const field = (parent: string, name: string) => `NonNullable<${parent}["${name}"]>`;
const item = (parent: string, name: string) => `${field(parent, name)}[number]`;

/**
 * The types to recognize, each as a path from `Kinds`. A project can then compile them without a direct dependency on
 * `@gatewright/kubernetes-types`.
 *
 * PodTemplateSpec and JobSpec are not listed. Our types always have `metadata` and `spec` in a template, and CRDs do not.
 */
export const builtinTypes: Readonly<Record<string, string>> = {
  Affinity: field(POD_SPEC, "affinity"),
  Condition: item(field('Kinds["v1/services"]', "status"), "conditions"),
  Container: CONTAINER,
  EnvFromSource: item(CONTAINER, "envFrom"),
  EnvVar: item(CONTAINER, "env"),
  EphemeralContainer: item(POD_SPEC, "ephemeralContainers"),
  LabelSelector: field('Kinds["apps/v1/deployments"]["spec"]', "selector"),
  Lifecycle: field(CONTAINER, "lifecycle"),
  PersistentVolumeClaimSpec: 'Kinds["v1/persistentvolumeclaims"]["spec"]',
  PodSecurityContext: field(POD_SPEC, "securityContext"),
  PodSpec: POD_SPEC,
  Probe: field(CONTAINER, "livenessProbe"),
  ResourceRequirements: field(CONTAINER, "resources"),
  SecurityContext: field(CONTAINER, "securityContext"),
  ServiceSpec: 'Kinds["v1/services"]["spec"]',
  Toleration: item(POD_SPEC, "tolerations"),
  TopologySpreadConstraint: item(POD_SPEC, "topologySpreadConstraints"),
  Volume: item(POD_SPEC, "volumes"),
  VolumeMount: item(CONTAINER, "volumeMounts"),
};

/** A CRD that was generated with an older Kubernetes does not have the newest fields. */
const MIN_SHARE_OF_FIELDS = 2 / 3;

type Fields = ReadonlyMap<string, { readonly type: string; readonly optional: boolean }>;

const interfaces = new Map(["core/v1", "meta/v1"].flatMap(readInterfaces));

// The declarations are generated, so each field is one line. A table of our own would be a second copy of them.
function readInterfaces(module: string): [name: string, fields: Fields][] {
  const url = import.meta.resolve(`@gatewright/kubernetes-types/${module}`).replace(/\.js$/, ".d.ts");
  const declarations = readFileSync(new URL(url), "utf8").matchAll(/^export interface (\w+) \{$(.*?)^\}/gms);
  return [...declarations].map(([, name = "", body = ""]) => {
    const fields = [...body.matchAll(/^ +(\w+)(\??): (.+?)(?: \| null)?;$/gm)];
    return [name, new Map(fields.map(([, key = "", mark, type = ""]) => [key, { type, optional: mark === "?" }]))];
  });
}

/**
 * Returns the name of the built-in type that a schema is a copy of. At every level, the type must have each field of the
 * schema, and the schema must require each field that the type requires.
 */
export function findBuiltinType(schema: Schema): string | undefined {
  const names = Object.keys(schema.properties ?? {});
  // An EphemeralContainer is a Container with one more field, so the order of the types matters.
  return Object.keys(builtinTypes).find((type) => {
    const fields = interfaces.get(type);
    if (fields === undefined || names.length < fields.size * MIN_SHARE_OF_FIELDS) return false;
    // Many other objects have only a name and a value.
    if (type === "EnvVar" && !names.includes("valueFrom")) return false;
    // The type must not make a field optional that is always present.
    return names.every((name) => !(isPresent(schema, name) && fields.get(name)?.optional)) && hasType(schema, type);
  });
}

/** Returns whether each value of a schema has a type, such as `Container[]`. Any string counts as a word of an enum. */
export function hasType(schema: Schema, type: string): boolean {
  if (type === "Quantity" || type === "IntOrString") {
    return schema["x-kubernetes-int-or-string"] === true || schema.type === "string";
  }
  if (type.endsWith("[]")) return schema.type === "array" && hasMemberType(schema.items, type.slice(0, -2));
  const valueType = /^Record<string, (.+)>$/.exec(type)?.[1];
  if (valueType !== undefined) return hasMemberType(schema.additionalProperties, valueType);
  const fields = interfaces.get(type);
  if (fields !== undefined) return hasFields(schema, fields);
  return (schema.type === "integer" ? "number" : schema.type) === (type.includes('"') ? "string" : type);
}

function hasMemberType(schema: Schema | boolean | undefined, type: string): boolean {
  return typeof schema === "object" && schema.nullable !== true && hasType(schema, type);
}

function hasFields(schema: Schema, fields: Fields): boolean {
  if (schema.type !== "object" || schema.additionalProperties || schema["x-kubernetes-preserve-unknown-fields"]) {
    return false;
  }
  // No CRD requires the metadata of an ephemeral volume. Without this exception, no PodSpec would be recognized.
  const exception = fields === interfaces.get("PersistentVolumeClaimTemplate") ? "metadata" : undefined;
  return (
    Object.entries(schema.properties ?? {}).every(([name, value]) =>
      hasMemberType(value, fields.get(name)?.type ?? "never"),
    ) && [...fields].every(([name, { optional }]) => optional || isPresent(schema, name) || name === exception)
  );
}
