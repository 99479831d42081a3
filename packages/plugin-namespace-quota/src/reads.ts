import type { Cluster, DeepReadonly, KeptOf, Kinds } from "@gatewright/core";
import { type Config, findRule } from "./config.ts";
import { countsBuiltIn, MANAGED_NAME } from "./limits.ts";

type ManagedObject = DeepReadonly<Kinds["v1/resourcequotas" | "v1/limitranges"]>;

/** Milliseconds after which writes in a namespace no longer wait for its first count. */
const MAX_WAIT_MS = 600_000;

/** Returns whether this plugin wrote an object. The `instance` label marks Gatewright's own manifests instead. */
function isManaged({ metadata: { labels } }: ManagedObject): boolean {
  return (
    labels?.["app.kubernetes.io/managed-by"] === "gatewright" && labels["app.kubernetes.io/instance"] === undefined
  );
}

/** Returns the time at which an object was created, in milliseconds since the epoch. */
function getCreationTime({ metadata }: ManagedObject | DeepReadonly<Kinds["v1/namespaces"]>): number {
  return Date.parse(metadata.creationTimestamp ?? "");
}

/** Selects the cached fields of Namespaces, and of the managed ResourceQuotas and LimitRanges. */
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
      spec: range.spec,
    }),
  },
});

export type Kept = KeptOf<typeof reads>;
export type QuotaCluster = Cluster<Kept>;
export type Namespace = DeepReadonly<Kept["v1/namespaces"]>;
export type ResourceQuota = DeepReadonly<Kept["v1/resourcequotas"]>;

/** Returns whether a namespace is so new that its writes wait for the first count. */
export function isNewNamespace({ createdAt }: Namespace, startedAt: number): boolean {
  // A manifest in `gatewright review` has no `creationTimestamp`, so `createdAt` is NaN, and this is false.
  return createdAt >= Math.max(startedAt, Date.now() - MAX_WAIT_MS);
}

/** Returns whether a quota's usage is 0 for a resource with a built-in object, so the count has missed that object. */
export function hasUncountedBuiltIn({ status }: ResourceQuota): boolean {
  return Object.entries(status?.used ?? {}).some(([limit, used]) => used === "0" && countsBuiltIn(limit));
}

export function getSpec(object: object | null): { readonly hard?: object } | undefined {
  return object !== null && "spec" in object ? (object.spec as object) : undefined;
}
