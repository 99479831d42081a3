import { type AnyRule, matchesResource, type ServedResource, toResourceKey } from "@gatewright/core/k8s";
import { indexRequests } from "../candidates.ts";
import { type Check, createProblem, GOOD_PRACTICES } from "../check.ts";
import { createIndex } from "../create-index.ts";
import { joinExamples } from "../finding.ts";
import type { Inventory } from "../inventory.ts";
import { createExampleRequest, matchesInterceptorRule, type Request } from "../request.ts";
import { isWebhook } from "../webhooks.ts";
import { getPreferredVersions, listRules } from "./find-rule.ts";
import { findRuleIssues, type RuleIssue } from "./rule-issues.ts";

const API_REFERENCE =
  "kubernetes.io/docs/reference/kubernetes-api/extend-resources/validating-webhook-configuration-v1/";

const OPERATIONS_FIX = "In this rule, list the supported operations that you want to check, and keep the other rules.";

/** Returns an example request for each resource and subresource, in each of its preferred versions. */
function listServedRequests(objects: Inventory): Request[] {
  return objects.resources.flatMap((served) =>
    getPreferredVersions(objects, served.group, served.resource).flatMap((version) => {
      const namespace = served.namespaced ? "default" : "";
      const request = createExampleRequest(toResourceKey(served, version), { namespace });
      return ["", ...served.subresources].map((subresource) => ({ ...request, subresource }));
    }),
  );
}

/** Describes the probable correction of a rule. Returns undefined if none is known. */
function describeCorrection(instead: RuleIssue["instead"]): string | undefined {
  const { apiGroups = [], apiVersions = [], resources = [], operations, scope } = instead;
  if (operations !== undefined) {
    return `These resources support only ${operations.join(", ")}. ${OPERATIONS_FIX}`;
  }
  if (scope !== undefined) return `If the rule's resources are correct, use the scope "${scope}".`;
  const names = [
    ...apiGroups.map((group) => `the API group "${group}"`),
    ...apiVersions.map((version) => `the version "${version}"`),
    ...resources.map((resource) => `the resource "${resource}"`),
  ];
  if (names.length === 0) return undefined;
  return `If this is a typo or an outdated name, use ${names.join(" and ")}. Keep the rule's other resources, in a separate rule if their group or version differs.`;
}

/** Returns a function that finds the resources that a rule names, or all if it needs a suggestion for an unknown name. */
function indexResources(served: readonly ServedResource[]): (rule: AnyRule) => readonly ServedResource[] {
  const find = createIndex(served, ({ group, resource }) =>
    [group, "*"].flatMap((name) => [`${name} ${resource}`, `${name} *`]),
  );
  return ({ apiGroups, resources }) => {
    const keys = apiGroups.flatMap((group) => resources.map((pattern) => `${group} ${pattern.split("/")[0]}`));
    return keys.includes("* *") || keys.some((key) => find([key]).length === 0) ? served : find(keys);
  };
}

/** Creates a check that reports issues in certain fields of webhook rules, such as unknown resources. */
function createRuleIssueCheck(fields: readonly RuleIssue["field"][], check: Omit<Check, "find">): Check {
  return {
    ...check,
    *find({ interceptors, objects }) {
      const findResources = indexResources(objects.resources);
      for (const { interceptor, rule } of listRules(interceptors)) {
        const { apiGroups, apiVersions, resources, operations } = rule;
        // Skip rules with an empty list, which the API server rejects anyway.
        if ([apiGroups, apiVersions, resources, operations].some((list) => list.length === 0)) continue;
        const issues = findRuleIssues(rule, findResources(rule), { isPolicy: !isWebhook(interceptor) });
        for (const { field, problem, instead, severity } of issues) {
          if (!fields.includes(field)) continue;
          const pointer = `${rule.pointer}/${field}`;
          const overrides = { severity, fix: describeCorrection(instead) ?? check.fix };
          yield createProblem(interceptor, pointer, `has an invalid rule: ${problem}`, overrides);
        }
      }
    },
  };
}

