import type { AdmissionObject, AdmissionRequest, KubernetesObject } from "@gatewright/core";
import { isEqualData, isRecord } from "@gatewright/core/k8s";
import {
  applyFieldDefaults,
  type ClusterObjects,
  type createRequestReview,
  type RequestReview,
} from "@gatewright/simulator";
import { getPath } from "@gatewright/simulator/unstructured";

/** Top-level fields that need no conversion. The status is only the empty one of a new object. */
const SHARED_FIELDS = ["metadata", "status"];

/**
 * Reviews an object as if it were created in one of its versions. Webhooks for another version get the copy that the
 * cluster has converted, with the changes of earlier mutators. For a CRD without a conversion webhook, they get the
 * fields of all listed versions instead, including stored defaults.
 *
 * @param requests - one for each API version in which the object was listed
 */
export async function reviewVersions(
  review: ReturnType<typeof createRequestReview>,
  requests: readonly AdmissionRequest[],
  objects: ClusterObjects,
): Promise<RequestReview["calls"]> {
  const keepsNames = requests.length > 1 && requests.every((request) => keepsFieldNames(request, objects));
  const calls: RequestReview["calls"][number][] = [];
  for (const request of requests) {
    // Clients create Events in either API group, and a hook for both gets each one unconverted.
    const isFirstOfGroup = requests.find(({ resource }) => resource.group === request.resource.group) === request;
    // Each list of such a CRD prunes other fields, but between webhooks, the API server changes only `apiVersion`.
    const reviewed = keepsNames
      ? await review(isFirstOfGroup ? requests.reduce(withFieldsOf) : request, withApiVersion)
      : await review(request, createConvert(requests));
    for (const call of reviewed.calls) {
      // The cluster doesn't serve this webhook's version, or the scan has already reported that it can't list it.
      if ("outcome" in call && call.lacksConversion) continue;
      // Nothing is converted for a webhook with `Exact`, so it needs a request in each of its versions.
      if (isFirstOfGroup || call.endpoint.matchPolicy === "Exact") calls.push(call);
    }
  }
  return calls;
}

/** Returns whether a resource has a CRD without a conversion webhook, whose versions can't rename a field. */
function keepsFieldNames({ resource: { group, resource } }: AdmissionRequest, objects: ClusterObjects): boolean {
  const definition = objects.get("CustomResourceDefinition", "", `${resource}.${group}`)?.object;
  return definition !== undefined && getPath(definition, "spec", "conversion", "strategy") !== "Webhook";
}

function withApiVersion(object: AdmissionObject, apiVersion: string): AdmissionObject {
  return { ...object, apiVersion };
}

/** Returns a request whose object also has the fields that only the object of `other` has. */
function withFieldsOf(request: AdmissionRequest, other: AdmissionRequest): AdmissionRequest {
  const fill = (own: unknown, more: unknown): unknown => {
    if (Array.isArray(own) && Array.isArray(more)) return own.map((item, index) => fill(item, more[index]));
    if (!isRecord(own) || !isRecord(more)) return own;
    return { ...more, ...Object.fromEntries(Object.entries(own).map(([key, value]) => [key, fill(value, more[key])])) };
  };
  return { ...request, object: fill(request.object, other.object) as AdmissionObject };
}

/** Creates the conversion for one review. It returns undefined for a version that wasn't listed. */
function createConvert(requests: readonly AdmissionRequest[]) {
  const listed = new Map(requests.map(({ object }) => [object?.apiVersion, object]));
  // Continue from the last conversion between two versions, so that a field that one of them drops is still in the other.
  const converted = new Map<string, typeof listed>();
  return (object: AdmissionObject, apiVersion: string): AdmissionObject | undefined => {
    const pair = [object.apiVersion ?? "", apiVersion].toSorted().join();
    const copies = converted.get(pair) ?? listed;
    const [original, target] = [copies.get(object.apiVersion), copies.get(apiVersion)];
    if (!original || !target) return undefined;
    if (original === target) return object;
    // Each patch is followed by defaulting, which is no change by a mutator.
    const [before, after] = [original, object].map((copy) => applyFieldDefaults(copy as unknown as KubernetesObject));
    const result = mergeChanges(before, after, target) as AdmissionObject;
    converted.set(pair, new Map([after as unknown as AdmissionObject, result].map((copy) => [copy.apiVersion, copy])));
    return result;
  };
}

/**
 * Applies the changes from `original` to `changed` to the same object in another API version. A new field keeps its
 * name, although the cluster's conversion might rename it, because most mutators only set defaults.
 *
 * @throws Error for a changed field that the other version may name differently, because it lacks the same old value
 */
function mergeChanges(original: unknown, changed: unknown, target: unknown, path: readonly string[] = []): unknown {
  if (isEqualData(original, changed)) return target;
  const isShared = SHARED_FIELDS.includes(path[0] ?? "");
  // A field is also new if it's inside a map that the other version lacks.
  const maps = [original, changed, isRecord(original) ? (target ?? {}) : target].map((value) =>
    isShared && value === undefined ? {} : value,
  );
  if (maps.every(isRecord)) {
    const [before = {}, after = {}, other = {}] = maps;
    const keys = new Set(maps.flatMap((map) => Object.keys(map)));
    const entries = [...keys].map((key) => [key, mergeChanges(before[key], after[key], other[key], [...path, key])]);
    return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
  }
  if (isShared || isEqualData(original, target)) return changed;
  throw new Error(`a mutator changed ${path.join(".")}, so use the same API version in the plugins for this resource`);
}
