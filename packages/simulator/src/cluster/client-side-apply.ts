/** What `kubectl apply` does to an existing object. Source: k8s.io/apimachinery/pkg/util/strategicpatch */
import type { AdmissionObject } from "@gatewright/core";
import { asArray, asObject, getPath, isRecord } from "@gatewright/core/k8s";
import { getShapes, type Shape } from "../defaults/shapes.ts";
import { getValue } from "../objects/field-paths.ts";

/** The metadata that only the API server writes. Objects that were exported from a cluster have these fields. */
const SYSTEM_FIELDS = new Set([
  "uid",
  "creationTimestamp",
  "deletionTimestamp",
  "deletionGracePeriodSeconds",
  "selfLink",
]);

/** Matches the labels and annotations of Helm, Flux and Argo CD, which record elsewhere what they have applied. */
const DEPLOYMENT_TOOL_KEY = /^(?:meta\.helm\.sh|\w+\.toolkit\.fluxcd\.io|argocd\.argoproj\.io)\//;

/** One field in the cluster, in the manifest, and in the manifest that was applied before. */
interface Versions<Value = unknown> {
  readonly stored: Value;
  readonly applied: Value;
  readonly old: unknown;
}

export function withoutSystemFields(object: AdmissionObject): AdmissionObject {
  const metadata = Object.entries(object.metadata ?? {}).filter(([field]) => !SYSTEM_FIELDS.has(field));
  return { ...object, metadata: Object.fromEntries(metadata) };
}

/**
 * Merges a manifest into its stored object. Fields and list items that the manifest lacks stay, unless they were
 * removed since `oldManifest`.
 */
export function applyToStored(
  stored: AdmissionObject,
  manifest: AdmissionObject,
  oldManifest = getLastApplied(stored),
): AdmissionObject {
  // kubectl always sends annotations, because it adds its own. So those of other clients stay.
  const annotations = manifest.metadata?.annotations ?? (stored.metadata?.annotations && {});
  const applied = { ...manifest, metadata: { ...manifest.metadata, ...(annotations && { annotations }) } };
  // Generated manifests often have `creationTimestamp: null`, which must not count as a removed field.
  const old = withoutSystemFields(asObject(oldManifest));
  // Without another tool's record, an item that the user has removed would look like that of another client.
  const keys = Object.keys({ ...stored.metadata?.labels, ...stored.metadata?.annotations });
  const isRecordMissing = oldManifest === undefined && keys.some((key) => DEPLOYMENT_TOOL_KEY.test(key));
  const shapes = isRecordMissing ? undefined : getShapes(`${applied.apiVersion} ${applied.kind}`);
  return mergeMaps({ stored: asObject(stored), applied, old }, shapes);
}

/** Converts a JSON pointer into a merged object to one into its manifest. For another client's item, that's the list. */
export function toManifestPointer(pointer: string, merged: unknown, manifest: unknown): string {
  const [, key, rest = ""] = /^\/([^/]*)(.*)/s.exec(pointer) ?? [];
  if (key === undefined || merged === manifest) return pointer;
  const value = getValue(merged, `/${key}`);
  if (!Array.isArray(merged) || !Array.isArray(manifest) || merged.length === manifest.length) {
    return `/${key}${toManifestPointer(rest, value, getValue(manifest, `/${key}`))}`;
  }
  const hasSameScalars = (item: object) =>
    Object.entries(item).every(([field, content]) => typeof content === "object" || getPath(value, field) === content);
  const index = manifest.findIndex((item) => (isRecord(item) ? hasSameScalars(item) : item === value));
  return index === -1 ? "" : `/${index}${toManifestPointer(rest, value, manifest[index])}`;
}

/** Returns the manifest that `kubectl apply` has recorded in an object, by which it knows what to remove. */
function getLastApplied({ metadata }: AdmissionObject): unknown {
  try {
    return JSON.parse(metadata?.annotations?.["kubectl.kubernetes.io/last-applied-configuration"] ?? "");
  } catch {
    return undefined;
  }
}

function mergeField({ stored, applied, old }: Versions, shape: Shape | undefined): unknown {
  if (Array.isArray(stored) && Array.isArray(applied)) {
    if (shape === undefined) return replaceCustomList({ stored, applied, old });
    return shape.patchStrategies?.includes("merge") ? mergeLists({ stored, applied, old }, shape) : applied;
  }
  if (!isRecord(stored) || !isRecord(applied) || shape?.patchStrategies?.includes("replace")) return applied;
  const merged = mergeMaps({ stored, applied, old }, shape && shape.form !== "map" ? getShapes(shape.type) : undefined);
  // The fields of a union, such as a volume's sources, exclude each other.
  const isUnion = shape?.patchStrategies?.includes("retainKeys") && Object.keys(applied).length > 0;
  return isUnion ? Object.fromEntries(Object.keys(applied).map((key) => [key, merged[key]])) : merged;
}

function mergeMaps(
  { stored, applied, old }: Versions<Readonly<Record<string, unknown>>>,
  shapes: ReadonlyMap<string, Shape> | undefined,
): Record<string, unknown> {
  const kept = Object.entries(stored).filter(([key]) => !Object.hasOwn(asObject(old), key));
  const changed = Object.entries(applied).map(([key, value]) => [
    key,
    mergeField({ stored: getPath(stored, key), applied: value, old: getPath(old, key) }, shapes?.get(key)),
  ]);
  return Object.fromEntries([...kept, ...changed]);
}

/** kubectl replaces such a list, but the defaults of its items come back, from a CRD that may not be in the input. */
function replaceCustomList({ stored, applied, old }: Versions<readonly unknown[]>): unknown[] {
  return applied.map((item) => {
    // A container can mount one volume several times, so Kubernetes identifies a mount by its path.
    const key = getPath(item, "mountPath") === undefined ? "name" : "mountPath";
    const id = getPath(item, key);
    const findIn = (list: unknown) => asArray(list).find((candidate) => getPath(candidate, key) === id);
    return id === undefined ? item : mergeField({ stored: findIn(stored), applied: item, old: findIn(old) }, undefined);
  });
}

function mergeLists(lists: Versions<readonly unknown[]>, shape: Shape): unknown[] {
  const stored = indexItems(lists.stored, shape);
  const applied = indexItems(lists.applied, shape);
  const old = indexItems(asArray(lists.old), shape);
  const remaining = [...stored.keys()].filter((id) => applied.has(id) || !old.has(id));
  const added = [...applied.keys()].filter((id) => !stored.has(id));
  // The API server sorts by the stored list, in which new items have taken the space that removed ones freed.
  const storedOrder = shape.mergeKey === undefined ? remaining : [...remaining, ...added].slice(0, stored.size);
  const others = remaining.filter((id) => !applied.has(id));
  const merged: unknown[] = [];
  for (const [id, item] of applied) {
    const count = others.findLastIndex((other) => storedOrder.indexOf(other) < storedOrder.indexOf(id)) + 1;
    merged.push(...others.splice(0, count).map((other) => stored.get(other)));
    merged.push(mergeField({ stored: stored.get(id), applied: item, old: old.get(id) }, shape));
  }
  return [...merged, ...others.map((other) => stored.get(other))];
}

/** Indexes items by their merge key and its occurrence, because a key can repeat, as in port 53 of TCP and UDP. */
function indexItems(items: readonly unknown[], { mergeKey }: Shape): Map<string, unknown> {
  const index = new Map<string, unknown>();
  for (const item of items) {
    let id = JSON.stringify([mergeKey === undefined ? item : getPath(item, mergeKey)]);
    while (index.has(id)) id += "+";
    index.set(id, item);
  }
  return index;
}
