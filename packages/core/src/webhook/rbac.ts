import { ACCESS_REVIEWS } from "../cluster/access-review.ts";
import type { DeclaredRead } from "../cluster/cluster.ts";
import { readsJobs } from "./exceptions.ts";
import type { LoadedPlugin } from "./loaded-plugin.ts";
import { getWholeResource, type PolicyRule, parseResourceKey } from "../k8s/resource.ts";

/**
 * RBAC verbs that the server needs for each resource that plugins read. The server's cache uses `list` and `watch`.
 * `get` is for objects that are not in the cache.
 */
const READ = ["get", "list", "watch"];

/**
 * Returns the RBAC rules that a server needs for its plugins. The rules allow only the resources that the plugins
 * declare, SubjectAccessReviews for `context.can`, the Jobs for exceptions, and the Leases of plugins with a `reconcile` hook.
 * The rules of `namespacedPolicyRules` are not included.
 *
 * @param hasCluster - whether the server is connected to a cluster
 * @param readsNamespaces - whether the review of Pod templates needs the labels of namespaces
 */
export function policyRules(
  plugins: readonly (Pick<LoadedPlugin, "name" | "access" | "policyRules" | "reconcile"> &
    Partial<Pick<LoadedPlugin, "exceptions">>)[],
  hasCluster = true,
  readsNamespaces = false,
): PolicyRule[] {
  const rules = new Map<string, PolicyRule & { verbs: string[] }>();
  const allow = (key: string, verbs: Iterable<string>, resourceNames: string[] = []): void => {
    const parts = parseResourceKey(key);
    if (parts === undefined) return;
    const { group, subresource } = parts;
    const resource = subresource === undefined ? parts.resource : `${parts.resource}/${subresource}`;
    // RBAC rules have no versions.
    const id = JSON.stringify([group, resource, resourceNames]);
    const rule = rules.get(id) ?? {
      apiGroups: [group],
      resources: [resource],
      verbs: [],
      ...(resourceNames.length > 0 && { resourceNames }),
    };
    rule.verbs.push(...[...verbs].filter((verb) => !rule.verbs.includes(verb)));
    rules.set(id, rule);
  };
  for (const { access } of plugins) {
    const getNames = (key: string) => listNames(access.reads.get(getWholeResource(key)));
    for (const [key, read] of access.reads) {
      if (read.cache !== false) allow(key, READ, getNames(key));
      else if (read.selections.some(({ namespace }) => namespace === undefined)) allow(key, ["get"], getNames(key));
    }
    for (const [key, verbs] of access.writes) {
      // RBAC cannot limit `create` to a name.
      if (verbs.has("create")) allow(key, ["create"]);
      const others = [...verbs].filter((verb) => verb !== "create");
      if (others.length > 0) allow(key, others, getNames(key));
    }
  }
  if (hasCluster) allow(ACCESS_REVIEWS, ["create"]);
  if (hasCluster && plugins.some(readsJobs)) allow("batch/v1/jobs", ["get"]);
  if (hasCluster && readsNamespaces) allow("v1/namespaces", ["get"]);
  const leases = plugins.flatMap(({ name, reconcile }) => (reconcile === undefined ? [] : [`gatewright-${name}`]));
  const others = plugins.flatMap((plugin) => plugin.policyRules);
  return [...rules.values(), ...others, ...leaseRules(leases)];
}

/** Returns the RBAC rules for `reads` with `cache: false` and `namespaces`, by namespace. */
export function namespacedPolicyRules(plugins: readonly Pick<LoadedPlugin, "access">[]): Map<string, PolicyRule[]> {
  const rules = new Map<string, PolicyRule[]>();
  for (const read of plugins.flatMap(({ access }) => [...access.reads.values()])) {
    const parts = parseResourceKey(read.resource);
    if (read.cache !== false || parts === undefined) continue;
    const resourceNames = listNames(read);
    const rule: PolicyRule = {
      apiGroups: [parts.group],
      resources: [parts.resource],
      verbs: ["get"],
      ...(resourceNames.length > 0 && { resourceNames }),
    };
    for (const namespace of new Set(read.selections.flatMap(({ namespace }) => namespace ?? []))) {
      rules.set(namespace, [...(rules.get(namespace) ?? []), rule]);
    }
  }
  return rules;
}

function listNames(read: DeclaredRead | undefined): string[] {
  return [...new Set(read?.selections.flatMap(({ name }) => name ?? []))];
}

function leaseRules(resourceNames: readonly string[]): PolicyRule[] {
  if (resourceNames.length === 0) return [];
  const leases = { apiGroups: ["coordination.k8s.io"], resources: ["leases"] } as const;
  // A server with access to all Leases could stop the controllers of the cluster, which need their Leases to run. RBAC
  // cannot limit `create` to a name.
  return [
    { ...leases, verbs: ["create"] },
    { ...leases, verbs: ["get", "update"], resourceNames },
  ];
}
