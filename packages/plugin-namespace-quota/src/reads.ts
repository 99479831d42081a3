import { createHash } from "node:crypto";
import type { Cluster, ClusterError, DeepReadonly, KeptOf, Kinds, ObjectMeta } from "@gatewright/core";
import { type Config, findRule } from "./config.ts";
import { countsBuiltIn, MANAGED_NAME } from "./limits.ts";

type ManagedObject = DeepReadonly<Kinds["v1/resourcequotas" | "v1/limitranges"]>;

/** Name of the Lease with which the server elects the replica that runs this plugin's reconciler. */
export const LEASE_NAME = "gatewright-namespace-quota";

const ACCESS_DENIED_STATUSES = [401, 403];

/** A quantity can have any number of digits. Longer ones are cached as the largest int64, so that they stay exceeded. */
const MAX_QUANTITY_LENGTH = 64;
const MAX_QUANTITY = "9223372036854775807";

/** Returns whether this plugin wrote an object. The `instance` label marks Gatewright's own manifests instead. */
function isManaged({ metadata: { labels } }: ManagedObject): boolean {
  return (
    labels?.["app.kubernetes.io/managed-by"] === "gatewright" && labels["app.kubernetes.io/instance"] === undefined
  );
}

/** Returns the time at which an object was created, in milliseconds since the epoch, or NaN for a manifest. */
export function getCreationTime(object: { readonly metadata?: DeepReadonly<ObjectMeta> } | null): number {
  const timestamp = object?.metadata?.creationTimestamp;
  // A forged review can have nested lists here, which take quadratic time to convert to text.
  return typeof timestamp === "string" ? Date.parse(timestamp) : Number.NaN;
}

/** Identifies an object's `spec` without keeping it. In a namespace without a rule, users can write a huge one. */
export function hashSpec(object: object): string {
  return createHash("sha256")
    .update(JSON.stringify(getSpec(object) ?? null))
    .digest("base64");
}

/** Returns the quantities of some limits. */
function selectLimits(quantities: Readonly<Record<string, string | number>> | undefined, limits: ReadonlySet<string>) {
  if (quantities === undefined) return undefined;
  const selected: Record<string, string> = {};
  for (const limit of limits) {
    const quantity = quantities[limit]?.toString();
    if (quantity !== undefined) selected[limit] = quantity.length > MAX_QUANTITY_LENGTH ? MAX_QUANTITY : quantity;
  }
  return selected;
}

/** Returns the `keep` for ResourceQuotas, which drops the limits that no rule has. */
function createQuotaKeeper({ rules }: Config) {
  const limits = new Set(rules.flatMap(({ quota }) => Object.keys(quota)));
  return (quota: DeepReadonly<Kinds["v1/resourcequotas"]>) => ({
    isManaged: isManaged(quota),
    hasOwner: Boolean(quota.metadata.ownerReferences?.length),
    createdAt: getCreationTime(quota),
    resourceVersion: quota.metadata.resourceVersion ?? "",
    specHash: hashSpec(quota),
    status: { hard: selectLimits(quota.status?.hard, limits), used: selectLimits(quota.status?.used, limits) },
  });
}

/** Selects the fields of Namespaces, the managed ResourceQuotas and LimitRanges, and the Lease. */
export const reads = (config: Config) => ({
  "v1/namespaces": (namespace: DeepReadonly<Kinds["v1/namespaces"]>) => ({
    name: namespace.metadata.name ?? "",
    createdAt: getCreationTime(namespace),
    isTerminating: namespace.metadata.deletionTimestamp !== undefined,
    rule: findRule(namespace, config),
  }),
  "v1/resourcequotas": { names: [MANAGED_NAME], keep: createQuotaKeeper(config) },
  "v1/limitranges": {
    names: [MANAGED_NAME],
    keep: (range: DeepReadonly<Kinds["v1/limitranges"]>) => ({
      isManaged: isManaged(range),
      hasOwner: Boolean(range.metadata.ownerReferences?.length),
      createdAt: getCreationTime(range),
      specHash: hashSpec(range),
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
  return Object.entries(status.used ?? {}).some(([limit, used]) => used === "0" && countsBuiltIn(limit));
}

export function getSpec(object: object | null): { readonly hard?: object } | undefined {
  return object !== null && "spec" in object ? (object.spec as object) : undefined;
}
