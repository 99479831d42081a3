import type { AdmissionRequest, Outcome } from "@gatewright/core";
import { getAttributes, matchesRule } from "@gatewright/core/k8s";
import type { Reviewer } from "@gatewright/core/review";
import { type Admission, createAdmissionChain, type VersionOptions } from "@gatewright/simulator";

/**
 * Returns a function that reviews an object as if it were created in the first of its versions. Another version gets a
 * separate request only if some webhook would miss it otherwise. No webhook is called twice for the same object.
 */
export function createVersionsReview(
  configurations: readonly object[],
  reviewers: readonly Reviewer[],
  options: VersionOptions,
): (requests: readonly AdmissionRequest[]) => Promise<Admission[]> {
  const outcomes = new Map<string, Promise<Outcome>>();
  const remembering = reviewers.map((reviewer): Reviewer => {
    const review = (request: AdmissionRequest): Promise<Outcome> => {
      // The chain sets these two fields anew for each request.
      const { uid: _uid, creationTimestamp: _time, ...metadata } = request.object?.metadata ?? {};
      const key = JSON.stringify([reviewer.endpoint.path, { ...request.object, metadata }]);
      return outcomes.getOrInsertComputed(key, () => reviewer.review(request));
    };
    return { ...reviewer, review };
  });
  const plainChain = createAdmissionChain(configurations, reviewers);
  const rememberingChain = createAdmissionChain(configurations, remembering);
  const exactRules = reviewers.flatMap(({ endpoint }) => (endpoint.matchPolicy === "Exact" ? endpoint.rules : []));

  return async (requests) => {
    const copies = requests.flatMap(({ object }) => (object === null ? [] : [object]));
    const sent = requests.filter(
      (request) =>
        // Clients create Events in either API group, and a hook for both gets each one unconverted.
        requests.find(({ resource }) => resource.group === request.resource.group) === request ||
        exactRules.some((rule) => matchesRule(rule, getAttributes(request))),
    );
    const chain = sent.length > 1 ? rememberingChain : plainChain;
    outcomes.clear();
    const admissions: Admission[] = [];
    for (const request of sent)
      admissions.push(await chain(request, { ...options, copies, unknown: ["missing-fields"] }));
    return admissions;
  };
}
