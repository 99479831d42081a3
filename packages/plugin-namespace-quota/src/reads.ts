import type { Cluster, DeepReadonly, KeptOf, Kinds } from "@gatewright/core";
import { type Config, findRule } from "./config.ts";
import { NAME } from "./limits.ts";

type Managed = DeepReadonly<Kinds["v1/resourcequotas" | "v1/limitranges"]>;

/** Returns whether this plugin wrote an object. Those of a Gatewright installation have the label `instance`, too. */
function isOwn({ metadata: { labels } }: Managed): boolean {
  return (
    labels?.["app.kubernetes.io/managed-by"] === "gatewright" && labels["app.kubernetes.io/instance"] === undefined
  );
}

/** Returns the time at which an object was created, in milliseconds since the epoch. */
function getCreation({ metadata }: Managed | DeepReadonly<Kinds["v1/namespaces"]>): number {
  return Date.parse(metadata.creationTimestamp ?? "");
}

/** Returns what the plugin keeps of Namespaces, and of its own ResourceQuotas and LimitRanges. */
export const reads = (config: Config) => ({
  "v1/namespaces": (namespace: DeepReadonly<Kinds["v1/namespaces"]>) => ({
    name: namespace.metadata.name ?? "",
    createdAt: getCreation(namespace),
    isEnding: namespace.metadata.deletionTimestamp !== undefined,
    rule: findRule(namespace, config),
  }),
  "v1/resourcequotas": {
    names: [NAME],
    keep: (quota: DeepReadonly<Kinds["v1/resourcequotas"]>) => ({
      isOwn: isOwn(quota),
      hasOwner: Boolean(quota.metadata.ownerReferences?.length),
      createdAt: getCreation(quota),
      spec: quota.spec,
      status: quota.status,
    }),
  },
  "v1/limitranges": {
    names: [NAME],
    keep: (range: DeepReadonly<Kinds["v1/limitranges"]>) => ({
      isOwn: isOwn(range),
      hasOwner: Boolean(range.metadata.ownerReferences?.length),
      spec: range.spec,
    }),
  },
});

type Kept = KeptOf<typeof reads>;
export type QuotaCluster = Cluster<Kept>;
export type Namespace = DeepReadonly<Kept["v1/namespaces"]>;
export type ResourceQuota = DeepReadonly<Kept["v1/resourcequotas"]>;
