import { DEFAULT_TIMEOUT_SECONDS } from "@gatewright/core/k8s";
import { indexInterceptors } from "../candidates.ts";
import { type Check, type CheckContext, createProblem, GOOD_PRACTICES } from "../check.ts";
import { getUser } from "../outage/scenarios.ts";
import { createExampleRequest, createRequestMatcher, formatRequest, matchesRequest, type Request } from "../request.ts";
import { isValidating, type Webhook } from "../webhooks.ts";
import { listNamedResources } from "./find-rule.ts";

/**
 * Seconds after which the API server cancels a write request that still waits for webhooks
 * (`requestTimeoutUpperBound`).
 */
const REQUEST_TIMEOUT_SECONDS = 34;

/** Returns example write requests for common resources, and for the resources in webhook rules. */
function listExampleWrites({ webhooks, objects }: CheckContext): Request[] {
  const common = ["v1/pods", "apps/v1/deployments", "v1/namespaces", "v1/configmaps", "v1/secrets"];
  const named = [...listNamedResources(webhooks, objects)].map(({ key, subresource }) =>
    subresource === "" || subresource === "*" ? key : `${key}/${subresource}`,
  );
  return [...new Set([...common, ...named])].flatMap((key) =>
    (["CREATE", "UPDATE", "DELETE"] as const).map((operation) => createExampleRequest(key, { operation })),
  );
}

/** Returns the longest time in seconds that a request can wait for these webhooks. */
function getWorstCaseSeconds(called: readonly Webhook[]): number {
  // Mutating webhooks run one after another, then all validating webhooks run at the same time. Repeated calls of
  // mutating webhooks are not counted.
  const mutating = called.filter((webhook) => !isValidating(webhook));
  const serial = mutating.reduce((sum, { timeoutSeconds }) => sum + timeoutSeconds, 0);
  const parallel = called.filter(isValidating).map(({ timeoutSeconds }) => timeoutSeconds);
  return serial + Math.max(0, ...parallel);
}

export const timeoutChecks: readonly Check[] = [
  {
    id: "GWD501-timeout",
    severity: "warning",
    title: "long timeout",
    why: "If the webhook hangs, each matching request waits until the timeout. Kubernetes recommends a timeout below the default of 10 s.",
    source: GOOD_PRACTICES,
    fix: "Measure the webhook's latency under load, for example with apiserver_admission_webhook_admission_duration_seconds. Lower timeoutSeconds only if the slowest calls still fit, because a request that times out is rejected or goes unchecked.",
    *find({ webhooks }) {
      for (const webhook of webhooks) {
        const { timeoutSeconds } = webhook;
        if (timeoutSeconds <= DEFAULT_TIMEOUT_SECONDS) continue;
        yield createProblem(webhook, "/timeoutSeconds", `has a timeout of ${timeoutSeconds} s`);
      }
    },
  },
  {
    id: "GWD502-timeouts-add-up",
    severity: "warning",
    title: "the combined timeout is too long",
    why: "The API server calls mutating webhooks sequentially, then all validating webhooks in parallel. After 34 s, a request fails with status 504, even with failurePolicy Ignore.",
    source: "k8s.io/apiserver/pkg/endpoints/handlers/rest.go (requestTimeoutUpperBound)",
    fix: "Measure the latency of these webhooks under load. Lower timeoutSeconds only where the slowest calls still fit, because a request that times out is rejected or goes unchecked.",
    *find(context) {
      const candidates = indexInterceptors(context.webhooks, context.objects);
      const worstCases = listExampleWrites(context).map((request) => {
        const match = createRequestMatcher(request, context.objects);
        const called = candidates.byRulesAndSelectors(request).filter((webhook) => match(webhook) !== "no");
        return { request, called, seconds: getWorstCaseSeconds(called) };
      });
      const [slowest] = worstCases.toSorted((a, b) => b.seconds - a.seconds);
      // Report the problem at the webhook with the longest timeout.
      const longest = slowest?.called.toSorted((a, b) => b.timeoutSeconds - a.timeoutSeconds)[0];
      if (slowest === undefined || longest === undefined || slowest.seconds <= REQUEST_TIMEOUT_SECONDS) return;
      const texts = slowest.called.map(({ name, timeoutSeconds }) => `${name} ${timeoutSeconds} s`);
      const description = `is called for ${formatRequest(slowest.request)}, which can wait ${slowest.seconds} s: ${texts.join(", ")}`;
      yield createProblem(longest, "/timeoutSeconds", description);
    },
  },
];

const update = { operation: "UPDATE" } as const;

const nodeHeartbeat = createExampleRequest("coordination.k8s.io/v1/leases", {
  ...update,
  namespace: "kube-node-lease",
  ...getUser("kubelet"),
});

/** Requests that are frequent even in an idle cluster, such as renewals of Leases. */
const frequentRequests: readonly Request[] = [
  nodeHeartbeat,
  createExampleRequest("coordination.k8s.io/v1/leases", update),
  createExampleRequest("v1/events"),
  createExampleRequest("events.k8s.io/v1/events"),
  createExampleRequest("discovery.k8s.io/v1/endpointslices", update),
];

/**
 * Returns whether a rule of the webhook names the resource type of the request, such as `pods`. A wildcard does not
 * count.
 */
function isNamedInRules({ rules }: Webhook, { resource }: Request): boolean {
  return rules.some(({ resources }) => resources.includes(resource));
}

export const trafficChecks: readonly Check[] = [
  {
    id: "GWD801-heavy-traffic",
    severity: "warning",
    title: "the webhook receives heartbeats and events",
    why: "Leases, EndpointSlices and events are the most frequent writes, and each write waits for the webhook.",
    source: `${GOOD_PRACTICES}; KEP-589`,
    fix: "If the webhook doesn't check these resources, leave them out of its rules, or exclude them by API group and resource in an additional match condition. Keep the other rules and conditions.",
    *find({ webhooks, objects }) {
      for (const webhook of webhooks) {
        const received = frequentRequests.filter((request) => matchesRequest(webhook, request, objects) === "yes");
        if (received.length === 0) continue;
        const texts = [...new Set(received.map(formatRequest))];
        // Report only as info if a wildcard matches these requests and the nodes' heartbeats are excluded.
        const isHeavy =
          received.includes(nodeHeartbeat) || received.some((request) => isNamedInRules(webhook, request));
        const severity = isHeavy ? "warning" : "info";
        yield createProblem(webhook, "/rules", `receives ${texts.join(", ")}`, { severity });
      }
    },
  },
];
