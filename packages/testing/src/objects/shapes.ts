import type { AdmissionObject } from "@gatewright/core";
import { isRecord } from "@gatewright/core/k8s";
import { applyDefaults, getShapes as getSimulatorShapes, type Shape } from "@gatewright/simulator";
import type { Fields, Path } from "./changes.ts";

/** The kinds for which the tester knows enough of the API server's validation to change more than their metadata. */
const KNOWN_KINDS = new Set(
  Object.entries({
    v1: [
      "ConfigMap",
      "Namespace",
      "PersistentVolumeClaim",
      "Pod",
      "ReplicationController",
      "ResourceQuota",
      "Secret",
      "Service",
      "ServiceAccount",
    ],
    "apps/v1": ["DaemonSet", "Deployment", "ReplicaSet", "StatefulSet"],
    "autoscaling/v1": ["Scale"],
    "autoscaling/v2": ["HorizontalPodAutoscaler"],
    "batch/v1": ["CronJob", "Job"],
    "discovery.k8s.io/v1": ["EndpointSlice"],
    "networking.k8s.io/v1": ["Ingress", "NetworkPolicy"],
    "policy/v1": ["PodDisruptionBudget"],
    "rbac.authorization.k8s.io/v1": ["ClusterRole", "ClusterRoleBinding", "Role", "RoleBinding"],
    "storage.k8s.io/v1": ["StorageClass"],
  }).flatMap(([apiVersion, kinds]) => kinds.map((kind) => `${apiVersion} ${kind}`)),
);

const UNKNOWN_KIND_SHAPES = new Map<string, Shape>([
  ["metadata", { type: "ObjectMeta", form: "value", isRequired: false, empty: {} }],
]);

/** Tells a top-level type, such as `v1 Pod`, from a nested one, such as `Container`. */
const isTopLevel = (type: string): boolean => type.includes(" ");

/** Returns the shapes of a type's fields. For a kind that isn't in `KNOWN_KINDS`, returns only that of `metadata`. */
export const getShapes = (type: string): ReadonlyMap<string, Shape> =>
  isTopLevel(type) && !KNOWN_KINDS.has(type) ? UNKNOWN_KIND_SHAPES : (getSimulatorShapes(type) ?? new Map());

export const isKnownKind = ({ apiVersion, kind }: AdmissionObject): boolean => KNOWN_KINDS.has(`${apiVersion} ${kind}`);

/** An object of a known type inside of a Kubernetes object, such as a container. */
export interface Part {
  readonly path: Path;
  /** Such as `Container`, or `v1 Pod` for the whole object. */
  readonly type: string;
  readonly fields: Fields;
}

/**
 * Returns whether a field contains parts that a user can write. An embedded top-level type doesn't count, because the
 * claim templates of a StatefulSet follow different rules than PersistentVolumeClaims.
 */
const hasParts = (field: string, { type, form }: Shape): boolean =>
  form !== "map" &&
  field !== "status" &&
  field !== "managedFields" &&
  !isTopLevel(type) &&
  getSimulatorShapes(type) !== undefined;

/** Yields all parts of an object, each one before its children. */
export function* listParts(value: unknown, type?: string, path: Path = []): Generator<Part> {
  if (Array.isArray(value)) {
    for (const [index, item] of value.entries()) yield* listParts(item, type, [...path, index]);
  } else if (isRecord(value)) {
    const partType = type ?? `${String(value["apiVersion"])} ${String(value["kind"])}`;
    yield { path, type: partType, fields: value };
    for (const [field, shape] of getShapes(partType)) {
      if (value[field] !== undefined && hasParts(field, shape)) {
        yield* listParts(value[field], shape.type, [...path, field]);
      }
    }
  }
}

/**
 * Caches defaulted objects, because variants reuse a few objects, and defaulting a Pod takes longer than reviewing it.
 */
const cache = new Map<string, AdmissionObject>();
const MAX_CACHE_SIZE = 500;

/** Returns an object as mutating webhooks get it. Do not change the result, because callers share it. */
export function toDefaulted(object: AdmissionObject): AdmissionObject {
  const json = JSON.stringify(object);
  const cached = cache.get(json);
  if (cached !== undefined) return cached;
  const defaulted = applyDefaults(JSON.parse(json) as AdmissionObject);
  if (cache.size === MAX_CACHE_SIZE) cache.clear();
  cache.set(json, defaulted);
  return defaulted;
}
