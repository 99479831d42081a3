import { isDeepStrictEqual } from "node:util";
import type { DeepReadonly, KubernetesObject } from "@gatewright/core";
import type { Context } from "../messages.ts";
import { type NamespaceObject, PREFIX } from "../ownership.ts";

/** The field manager of this plugin's writes, which the server derives from the plugin's name. */
const FIELD_MANAGER = "gatewright-namespace-tenancy";

/** Prefixes of keys that control security settings or quotas. The `protectedKeys` option adds to them. */
export const BUILT_IN_PROTECTED_KEYS = [
  "pod-security.kubernetes.io/",
  "scheduler.alpha.kubernetes.io/",
  // The label `admin-access` lets a namespace's claims use other tenants' devices. Kubernetes has used both prefixes.
  "resource.kubernetes.io/",
  "resource.k8s.io/",
  "quota.gatewright.dev/",
  "openshift.io/",
  "security.openshift.io/",
  "network.openshift.io/",
  "policy-group.network.openshift.io/",
  "workload.openshift.io/",
  "k8s.ovn.org/",
];

/** Annotations that only describe an OpenShift project, and that the prefix `openshift.io/` doesn't protect. */
const DESCRIPTIVE_ANNOTATIONS = ["openshift.io/display-name", "openshift.io/description"];

/** Null before a creation, and after a deletion. */
type Namespace = DeepReadonly<KubernetesObject> | null;

/** The `fieldsV1` of an entry in `managedFields`. */
interface FieldTree {
  readonly [key: string]: FieldTree;
}

/** Paths of changed fields, such as `metadata.labels[plan]`. */
export interface NamespaceChanges {
  /** The labels and annotations of this plugin. */
  readonly tenancyFields: readonly string[];
  /** Other fields that tenants cannot set. */
  readonly protectedFields: readonly string[];
}

/** Returns the changed fields of a Namespace that only some users can change. */
export function findChanges(before: Namespace, after: Namespace, protectedKeys: readonly string[]): NamespaceChanges {
  const tenancyFields: string[] = [];
  const protectedFields: string[] = [];
  if (after === null) return { tenancyFields, protectedFields };
  for (const map of ["annotations", "labels"] as const) {
    const oldValues = before?.metadata?.[map] ?? {};
    const newValues = after.metadata?.[map] ?? {};
    const addedKeys = Object.keys(newValues).filter((key) => !Object.hasOwn(oldValues, key));
    for (const key of Object.keys(oldValues).concat(addedKeys)) {
      if (oldValues[key] === newValues[key]) continue;
      if (key.startsWith(PREFIX)) tenancyFields.push(`metadata.${map}[${key}]`);
      else if (isProtectedKey(key, protectedKeys)) protectedFields.push(`metadata.${map}[${key}]`);
    }
  }
  for (const field of ["ownerReferences", "finalizers"] as const) {
    if (!isSame(before?.metadata?.[field], after.metadata?.[field])) {
      protectedFields.push(`metadata.${field}`);
    }
  }
  if (addsManagedFields(before, after)) protectedFields.push("metadata.managedFields");
  if (changesSpecFinalizers(before, after)) protectedFields.push("spec.finalizers");
  return { tenancyFields, protectedFields };
}

/**
 * Returns the labels and annotations that a write adds with one of their `allowedValues`. A validating webhook can't
 * tell whether the user or a mutating webhook added them.
 */
export function findAllowedFields(
  before: NamespaceObject | null,
  after: NamespaceObject,
  { config, state }: Pick<Context, "config" | "state">,
): string[] {
  const fields: string[] = [];
  for (const map of ["annotations", "labels"] as const) {
    for (const [key, values] of Object.entries(config.allowedValues)) {
      const value = after.metadata?.[map]?.[key];
      const isAdded = value !== undefined && !Object.hasOwn(before?.metadata?.[map] ?? {}, key);
      if (!isAdded || !values.includes(value)) continue;
      const isUnusable = state.unusableValues.some((unusable) => unusable.label === key && unusable.value === value);
      if (map === "labels" && isUnusable) continue;
      fields.push(`metadata.${map}[${key}]`);
    }
  }
  return fields;
}

function isProtectedKey(key: string, protectedKeys: readonly string[]): boolean {
  return protectedKeys.some((protectedKey) =>
    protectedKey.endsWith("/")
      ? key.startsWith(protectedKey) && !DESCRIPTIVE_ANNOTATIONS.includes(key)
      : key === protectedKey,
  );
}

function changesSpecFinalizers(before: Namespace, after: NonNullable<Namespace>): boolean {
  // A Namespace's spec has no other fields.
  if (before !== null) return !isSame(before.spec, after.spec);
  const finalizers = (after.spec as { finalizers?: string[] } | undefined)?.finalizers ?? [];
  // Ignore the finalizer that the API server adds to every new Namespace.
  return finalizers.some((finalizer) => finalizer !== "kubernetes");
}

/**
 * Returns whether a write assigns more fields to this plugin, whose next server-side apply would then remove them.
 * Unassigning is allowed, because the API server does so whenever a user changes a field.
 */
function addsManagedFields(before: Namespace, after: Namespace): boolean {
  return !isSubset(getManagedFields(after), getManagedFields(before));
}

/** Returns the fields that `managedFields` assigns to this plugin, one tree for each entry. */
function getManagedFields(namespace: Namespace): FieldTree[] {
  return (namespace?.metadata?.managedFields ?? [])
    .filter(({ manager }) => manager === FIELD_MANAGER)
    .map(({ fieldsV1 }) => (fieldsV1 ?? {}) as FieldTree);
}

/** Compares the unions of two lists of trees. It takes linear time, because an owner can store thousands of entries. */
function isSubset(trees: readonly FieldTree[], superset: readonly FieldTree[]): boolean {
  if (trees.length === 0) return true;
  // Anything but a map is not a set of fields, and listing it would turn each character or item into a key.
  const oldTrees = superset.filter(isMap);
  if (oldTrees.length === 0 || !trees.every(isMap)) return false;
  // An empty object stands for the field itself, and so does the key `.` beside the fields in it.
  const isEmpty = (tree: FieldTree) => Object.keys(tree).length === 0;
  if (trees.some(isEmpty) && !oldTrees.some((tree) => tree["."] !== undefined || isEmpty(tree))) return false;
  const children = groupChildren(trees);
  if (children.size === 0) return true;
  const oldChildren = groupChildren(oldTrees, children);
  return [...children].every(([key, group]) => isSubset(group, oldChildren.get(key) ?? []));
}

function isMap(value: unknown): boolean {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** @param only - the keys to include, because an old object can be much larger than a new one */
function groupChildren(trees: readonly FieldTree[], only?: ReadonlyMap<string, unknown>): Map<string, FieldTree[]> {
  const groups = new Map<string, FieldTree[]>();
  for (const tree of trees) {
    for (const key of Object.keys(tree)) {
      if (only?.has(key) === false) continue;
      const child = tree[key] as FieldTree;
      const group = groups.get(key);
      if (group === undefined) groups.set(key, [child]);
      else group.push(child);
    }
  }
  return groups;
}

/** Compares two values, where a missing list equals an empty one. */
function isSame(before: unknown, after: unknown): boolean {
  return isDeepStrictEqual(before ?? [], after ?? []);
}
