import type { AdmissionObject, KubernetesObject } from "@gatewright/core";
import { isRecord } from "@gatewright/core/k8s";
import { applyDefaults } from "@gatewright/simulator";
import { type Fields, getAt, type Path } from "./changes.ts";
import { type Shape, SHAPES } from "./shapes-table.ts";

const types = new Map(Object.entries(SHAPES).map(([name, fields]) => [name, new Map(Object.entries(fields))]));

/** Only the metadata of other kinds is known. */
const OTHER_KIND = new Map<string, Shape>([["metadata", { isAlwaysSent: true, type: "ObjectMeta" }]]);

export const getShapes = (type: string): ReadonlyMap<string, Shape> =>
  types.get(type) ?? (type.includes(" ") ? OTHER_KIND : new Map());

export const isKnownKind = ({ apiVersion, kind }: AdmissionObject): boolean => types.has(`${apiVersion} ${kind}`);

/** An object of a known type inside of a Kubernetes object, such as a container. */
export interface Part {
  readonly path: Path;
  /** Such as `Container`, or `v1 Pod` for the whole object. */
  readonly type: string;
  readonly fields: Fields;
}

/** Yields each part before its children, so that the caller can add children. */
export function* listParts(value: unknown, type?: string, path: Path = []): Generator<Part> {
  if (Array.isArray(value)) {
    for (const [index, item] of value.entries()) yield* listParts(item, type, [...path, index]);
  } else if (isRecord(value)) {
    const name = type ?? `${String(value["apiVersion"])} ${String(value["kind"])}`;
    yield { path, type: name, fields: value };
    for (const [field, shape] of getShapes(name)) {
      if (shape.type !== undefined && value[field] !== undefined)
        yield* listParts(value[field], shape.type, [...path, field]);
    }
  }
}

/** The variants of a suite repeat few objects, and the defaults of a Pod take longer than its review. */
const recent = new Map<string, AdmissionObject>();
const MAX_RECENT = 500;

/**
 * Returns an object as webhooks get it: with defaults, and with the empty fields that Go does not omit. Do not change the
 * result, because callers share it.
 */
export function toSent(object: AdmissionObject): AdmissionObject {
  const json = JSON.stringify(object);
  const known = recent.get(json);
  if (known !== undefined) return known;
  const written = JSON.parse(json) as AdmissionObject;
  // The defaults of a field need its parent.
  addEmptyFields(written);
  const sent = applyDefaults(written as unknown as KubernetesObject) as unknown as AdmissionObject;
  addEphemeralDefaults(sent);
  addEmptyFields(sent);
  if (recent.size === MAX_RECENT) recent.clear();
  recent.set(json, sent);
  return sent;
}

/** `applyDefaults` is for new objects, which have no ephemeral containers. These get the defaults of other containers. */
function addEphemeralDefaults({ kind, spec }: AdmissionObject): void {
  if (kind !== "Pod" || !isRecord(spec) || spec["ephemeralContainers"] === undefined) return;
  const template = { spec: { containers: spec["ephemeralContainers"] } };
  const defaulted = applyDefaults({
    apiVersion: "v1",
    kind: "PodTemplate",
    metadata: {},
    template,
  } as KubernetesObject);
  spec["ephemeralContainers"] = getAt(defaulted, ["template", "spec", "containers"]);
}

function addEmptyFields(object: AdmissionObject): void {
  for (const { type, fields } of listParts(object)) {
    for (const [field, shape] of getShapes(type)) {
      if (shape.isAlwaysSent && shape.type !== undefined) fields[field] ??= {};
      else if (shape.isNullable) fields[field] ??= null;
    }
  }
}
