import { isExempt, matchesLabels, matchesRule } from "@gatewright/core/k8s";
import type { AdmissionHook, HookRule } from "./admission-hooks.ts";
import type { ClusterObjects } from "../objects/cluster-objects.ts";
import { type TriState, evaluateMatchConditions } from "./match-conditions.ts";
import type { Request } from "./request.ts";

/** Resources that exist in two API groups, such as `events`. */
const twins: readonly (readonly [string, string])[] = [["/events", "events.k8s.io/events"]];

/** Returns whether the rules, selectors and match conditions of a webhook or policy match a request. */
export function matchesRequest(hook: AdmissionHook, request: Request, objects: ClusterObjects): TriState {
  if (isExempt(request)) return "no";
  // The order does not change the result. The rules are cheap to check, and exclude most requests.
  if (!hook.rules.some((rule) => matchesHookRule(rule, request, objects, hook.matchPolicy))) return "no";
  const labels = namespaceLabels(request, objects);
  if (labels !== undefined && !matchesLabels(hook.namespaceSelector, labels)) return "no";
  if (hook.objectSelector.length > 0) {
    // No selector matches an object without metadata, not even `NotIn` (predicates/object/matcher.go).
    if (request.labels === undefined || !matchesLabels(hook.objectSelector, request.labels)) return "no";
  }
  return evaluateMatchConditions(hook.matchConditions, request);
}

/** Returns the labels that the API server compares with the namespaceSelector of a webhook. */
function namespaceLabels(request: Request, objects: ClusterObjects) {
  if (request.group === "" && request.resource === "namespaces") {
    // For CREATE and UPDATE of a Namespace, the labels in the request count (predicates/namespace/matcher.go).
    return request.subresource === "" && request.operation !== "DELETE"
      ? { ...objects.namespaceLabels(request.name), ...request.labels }
      : objects.namespaceLabels(request.name);
  }
  // Every namespaceSelector matches cluster-scoped objects other than Namespaces.
  return request.namespace === "" ? undefined : objects.namespaceLabels(request.namespace);
}

/**
 * Returns whether a rule matches a request. With `matchPolicy: Equivalent`, a rule for `autoscaling/v2` also matches
 * requests for `autoscaling/v1`.
 */
export function matchesHookRule(
  rule: HookRule,
  request: Request,
  objects: ClusterObjects,
  matchPolicy: string,
): boolean {
  const { operation, subresource } = request;
  const isNamespaced = request.namespace !== "";
  const exact = (group: string, resource: string, versions: readonly string[]) =>
    versions.some((version) => matchesRule(rule, { operation, group, version, resource, subresource, isNamespaced }));
  if (exact(request.group, request.resource, [request.version])) return true;
  if (matchPolicy === "Exact") return false;
  if (rule.apiVersions.includes("*") && rule.apiGroups.includes("*")) return false;
  // An unknown custom resource probably has the versions in the rule.
  const { versions = rule.apiVersions } = objects.resource(request.group, request.resource) ?? {};
  if (exact(request.group, request.resource, versions)) return true;
  const own = `${request.group}/${request.resource}`;
  return twins.some((pair) => {
    const other = pair[0] === own ? pair[1] : pair[1] === own ? pair[0] : undefined;
    if (other === undefined) return false;
    const [group = "", resource = ""] = other.split("/");
    return exact(group, resource, ["v1"]);
  });
}
