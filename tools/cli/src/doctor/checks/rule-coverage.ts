import { getPath, isCustomGroup } from "@gatewright/core/k8s";
import type { InterceptorRule } from "@gatewright/simulator";
import { indexInterceptors } from "../candidates.ts";
import { type Check, createProblem, GOOD_PRACTICES } from "../check.ts";
import { createExampleRequest, type Request } from "../request.ts";
import { isNotEnforced, isValidating, isWebhook } from "../webhooks.ts";
import { findRule, groupByServer, listBypassed, listNamedResources } from "./find-rule.ts";

const WORKLOAD_RESOURCES = ["deployments", "statefulsets", "daemonsets", "replicasets"];
const REVIEW_GROUPS = ["authentication.k8s.io", "authorization.k8s.io"];

/**
 * Adds the namespace `default` to a request if the rule matches only namespaced resources, because an example request
 * for a custom resource has no namespace.
 */
function withRuleScope(request: Request, rule: InterceptorRule): Request {
  return rule.scope === "Namespaced" ? { ...request, namespace: "default" } : request;
}

/** Returns whether a resource supports UPDATE. Bindings and reviews, such as TokenReviews, support only CREATE. */
function supportsUpdate(group: string, resource: string): boolean {
  return !REVIEW_GROUPS.includes(group) && resource !== "bindings";
}

export const coverageChecks: readonly Check[] = [
  {
    id: "GWD124-update",
    severity: "warning",
    title: "updates bypass the webhook",
    why: "The webhook receives no updates, so users can create an allowed object and then change it. In pods, users can change only a few fields, such as labels, annotations and images.",
    source:
      "kubernetes.io/docs/concepts/security/multi-tenancy/; k8s.io/kubernetes/pkg/apis/core/validation (ValidatePodUpdate)",
    fix: "If the webhook checks fields that can change, add UPDATE to this rule, and keep its other operations. Its handler should allow updates that leave those fields unchanged, so that existing objects aren't blocked.",
    *find(context) {
      for (const interceptors of groupByServer(context)) {
        const reported = new Set<string>();
        const candidates = indexInterceptors(interceptors, context.objects);
        const named = listNamedResources(interceptors, context.objects);
        for (const { interceptor, rule, group, resource, subresource, key } of named) {
          if (subresource !== "" || reported.has(resource)) continue;
          // GWD122 reports resources that do not exist.
          const served = context.objects.getResource(group, resource);
          if (served === undefined && !isCustomGroup(group)) continue;
          // GWD123 reports a rule whose scope excludes its resource.
          if (served?.namespaced === false && rule.scope === "Namespaced") continue;
          if (!rule.operations.includes("CREATE") || !supportsUpdate(group, resource)) continue;
          const update = withRuleScope(createExampleRequest(key, { operation: "UPDATE" }), rule);
          if (!listBypassed([interceptor, ...candidates.byRules(update)], update, context).includes(interceptor))
            continue;
          reported.add(resource);
          const description = `receives CREATE of ${resource}, but not UPDATE`;
          // Pods are only info, because users can change few of their fields.
          const severity = resource === "pods" ? "info" : "warning";
          yield createProblem(interceptor, `${rule.pointer}/operations`, description, { severity });
        }
      }
    },
  },
  {
    id: "GWD125-pods-behind-workloads",
    severity: "warning",
    title: "pods bypass the webhook",
    why: "Users can bypass a rule for Deployments by creating a Pod or a Job. If the webhook receives only one kind of workload, the severity is only info, because the rule may concern that kind itself, such as its labels or replicas.",
    source: "kubernetes.io/docs/concepts/security/pod-security-admission/ (workload resources)",
    fix: "If the webhook checks pod templates, add a rule for CREATE of pods, and keep the existing rules. First make its handler support Pods, and exclude the namespaces that must recover without it, including its own.",
    *find(context) {
      for (const interceptors of groupByServer(context)) {
        const bypassed = listBypassed(interceptors, createExampleRequest("v1/pods"), context);
        const matches = WORKLOAD_RESOURCES.flatMap((workload) => {
          const match = findRule(bypassed, createExampleRequest(`apps/v1/${workload}`), context);
          return match === undefined ? [] : [{ ...match, workload }];
        });
        const [first] = matches;
        if (first === undefined) continue;
        const names = matches.map(({ workload }) => workload).join(", ");
        const severity = matches.length === 1 ? "info" : "warning";
        yield createProblem(first.interceptor, first.rule.pointer, `receives ${names}, but not pods`, { severity });
      }
    },
  },
  {
    id: "GWD126-ignore",
    severity: "warning",
    title: "a webhook outage allows all requests",
    why:
      "With failurePolicy Ignore, the webhook fails open: the API server allows any request that doesn't get a " +
      "response in time. Users who can overload the webhook can bypass it. With Fail, an outage blocks these " +
      "requests instead.",
    source: GOOD_PRACTICES,
    fix: "If no request may go unchecked, first exclude kube-system and the namespaces of the network plugin and all webhook servers (unless the webhook matches only its server's own custom resources), and keep the existing exclusions. Then set failurePolicy to Fail, and run gatewright doctor on the cluster.",
    *find(context) {
      for (const interceptor of context.interceptors.filter(isValidating)) {
        if (interceptor.failurePolicy !== "Ignore" || isNotEnforced(interceptor)) continue;
        if (isWebhook(interceptor)) {
          yield createProblem(interceptor, "/failurePolicy", "denies nothing while it does not respond");
        } else {
          // A policy has no server that can be down, so it needs no new exclusions.
          const fix = "If no request may go unchecked, set failurePolicy to Fail, and keep the existing exclusions.";
          yield createProblem(interceptor, "/failurePolicy", "denies nothing while its expressions fail", { fix });
        }
      }
    },
  },
  {
    id: "GWD127-not-bound",
    severity: "error",
    title: "the policy has no binding",
    why: "A ValidatingAdmissionPolicy has no effect without a ValidatingAdmissionPolicyBinding.",
    source: "Kubernetes KEP-3488",
    fix: "If the policy should be active, create a ValidatingAdmissionPolicyBinding for it. Start with the Warn or Audit action to see what it would deny.",
    *find({ interceptors, objects }) {
      const kind = "ValidatingAdmissionPolicyBinding";
      if (objects.unread.has(kind)) return;
      const bound = new Set(objects.list(kind).map(({ object }) => getPath(object, "spec", "policyName")));
      for (const interceptor of interceptors) {
        if (isWebhook(interceptor) || bound.has(interceptor.name)) continue;
        // For files, only warn, because the binding may be in another file.
        const severity = objects.complete ? "error" : "warning";
        yield createProblem(interceptor, "", "has no binding", { severity });
      }
    },
  },
  {
    id: "GWD128-trial-fails",
    severity: "warning",
    title: "a webhook outage blocks requests unnecessarily",
    why: "This webhook never denies requests, because all its plugins only warn or audit. With failurePolicy Fail, a webhook outage still blocks requests.",
    source: "kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/",
    fix: "Remove failurePolicy from this webhook in the Gatewright configuration. It then fails open until you enforce one of its plugins.",
    *find({ interceptors }) {
      for (const interceptor of interceptors) {
        if (interceptor.failurePolicy !== "Fail" || !isNotEnforced(interceptor)) continue;
        yield createProblem(interceptor, "/failurePolicy", "enforces nothing, but has failurePolicy Fail");
      }
    },
  },
];
