/** Helpers with which checks search the rules of webhooks and policies. */
import { toResourceKey } from "@gatewright/core/k8s";
import type { Interceptor, InterceptorRule } from "@gatewright/simulator";
import type { CheckContext } from "../check.ts";
import type { Inventory } from "../inventory.ts";
import { matchesInterceptorRule, type Request } from "../request.ts";
import { getServerId, isValidating } from "../webhooks.ts";

/** A rule, and the webhook or policy that has it. */
interface OwnedRule {
  readonly interceptor: Interceptor;
  readonly rule: InterceptorRule;
}

/** A resource that a rule names without a wildcard. */
interface NamedResource extends OwnedRule {
  readonly group: string;
  readonly resource: string;
  /** `""` for the resource itself. */
  readonly subresource: string;
  /** The resource with a version, and without the subresource: `apps/v1/deployments`. */
  readonly key: string;
}

/** Groups the validating webhooks and the policies by their server. */
export function groupByServer({ interceptors }: CheckContext): Interceptor[][] {
  return [...Map.groupBy(interceptors.filter(isValidating), getServerId).values()];
}

/** Returns the webhooks of one server, or the policy, that users can bypass with a request. */
export function listBypassed(
  interceptors: readonly Interceptor[],
  request: Request,
  context: CheckContext,
): readonly Interceptor[] {
  if (findRule(interceptors, request, context) === undefined) return interceptors;
  // A webhook with an objectSelector receives only some objects, so it can't close the gap of a webhook without one.
  const withoutSelector = interceptors.filter(({ objectSelector }) => objectSelector.length === 0);
  return findRule(withoutSelector, request, context) === undefined ? withoutSelector : [];
}

/** Finds the first webhook or policy whose rules match a request. Ignores selectors and match conditions. */
export function findRule(
  interceptors: readonly Interceptor[],
  request: Request,
  { objects }: CheckContext,
): OwnedRule | undefined {
  for (const interceptor of interceptors) {
    const rule = interceptor.rules.find((candidate) =>
      matchesInterceptorRule(candidate, request, objects, interceptor.matchPolicy),
    );
    if (rule !== undefined) return { interceptor, rule };
  }
  return undefined;
}

/** Finds the resources in the rules of webhooks and policies, except wildcards such as `*`. */
export function* listNamedResources(interceptors: readonly Interceptor[], objects: Inventory): Iterable<NamedResource> {
  for (const { interceptor, rule } of listRules(interceptors)) {
    for (const group of rule.apiGroups) {
      for (const pattern of rule.resources) {
        const [resource = "", subresource = ""] = pattern.split("/");
        if (group === "*" || resource === "*" || resource === "") continue;
        const namedVersion = rule.apiVersions.find((apiVersion) => apiVersion !== "*");
        const version = namedVersion ?? getPreferredVersions(objects, group, resource)[0] ?? "v1";
        const key = toResourceKey({ group, resource }, version);
        yield { interceptor, rule, group, resource, subresource, key };
      }
    }
  }
}

export function* listRules(interceptors: readonly Interceptor[]): Iterable<OwnedRule> {
  for (const interceptor of interceptors) for (const rule of interceptor.rules) yield { interceptor, rule };
}

/** Returns the stable API versions of a resource, such as `v1`. If no version is stable, returns all versions. */
export function getPreferredVersions(objects: Inventory, group: string, resource: string): readonly string[] {
  const versions = objects.getResource(group, resource)?.versions ?? [];
  // Prefer stable versions, because Kubernetes disables beta versions by default.
  const stable = versions.filter((version) => /^v\d+$/.test(version));
  return stable.length > 0 ? stable : versions;
}