export const ruleChecks: readonly Check[] = [
  {
    id: "GWD120-exact",
    severity: "warning",
    title: "matchPolicy Exact excludes other versions",
    why: "With matchPolicy Exact, a rule for autoscaling/v2 does not match requests for autoscaling/v1.",
    source: `${API_REFERENCE} (matchPolicy)`,
    fix: "Set matchPolicy to Equivalent, unless another webhook handles the other versions. Keep the rules, because the API server converts requests to a version that they list.",
    *find({ interceptors, objects }) {
      const findRequests = indexRequests(listServedRequests(objects));
      for (const { interceptor, rule } of listRules(interceptors)) {
        if (interceptor.matchPolicy !== "Exact") continue;
        // The example requests are all CREATEs, so ignore the operations of the rule.
        const anyOperation = { ...rule, operations: ["*"] };
        const missed = findRequests([anyOperation]).filter(
          (request) =>
            matchesInterceptorRule(anyOperation, request, objects, "Equivalent") &&
            !matchesInterceptorRule(anyOperation, request, objects, "Exact"),
        );
        if (missed.length === 0) continue;
        const texts = missed.map(({ group, version, resource }) => {
          const apiVersion = group === "" ? version : `${group}/${version}`;
          return `${resource} of ${apiVersion}`;
        });
        const description = `does not receive ${joinExamples([...new Set(texts)])}`;
        yield createProblem(interceptor, rule.pointer, description);
      }
    },
  },
  createRuleIssueCheck(["apiVersions"], {
    id: "GWD121-version-not-served",
    severity: "error",
    title: "the version does not exist",
    why: "The rule never matches, because the API server does not serve this API version.",
    source: "kubernetes.io/docs/reference/using-api/deprecation-guide/",
    fix: "Use a version that the cluster serves, if the webhook supports it. Keep the rule's other resources.",
  }),
  createRuleIssueCheck(["apiGroups", "resources"], {
    id: "GWD122-unknown-resource",
    severity: "error",
    title: "the resource does not exist",
    why: "The rule never matches. Use the lowercase plural name: pods, not Pod. Subresources such as pods/eviction use the API group of their parent resource.",
    source: `${API_REFERENCE} (rules)`,
    fix: "Compare the name with the output of kubectl api-resources, and remove it only if none of your clusters sends admission requests for it. Keep the rule's other resources.",
  }),
  createRuleIssueCheck(["scope"], {
    id: "GWD123-scope",
    severity: "error",
    title: "the rule's scope excludes its resources",
    why: "The scope Namespaced excludes cluster-scoped resources, including Namespaces. Cluster excludes all others.",
    source: `${API_REFERENCE} (rules.scope)`,
    fix: "If the rule's resources are correct, change its scope to theirs.",
  }),
  createRuleIssueCheck(["operations"], {
    id: "GWD129-operations",
    severity: "error",
    title: "the resource does not support the operation",
    why: "Objects support CREATE, UPDATE and DELETE. The subresources exec, attach, portforward and proxy support CONNECT; eviction, binding and token support CREATE; other subresources support UPDATE.",
    source: `${API_REFERENCE} (rules.operations)`,
    fix: OPERATIONS_FIX,
  }),
];

export const wildcardChecks: readonly Check[] = [
  {
    id: "GWD220-wildcard",
    severity: "info",
    title: "a webhook with failurePolicy Fail receives all resources",
    why: "An outage of this webhook blocks Leases, EndpointSlices and all future custom resources.",
    source: GOOD_PRACTICES,
    fix: "If the webhook needs only some resources, list all of them instead of the wildcard. Keep the wildcard if they can change at runtime, as in a policy engine.",
    *find({ webhooks }) {
      for (const webhook of webhooks) {
        const rule = webhook.rules.find(
          ({ apiGroups, resources }) => apiGroups.includes("*") && matchesResource(resources, "*", ""),
        );
        if (rule === undefined || webhook.failurePolicy === "Ignore") continue;
        const description = "receives all resources, and blocks them during an outage";
        yield createProblem(webhook, rule.pointer, description);
      }
    },
  },
];

export const emptyRuleChecks: readonly Check[] = [
  {
    id: "GWD707-nothing-matched",
    severity: "error",
    title: "the webhook has no rules",
    why: "The API server never calls a webhook without rules. Knative, Tekton and others add their rules at startup, so this is only a warning when you check files.",
    source: `${API_REFERENCE} (rules)`,
    fix: "Unless the server adds its rules at startup, add rules for the requests that it handles.",
    *find({ webhooks, objects }) {
      const severity = objects.complete ? "error" : "warning";
      for (const webhook of webhooks) {
        if (webhook.rules.length > 0) continue;
        yield createProblem(webhook, "/rules", "has no rules", { severity });
      }
    },
  },
];
