import type { Cluster, ClusterError, DeepReadonly, KeptOf, Kinds, ObjectMeta } from "@gatewright/core";
import { type Config, findRule } from "./config.ts";
import { countsBuiltIn, MANAGED_NAME } from "./limits.ts";

type ManagedObject = DeepReadonly<Kinds["v1/resourcequotas" | "v1/limitranges"]>;

/** Name of the Lease with which the server elects the replica that runs this plugin's reconciler. */
export const LEASE_NAME = "gatewright-namespace-quota";

const ACCESS_DENIED_STATUSES = [401, 403];

/** Returns whether this plugin wrote an object. The `instance` label marks Gatewright's own manifests instead. */
function isManaged({ metadata: { labels } }: ManagedObject): boolean {
  return (
    labels?.["app.kubernetes.io/managed-by"] === "gatewright" && labels["app.kubernetes.io/instance"] === undefined
  );
}

/** Returns the time at which an object was created, in milliseconds since the epoch, or NaN for a manifest. */
export function getCreationTime(object: { readonly metadata?: DeepReadonly<ObjectMeta> } | null): number {
  return Date.parse(object?.metadata?.creationTimestamp ?? "");
}

/** Selects the fields of Namespaces, the managed ResourceQuotas and LimitRanges, and the Lease. */
export const reads = (config: Config) => ({
  "v1/namespaces": (namespace: DeepReadonly<Kinds["v1/namespaces"]>) => ({
    name: namespace.metadata.name ?? "",
    createdAt: getCreationTime(namespace),
    isTerminating: namespace.metadata.deletionTimestamp !== undefined,
    rule: findRule(namespace, config),
  }),
  "v1/resourcequotas": {
    names: [MANAGED_NAME],
    keep: (quota: DeepReadonly<Kinds["v1/resourcequotas"]>) => ({
      isManaged: isManaged(quota),
      hasOwner: Boolean(quota.metadata.ownerReferences?.length),
      createdAt: getCreationTime(quota),
      resourceVersion: quota.metadata.resourceVersion ?? "",
      spec: quota.spec,
      status: quota.status,
    }),
  },
  "v1/limitranges": {
    names: [MANAGED_NAME],
    keep: (range: DeepReadonly<Kinds["v1/limitranges"]>) => ({
      isManaged: isManaged(range),
      hasOwner: Boolean(range.metadata.ownerReferences?.length),
      createdAt: getCreationTime(range),
      spec: range.spec,
    }),
  },
  "coordination.k8s.io/v1/leases": {
    ownNamespace: true,
    names: [LEASE_NAME],
    // Leader election grants `get`, but not the verbs that a cache needs.
    cache: false as const,
    keep: (lease: DeepReadonly<Kinds["coordination.k8s.io/v1/leases"]>) => ({ createdAt: getCreationTime(lease) }),
  },
});

export type Kept = KeptOf<typeof reads>;
export type QuotaCluster = Cluster<Kept>;
export type Namespace = DeepReadonly<Kept["v1/namespaces"]>;
export type ResourceQuota = DeepReadonly<Kept["v1/resourcequotas"]>;

/**
 * Keeps writes from waiting for a quota after the plugin is removed, and the server has lost its permissions. Protected
 * changes must still be checked, because a starting API server denies access too.
 */
export function ignoreAccessDenied(error: unknown): undefined {
  if (!ACCESS_DENIED_STATUSES.includes((error as ClusterError).status)) throw error;
}

/** Returns whether a quota's usage is 0 for a resource with a built-in object, so the count has missed that object. */
export function hasUncountedBuiltIn({ status }: ResourceQuota): boolean {
  return Object.entries(status?.used ?? {}).some(([limit, used]) => used === "0" && countsBuiltIn(limit));
}

export function getSpec(object: object | null): { readonly hard?: object } | undefined {
  return object !== null && "spec" in object ? (object.spec as object) : undefined;
}
