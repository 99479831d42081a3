import { type Check, type CheckContext, createProblem, type Problem } from "../check.ts";
import { joinExamples } from "../finding.ts";
import { NAME_LABEL } from "@gatewright/core/k8s";
import type { Interceptor, ParsedCondition, Selector } from "@gatewright/simulator";
import { findBackend } from "../inventory.ts";
import type { Request } from "../request.ts";
import { createLocation } from "../location.ts";
import { findBlockedRequests, placedText, type Rejection } from "../outage/outage-report.ts";
import { demandingQuotas } from "../outage/rejected-pods.ts";
import { controlPlaneRequests, getEssentialRequests, podRequests } from "../outage/scenarios.ts";

export const GOOD_PRACTICES = "kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/";

/** Returns the namespaceSelector of a webhook in YAML, for the `fix` of a finding. */
export function selectorYaml(selector: Selector): string {
  const lines = selector.map(({ key, operator, values }) => {
    const list = values.length === 0 ? "" : `, values: [${values.join(", ")}]`;
    return `\n    - { key: ${key}, operator: ${operator}${list} }`;
  });
  return `namespaceSelector:\n  matchExpressions:${lines.join("")}`;
}

/** Extends a namespaceSelector to exclude namespaces by their names. */
export function excludeNamespaces(selector: Selector, names: readonly string[]): Selector {
  const [excluded = [], others = []] = [true, false].map((isExcluding) =>
    selector.filter(
      (requirement) => (requirement.key === NAME_LABEL && requirement.operator === "NotIn") === isExcluding,
    ),
  );
  const values = [...new Set([...excluded.flatMap((requirement) => requirement.values), ...names])];
  return [...others, { key: NAME_LABEL, operator: "NotIn", values }];
}

/** Returns the matchConditions of a webhook in YAML, for the `fix` of a finding. */
export function conditionsYaml(conditions: readonly Pick<ParsedCondition, "name" | "expression">[]): string {
  const lines = conditions.map(
    ({ name, expression }) => `
  - name: ${name}
    expression: '${expression.replaceAll("'", "''")}'`,
  );
  return `matchConditions:${lines.join("")}`;
}

/** Returns fields of a webhook in YAML with which the API server no longer calls the webhook for these requests. */
export function exceptRequests(interceptor: Interceptor, requests: readonly Request[]): string {
  const namespaces = requests.flatMap(({ namespace }) => namespace || []);
  const resources = requests.filter(({ namespace }) => namespace === "").map((request) => request.resource);
  const names = [...new Set(resources)].map((resource) => `"${resource}"`).join(", ");
  // Other users are still reviewed. To write these objects, a service account needs the permissions of an administrator.
  const condition = {
    name: "not-kubernetes",
    expression: `!(request.resource.resource in [${names}] && request.userInfo.username.startsWith("system:"))`,
  };
  return [
    ...(namespaces.length > 0 ? [selectorYaml(excludeNamespaces(interceptor.namespaceSelector, namespaces))] : []),
    ...(resources.length > 0 ? [conditionsYaml([...interceptor.matchConditions, condition])] : []),
  ].join("\n");
}

function createOutageProblem({ webhook, rejected, certainty }: Rejection, result: string): Problem {
  const texts = [...new Set(rejected.map(placedText))];
  const isSure = certainty === "yes";
  const predicate = `${isSure ? "blocks" : "can block"} ${joinExamples(texts)} during an outage: ${result}`;
  return createProblem(webhook, "/failurePolicy", predicate, {
    severity: isSure ? "error" : "warning",
    fix: exceptRequests(webhook, rejected),
  });
}

/** Finds webhooks whose outage blocks requests in the namespace of their own server. */
function* findOwnBlocks(
  context: CheckContext,
  isRelevant: (request: Request) => boolean,
  result: string,
): Iterable<Problem> {
  for (const webhook of context.webhooks) {
    const serving = findBackend(webhook, context.objects);
    if (serving === undefined) continue;
    const { namespace, workloads } = serving;
    const requests = [...podRequests(namespace, workloads), ...controlPlaneRequests(namespace)];
    for (const rejection of findBlockedRequests([webhook], requests.filter(isRelevant), context)) {
      yield createOutageProblem(rejection, result);
    }
  }
}

const isOfEndpoints = ({ resource }: Request): boolean => resource.startsWith("endpoint");

export const recoveryChecks: readonly Check[] = [
  {
    id: "GWD201-own-namespace",
    severity: "error",
    title: "a webhook outage blocks the webhook's own pods",
    why: "After an outage, the webhook's own pods cannot start until you delete the webhook configuration.",
    source: GOOD_PRACTICES,
    find: (context) => findOwnBlocks(context, (request) => !isOfEndpoints(request), "its own pods cannot start"),
  },
  {
    id: "GWD202-cluster-recovery",
    severity: "error",
    title: "a webhook outage blocks requests that the cluster needs to recover",
    why:
      "Nodes, DNS, the network plugin, leader election and authentication need these requests. Without them, the " +
      "API server may never be able to reach the webhook again. The outage table shows the blocked operations.",
    source: `${GOOD_PRACTICES}; KEP-589; KEP-1205`,
    *find(context) {
      const requests = getEssentialRequests(context.scenarios);
      for (const rejection of findBlockedRequests(context.webhooks, requests, context)) {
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
    find: (context) => findOwnBlocks(context, isOfEndpoints, "its Service gets no new endpoints"),
  },
];

export const quotaChecks: readonly Check[] = [
  {
    id: "GWD215-quota",
    severity: "error",
    title: "a ResourceQuota blocks Pods",
    why: "If a quota limits cpu or memory, the API server rejects Pods that do not specify this resource. Running Pods cannot be replaced. A LimitRange can set default values.",
    source: "kubernetes.io/docs/concepts/policy/resource-quotas/",
    fix: `apiVersion: v1
kind: LimitRange
metadata: { name: defaults, namespace: example }
spec:
  limits:
    - { type: Container, default: { cpu: 500m, memory: 256Mi } }`,
    *find({ objects }) {
      for (const { quota, keys, rejected, isForAll } of demandingQuotas(objects)) {
        if (rejected.length === 0 && !isForAll) continue;
        const title = `ResourceQuota/${quota.namespace}/${quota.name}`;
        const workloadNames = rejected.map(({ kind, name }) => `${kind}/${name}`).join(", ");
        yield {
          where: createLocation(quota.sourceObject, title, "/spec/hard"),
          what: `${title} rejects ${workloadNames === "" ? "Pods" : `the Pods of ${workloadNames}`} without ${keys.join(", ")}`,
          ...(workloadNames === "" && { severity: "warning" as const }),
        };
      }
    },
  },
];
