import { setTimeout } from "node:timers/promises";
import { type ClusterError, definePlugin, parseQuantity, type ReconcileResult } from "@gatewright/core";
import { checkConfig, CONFIG, getRequiredLimits } from "./config.ts";
import { countsBuiltIn, NAME } from "./limits.ts";
import { type QuotaCluster, reads } from "./reads.ts";
import { getProtectedChange, getReviewed, getSpec, mustWaitForCount, missesBuiltIn, SETTLE_MS } from "./review.ts";

const LABELS = { "app.kubernetes.io/managed-by": "gatewright" };

/** Age of a namespace, in milliseconds, up to which a wrong count is corrected by a new quota. */
const REPAIR_MS = 60_000;

/**
 * Creates a ResourceQuota and a LimitRange in each namespace, and protects both from the namespace's users. In a new
 * namespace, the quota applies from the first object on.
 *
 * @example
 * namespaceQuota({ rules: [{ quota: { configmaps: 1, pods: 10 } }] })
 */
export default definePlugin({
  name: "namespace-quota",
  config: CONFIG,
  checkConfig,
  reads,
  writes: {
    "v1/resourcequotas": ["create", "update", "delete"],
    "v1/resourcequotas/status": ["create", "patch"],
    "v1/limitranges": ["create", "update", "delete"],
  },
  setup({ config, log }) {
    const limits = getRequiredLimits(config);
    if (limits.length > 0) {
      log.warn({ limits }, "Pods without these limits will be rejected: set defaults in limitRange");
    }
    return {
      /** In milliseconds. The creation times of objects are whole seconds, too. */
      startedAt: Math.floor(Date.now() / 1_000) * 1_000,
      /** The JSON of each spec as the API server stores it, for example with `1k` instead of `1000`. */
      storedSpecs: new Map<string, string>(),
    };
  },
  validate: {
    on: getReviewed,
    async handle(request, { config, state, cluster, deny }) {
      let change: string | undefined;
      let mustWait = false;
      try {
        const namespace = await cluster.get("v1/namespaces", request.namespace ?? "");
        change = getProtectedChange(request, namespace, config);
        mustWait = await mustWaitForCount(request, namespace, state.startedAt, cluster);
      } catch (error) {
        // The server loses its permissions when the plugin is removed. Nobody creates quotas from then on.
        if (![401, 403].includes((error as ClusterError).status)) throw error;
      }
      if (change === undefined && !mustWait) return;

      const server = await cluster.username();
      // A quota must not stop the server's own Pods.
      if (server.startsWith(`system:serviceaccount:${request.namespace}:`)) return;
      if (change === undefined) {
        deny(`the quota of namespace "${request.namespace}" is not active yet. Try again`, {
          reason: "TooManyRequests",
          retryAfterSeconds: 2,
        });
        return;
      }
      const { username = "", groups = [] } = request.userInfo;
      // A user can have a name that looks like a group.
      const isNamed = !username.startsWith("group:") && config.administrators.includes(username);
      const isAdministrator = isNamed || groups.some((group) => config.administrators.includes(`group:${group}`));
      if (!isAdministrator && username !== server) deny(`only administrators can ${change}`);
    },
  },
  reconcile: {
    resource: "v1/namespaces",
    maxConcurrentReconciles: 4,
    watches: {
      "v1/resourcequotas": ({ namespace }) => ({ name: namespace }),
      "v1/limitranges": ({ namespace }) => ({ name: namespace }),
    },
    async handle({ name: namespace, object }, { cluster, state, signal }) {
      if (object === undefined || object.isEnding) return undefined;
      // Kubernetes creates objects such as kube-root-ca.crt a moment after the namespace, and must count them.
      const age = Date.now() - object.createdAt;
      if (age < SETTLE_MS) return { requeueAfterSeconds: (SETTLE_MS - age) / 1_000 };

      const isServerNamespace = (await cluster.username()).startsWith(`system:serviceaccount:${namespace}:`);
      const { quota = {}, limitRange } = (isServerNamespace ? undefined : object.rule) ?? {};
      const limits = Object.entries(quota).map(([limit, value]) => {
        return [limit, String(countsBuiltIn(limit) ? (parseQuantity(value) ?? 0) + 1 : value)];
      });
      const hard = limits.length > 0 ? Object.fromEntries(limits) : undefined;
      const desired = [
        ["v1/resourcequotas", "ResourceQuota", hard && { hard }],
        ["v1/limitranges", "LimitRange", limitRange],
      ] as const;
      for (const [resource, kind, spec] of desired) {
        const [found] = await cluster.list(resource, { namespace });
        if (spec === undefined) {
          // Without a rule, only objects of this plugin are deleted.
          if (found?.isOwn) await cluster.delete(resource, NAME, { namespace });
          continue;
        }
        const key = JSON.stringify(spec);
        // The update removes owner references, for which the garbage collector would keep trying to delete the object.
        if (found && !found.hasOwner && JSON.stringify(found.spec) === state.storedSpecs.get(key)) continue;
        const metadata = { name: NAME, namespace, labels: LABELS };
        const written = { apiVersion: "v1", kind, metadata, spec };
        if (found) {
          const stored = await cluster.update<string>(resource, written);
          state.storedSpecs.set(key, JSON.stringify(getSpec(stored)));
          continue;
        }
        if (object.createdAt < state.startedAt) await slowDown(cluster, signal);
        await cluster.create<string>(resource, written).catch((error: ClusterError) => {
          // The object is newer than the cache. It starts the next reconcile.
          if (error.status !== 409) throw error;
        });
      }
      return hard && repairCount(namespace, age, cluster);
    },
  },
});

/** Delays the quota of an existing namespace while many others wait for their first count. */
async function slowDown(cluster: QuotaCluster, signal: AbortSignal): Promise<void> {
  const all = await cluster.list("v1/resourcequotas");
  // kube-controller-manager counts about 20 quotas a second, in the order of creation. New namespaces should not wait for it.
  if (all.filter(({ isOwn, status }) => isOwn && status?.hard === undefined).length > 10) {
    await setTimeout(500, undefined, { signal });
  }
}

/** Corrects two Kubernetes bugs, which would otherwise last for up to five minutes. */
async function repairCount(
  namespace: string,
  age: number,
  cluster: QuotaCluster,
): Promise<ReconcileResult | undefined> {
  const [quota] = await cluster.list("v1/resourcequotas", { namespace });
  const { hard = {}, used = {} } = quota?.status ?? {};
  // The API server rejects objects of custom resources that were installed after the quota.
  const unknown = Object.keys(hard).filter((limit) => !Object.hasOwn(used, limit));
  if (unknown.length > 0) {
    await cluster.apply("v1/resourcequotas/status", {
      apiVersion: "v1",
      kind: "ResourceQuota",
      metadata: { name: NAME, namespace },
      status: { used: Object.fromEntries(unknown.map((limit) => [limit, "0"])) },
    });
  }
  // The controller misses an object that is created during the count. For a new quota, it counts all objects.
  if (quota === undefined || !missesBuiltIn(quota) || age > REPAIR_MS) return undefined;
  if (quota.createdAt > Date.now() - SETTLE_MS) return { requeueAfterSeconds: 1 };
  await cluster.delete("v1/resourcequotas", NAME, { namespace });
  return undefined;
}
