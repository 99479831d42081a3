import { findOutageWarnings } from "@gatewright/kubernetes/registration";
import { type Check, type CheckContext, createProblem, GOOD_PRACTICES, type Problem } from "../check.ts";
import { joinExamples } from "../finding.ts";
import { findBackend } from "../inventory.ts";
import { createLocation } from "../location.ts";
import { formatRequestWithNamespace } from "../outage/outage-report.ts";
import { findComputeQuotas } from "../outage/rejected-pods.ts";
import { indexRejections, type Rejection } from "../outage/rejections.ts";
import { getEssentialRequests, getPodRequests, getServerUpkeepRequests } from "../outage/scenarios.ts";
import type { Request } from "../request.ts";
import { isValidating } from "../webhooks.ts";

const OWN_NAMESPACE_FIX =
  "If only trusted users can write to the server's namespace, exclude it by name in the namespaceSelector, and keep the selector's other requirements. Otherwise, move the server to its own namespace first.";

/** Returns whether a request is for Endpoints or EndpointSlices. */
const isEndpointWrite = ({ resource }: Request): boolean => resource.startsWith("endpoint");

function createOutageProblem({ webhook, rejected, certainty }: Rejection, consequence: string): Problem {
  const texts = [...new Set(rejected.map(formatRequestWithNamespace))];
  const isCertain = certainty === "yes";
  const description = `${isCertain ? "blocks" : "can block"} ${joinExamples(texts)} during an outage: ${consequence}`;
  return createProblem(webhook, "/failurePolicy", description, {
    severity: isCertain ? "error" : "warning",
  });
}

/** Finds webhooks whose outage blocks requests in the namespace of their own server. */
function* findSelfLockouts(
  context: CheckContext,
  isRelevant: (request: Request) => boolean,
  consequence: string,
): Iterable<Problem> {
  for (const webhook of context.webhooks) {
    const backend = findBackend(webhook, context.objects);
    if (backend === undefined) continue;
    const { namespace, workloads } = backend;
    const requests = [...getPodRequests(namespace, workloads), ...getServerUpkeepRequests(namespace, workloads)];
    for (const rejection of indexRejections([webhook], context.objects)(requests.filter(isRelevant))) {
      yield createOutageProblem(rejection, consequence);
    }
  }
}

export const recoveryChecks: readonly Check[] = [
  {
    id: "GWD201-own-namespace",
    severity: "error",
    title: "a webhook outage blocks the webhook's own pods",
    why: "After an outage, the webhook's own pods cannot start until you delete the webhook configuration.",
    source: GOOD_PRACTICES,
    fix: OWN_NAMESPACE_FIX,
    find: (context) => findSelfLockouts(context, (request) => !isEndpointWrite(request), "its own pods cannot start"),
  },
  {
    id: "GWD202-cluster-recovery",
    severity: "error",
    title: "a webhook outage blocks requests that the cluster needs to recover",
    why:
      "Nodes, DNS, the network plugin, leader election and authentication need these requests. Without them, the " +
      "API server may never be able to reach the webhook again. The outage table shows the blocked operations.",
    source: `${GOOD_PRACTICES}; KEP-589; KEP-1205`,
    fix: "If the webhook doesn't need these requests, exclude their namespaces by name or, for cluster-scoped requests, the specific users who send them. Keep the existing selectors and conditions, and don't exempt all system users, because they include every service account.",
    *find(context) {
      const requests = getEssentialRequests(context.scenarios);
      for (const rejection of context.findRejections(requests)) {
        yield createOutageProblem(rejection, "the cluster may not recover");
      }
    },
  },
  {
    id: "GWD209-endpoints",
    severity: "error",
    title: "a webhook outage blocks the webhook's own endpoints",
    why: "After an outage, the EndpointSlices of the webhook's Service cannot be updated, so the API server never calls the new replicas.",
    source: "k8s.io/kubernetes/pkg/controller/endpointslice",
    fix: OWN_NAMESPACE_FIX,
    find: (context) => findSelfLockouts(context, isEndpointWrite, "its Service gets no new endpoints"),
  },
];

export const quotaChecks: readonly Check[] = [
  {
    id: "GWD215-quota",
    severity: "error",
    title: "a ResourceQuota blocks Pods",
    why: "If a quota limits cpu or memory, the API server rejects Pods that do not specify this resource. Running Pods cannot be replaced. A LimitRange can set default values.",
    source: "kubernetes.io/docs/concepts/policy/resource-quotas/",
    fix: "Specify these resources in each container, or add a LimitRange with defaults that suit the namespace's workloads.",
    *find({ objects }) {
      for (const { quota, keys, rejected, mayRejectUnknownPods } of findComputeQuotas(objects)) {
        if (rejected.length === 0 && !mayRejectUnknownPods) continue;
        const title = `ResourceQuota/${quota.namespace}/${quota.name}`;
        const isCertain = rejected.length > 0;
        const workloadNames = rejected.map(({ kind, name }) => `${kind}/${name}`).join(", ");
        const pods = isCertain ? `the Pods of ${workloadNames}` : "Pods";
        yield {
          where: createLocation(quota.sourceObject, title, "/spec/hard"),
          what: `${title} rejects ${pods} without ${keys.join(", ")}`,
          // Only warn if the namespace's workloads are unknown, because they may specify their resources.
          ...(!isCertain && { severity: "warning" as const }),
        };
      }
    },
  },
];

export const notEnforcedChecks: readonly Check[] = [
  {
    id: "GWD221-not-enforced",
    severity: "warning",
    title: "a webhook outage blocks the requests of a plugin in warn or audit mode",
    why: "failurePolicy applies to all plugins of a Gatewright webhook, and defaults to Fail if any of them is enforced. This check requires --config.",
    source: GOOD_PRACTICES,
    fix: "Move this plugin to a separate webhook without failurePolicy, so that it fails open.",
    *find({ webhooks, snapshot }) {
      for (const endpoint of snapshot.server?.endpoints ?? []) {
        const webhook = webhooks.find(
          (candidate) =>
            candidate.name === endpoint.name && isValidating(candidate) === (endpoint.phase === "validate"),
        );
        if (webhook === undefined) continue;
        for (const { problem } of findOutageWarnings([endpoint])) {
          yield createProblem(webhook, "/failurePolicy", problem);
        }
      }
    },
  },
];
