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

type Calls = RequestReview["calls"];

/**
 * Reviews an object as if it were created in one of its versions. Webhooks for another version get the copy that the
 * cluster has converted, with the changes of earlier mutators.
 *
 * @param requests - one for each API version in which the object was listed
 */
export async function reviewVersions(
  review: ReturnType<typeof createRequestReview>,
  requests: readonly AdmissionRequest[],
  objects: ClusterObjects,
): Promise<Calls> {
  const reviews: { group: string; size: number; calls: Calls }[] = [];
  for (const request of requests) {
    const { group, resource } = request.resource;
    const crd = objects.get("CustomResourceDefinition", "", `${resource}.${group}`)?.object;
    // Without a conversion webhook, the versions of a CRD can't rename a field.
    const keepsNames = crd !== undefined && getPath(crd, "spec", "conversion", "strategy") !== "Webhook";
    const { calls } = await review(request, createConvert(requests, keepsNames));
    reviews.push({
      group,
      // Prefer a CRD's version that drops the fewest fields, so that mutators can correct what validators would deny.
      size: crd !== undefined && requests.length > 1 ? JSON.stringify({ ...request.object, apiVersion: "" }).length : 0,
      // The cluster doesn't serve this webhook's version, or the scan has already reported that it can't list it.
      calls: calls.filter((call) => !("outcome" in call && call.lacksConversion)),
    });
  }
  // A mutator for several versions may need no conversion in one of them.
  const countFailures = (calls: Calls) => calls.filter((call) => "conversionError" in call).length;
  const ranked = reviews.toSorted((a, b) => countFailures(a.calls) - countFailures(b.calls) || b.size - a.size);
  return reviews.flatMap((current) => {
    // Clients create Events in either API group, and a hook for both gets each one unconverted.
    const isBestOfGroup = ranked.find(({ group }) => group === current.group) === current;
    // Nothing is converted for a webhook with `Exact`, so it needs a request in each of its versions.
    return current.calls.filter(({ endpoint }) => isBestOfGroup || endpoint.matchPolicy === "Exact");
  });
}

/** Creates the conversion for one review. It returns undefined for a version that wasn't listed. */
function createConvert(requests: readonly AdmissionRequest[], keepsNames: boolean) {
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
    const result = mergeChanges(before, after, target, keepsNames) as AdmissionObject;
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
function mergeChanges(
  original: unknown,
  changed: unknown,
  target: unknown,
  keepsNames: boolean,
  path: readonly string[] = [],
): unknown {
  if (isEqualData(original, changed)) return target;
  const isShared = keepsNames || SHARED_FIELDS.includes(path[0] ?? "");
  // A field is also new if it's inside a map that the other version lacks.
  const maps = [original, changed, isRecord(original) ? (target ?? {}) : target].map((value) =>
    isShared && value === undefined ? {} : value,
  );
  if (maps.every(isRecord)) {
    const [before = {}, after = {}, other = {}] = maps;
    const keys = new Set(maps.flatMap((map) => Object.keys(map)));
    const entries = [...keys].map((key) => [
      key,
      mergeChanges(before[key], after[key], other[key], keepsNames, [...path, key]),
    ]);
    return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
  }
  if (isShared || isEqualData(original, target)) return changed;
  throw new Error(`a mutator changed ${path.join(".")}, so use the same API version in the plugins for this resource`);
}
