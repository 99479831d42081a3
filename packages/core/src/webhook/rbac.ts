import { type PolicyRule, parseResourceKey, stripSubresource } from "../k8s/resource.ts";
import { ACCESS_REVIEWS } from "../plugin/access-review.ts";
import {
  type ClusterAccess,
  type DeclaredRead,
  getSelections,
  isLimitedByName,
  type ObjectSelection,
} from "../plugin/cluster.ts";
import { readsJobs } from "./exceptions.ts";
import type { LoadedPlugin } from "./loaded-plugin.ts";

/**
 * RBAC verbs that the server needs for each resource that plugins read. The server's cache uses `list` and `watch`.
 * `get` is for objects that are not in the cache.
 */
const CACHED_READ_VERBS = ["get", "list", "watch"];

/** A placeholder for the server's namespace. */
const OWN_NAMESPACE = "";

/** Verbs that the server needs for a resource, such as `v1/pods`. */
interface Grant {
  readonly key: string;
  readonly verbs: readonly string[];
  /** Empty or absent for all names. */
  readonly names?: string[];
  /** Empty for the server's own namespace. @default all namespaces */
  readonly namespace?: string | undefined;
}

/**
 * Returns the RBAC rules that a server needs for its plugins. The rules allow only the resources that the plugins
 * declare, SubjectAccessReviews for `context.can`, the Jobs for exceptions, the Namespaces for Pod templates, and the
 * Leases of plugins with a `reconcile` hook. The rules of `getNamespacedPolicyRules` are not included.
 *
 * @param hasCluster - whether the server is connected to a cluster
 * @param needsNamespaceLabels - whether the review of Pod templates needs the labels of namespaces
 */
export function getPolicyRules(
  plugins: readonly (Pick<LoadedPlugin, "name" | "access" | "policyRules" | "reconcile"> &
    Partial<Pick<LoadedPlugin, "exceptions">>)[],
  hasCluster = true,
  needsNamespaceLabels = false,
): PolicyRule[] {
  const grants = plugins.flatMap(({ access }) => listGrants(access)).filter(({ namespace }) => namespace === undefined);
  if (hasCluster) grants.push({ key: ACCESS_REVIEWS, verbs: ["create"] });
  if (hasCluster && plugins.some(readsJobs)) grants.push({ key: "batch/v1/jobs", verbs: ["get"] });
  if (hasCluster && needsNamespaceLabels) grants.push({ key: "v1/namespaces", verbs: ["get"] });
  const leaseNames = plugins.flatMap(({ name, reconcile }) => (reconcile === undefined ? [] : [`gatewright-${name}`]));
  const declaredRules = plugins.flatMap((plugin) => plugin.policyRules);
  return [...toRules(grants), ...declaredRules, ...getLeaseRules(leaseNames)];
}

/**
 * Returns the RBAC rules for resources whose `reads` have `namespaces` or `ownNamespace`, by namespace. The key
 * of the server's own namespace is empty.
 */
export function getNamespacedPolicyRules(plugins: readonly Pick<LoadedPlugin, "access">[]): Map<string, PolicyRule[]> {
  const grants = plugins.flatMap(({ access }) => listGrants(access));
  const rules = new Map<string, PolicyRule[]>();
  for (const [namespace, namespaceGrants] of Map.groupBy(grants, (grant) => grant.namespace)) {
    if (namespace !== undefined) rules.set(namespace, toRules(namespaceGrants));
  }
  return rules;
}

function listGrants({ reads, writes }: ClusterAccess): Grant[] {
  const grants: Grant[] = [];
  for (const [key, read] of reads) {
    const verbs = read.cache === false ? ["get"] : CACHED_READ_VERBS;
    for (const { namespace, names } of listScopes(read)) grants.push({ key, verbs, namespace, names });
  }
  for (const [key, verbs] of writes) {
    // If the plugin also reads the resource, its writes are limited to the same namespaces and, where RBAC can
    // express it, the same names.
    const scopes = listScopes(reads.get(stripSubresource(key)));
    const verbsForAnyName = [...verbs].filter((verb) => !isLimitedByName(verb, key));
    const verbsLimitedByName = [...verbs].filter((verb) => isLimitedByName(verb, key));
    for (const { namespace } of scopes) grants.push({ key, verbs: verbsForAnyName, namespace });
    for (const { namespace, names } of scopes) grants.push({ key, verbs: verbsLimitedByName, namespace, names });
  }
  return grants.filter(({ verbs }) => verbs.length > 0);
}

/**
 * Groups the names that a read selects by namespace. Without a read, access is unrestricted. A read with an empty list
 * of namespaces or names has no scopes, and so grants nothing.
 */
function listScopes(read: DeclaredRead | undefined): { namespace: string | undefined; names: string[] }[] {
  if (read === undefined) return [{ namespace: undefined, names: [] }];
  const byNamespace = Map.groupBy(getSelections(read, OWN_NAMESPACE), ({ namespace }) => namespace);
  return [...byNamespace].map(([namespace, selections]) => ({ namespace, names: listNames(selections) }));
}

/** Returns a sentence for each limit in a plugin's `reads` that RBAC can't express. */
export function listRbacNotes({ reads, writes }: ClusterAccess): string[] {
  const notes: string[] = [];
  for (const [key, { selections }] of reads) {
    const labelSelector = selections[0]?.labelSelector;
    if (labelSelector) {
      notes.push(`RBAC can't restrict access by label: this covers ${key} with any labels, not only ${labelSelector}`);
    }
    const names = listNames(selections).join(", ");
    if (names !== "" && writes.get(key)?.has("create")) {
      notes.push(`RBAC can't restrict create by name: this covers new ${key} with any name, not only ${names}`);
    }
  }
  return notes;
}

/** Merges the grants for the same objects into one rule. */
function toRules(grants: readonly Grant[]): PolicyRule[] {
  const rules = new Map<string, PolicyRule & { verbs: string[] }>();
  for (const { key, verbs, names: resourceNames = [] } of grants) {
    const parts = parseResourceKey(key);
    if (parts === undefined) continue;
    const { group, subresource } = parts;
    const resource = subresource === undefined ? parts.resource : `${parts.resource}/${subresource}`;
    // Ignore the version, because RBAC rules don't have one.
    const id = JSON.stringify([group, resource, resourceNames]);
    const rule = rules.get(id) ?? {
      apiGroups: [group],
      resources: [resource],
      verbs: [],
      ...(resourceNames.length > 0 && { resourceNames }),
    };
    rule.verbs.push(...verbs.filter((verb) => !rule.verbs.includes(verb)));
    rules.set(id, rule);
  }
  return [...rules.values()];
}

function listNames(selections: readonly ObjectSelection[]): string[] {
  return [...new Set(selections.flatMap(({ name }) => name ?? []))];
}

function getLeaseRules(resourceNames: readonly string[]): PolicyRule[] {
  if (resourceNames.length === 0) return [];
  const leases = { apiGroups: ["coordination.k8s.io"], resources: ["leases"] } as const;
  // Restrict access by name, because a server that can update any Lease could stop the cluster's controllers. `create`
  // needs its own rule, since RBAC can't restrict it by name.
  return [
    { ...leases, verbs: ["create"] },
    { ...leases, verbs: ["get", "update"], resourceNames },
  ];
}
