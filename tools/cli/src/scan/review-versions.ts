import type { AdmissionObject, AdmissionRequest } from "@gatewright/core";
import type { RequestReview } from "@gatewright/simulator";

type Calls = RequestReview["calls"];

/** The review of an object in one API version. */
interface VersionReview {
  readonly request: AdmissionRequest;
  readonly calls: Calls;
  /** The object after all changes. */
  readonly object: AdmissionObject | null;
}

/** Matches the path of a change that means the same in every API version. */
const LABEL_OR_ANNOTATION = /^\/metadata\/(?:labels|annotations)(?:\/|$)/;

/**
 * Reviews one object in each API version that webhooks need, and returns the calls of all webhooks. If a mutator changes
 * labels or annotations, the webhooks for the other versions see that. Only a cluster could convert any other change, so
 * their validators then get a `conversionError`.
 *
 * @param requests - one for each version, as the cluster has converted the object
 */
export async function reviewVersions(
  review: (request: AdmissionRequest) => Promise<RequestReview>,
  requests: readonly AdmissionRequest[],
): Promise<Calls> {
  const reviewVersion = async (request: AdmissionRequest): Promise<VersionReview> => {
    const { calls, object } = await review(request);
    // A result for an object in the wrong version means nothing. That webhook gets another one of the requests.
    return { request, object, calls: calls.filter((call) => "conversionError" in call || !call.lacksConversion) };
  };
  const versions = await Promise.all(requests.map(reviewVersion));
  const calls: Calls[number][] = [];
  const unchecked: Calls[number][] = [];
  for (const version of versions) {
    const mutated = versions.filter((other) => listMissedChanges(version, other).length > 0);
    const unconverted = mutated.find((other) =>
      listMissedChanges(version, other).some((path) => !LABEL_OR_ANNOTATION.test(path)),
    );
    const result = mutated.length === 0 ? version : await reviewVersion(mutated.reduce(copyChanges, version.request));
    for (const call of result.calls) {
      if (unconverted === undefined || call.endpoint.phase === "mutate") calls.push(call);
      else unchecked.push({ endpoint: call.endpoint, conversionError: describeUnconverted(unconverted) });
    }
  }
  // A webhook that also selects the mutator's version has a result from there.
  return [...calls, ...unchecked.filter((call) => !hasCall(calls, call))];
}

function hasCall(calls: Calls, { endpoint }: Calls[number]): boolean {
  return calls.some((call) => call.endpoint === endpoint);
}

/** Returns the paths that mutators have changed only in `other`, although a cluster calls them for both versions. */
function listMissedChanges(version: VersionReview, other: VersionReview): string[] {
  return other.calls.flatMap((call) => {
    if (!("outcome" in call) || call.endpoint.matchPolicy === "Exact" || hasCall(version.calls, call)) return [];
    return call.outcome.kind === "allow" ? call.outcome.patch.map(({ path }) => path) : [];
  });
}

/** Copies only the changed labels and annotations, because a conversion can store fields in others. */
function copyChanges(request: AdmissionRequest, source: VersionReview): AdmissionRequest {
  const metadata = { ...request.object?.metadata };
  for (const field of ["labels", "annotations"] as const) {
    const before = source.request.object?.metadata?.[field] ?? {};
    const after = source.object?.metadata?.[field] ?? {};
    const kept = Object.entries(metadata[field] ?? {}).filter(([key]) => before[key] === after[key]);
    const entries = [...kept, ...Object.entries(after).filter(([key, value]) => before[key] !== value)];
    if (entries.length > 0) metadata[field] = Object.fromEntries(entries);
    else delete metadata[field];
  }
  return { ...request, object: { ...request.object, metadata } };
}

function describeUnconverted({ request }: VersionReview): string {
  const problem = `a mutator for ${request.object?.apiVersion} changes the object, and only a cluster can convert the result`;
  return `${problem}: to check it, give both plugins the same API version`;
}
