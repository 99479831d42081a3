import { type Cluster, ClusterError, type DeepReadonly, definePlugin, type KeptOf, type Kinds } from "@gatewright/core";

const INGRESSES = "networking.k8s.io/v1/ingresses";
/** Holds nothing but reservations, so that the server needs no access to other ConfigMaps. */
const NAMESPACE = "host-reservations";
/** Concurrent requests for one host conflict with each other, and each conflict uses up an attempt. */
const MAX_ATTEMPTS = 50;

function getHosts(ingress: DeepReadonly<Kinds[typeof INGRESSES]> | null): Set<string> {
  const hosts = new Set<string>();
  for (const { host } of ingress?.spec.rules ?? []) {
    // The API server has already rejected an invalid host, so only a forged request can have one.
    if (typeof host === "string" && host !== "" && host.length <= 253) hosts.add(host);
  }
  return hosts;
}

const reads = {
  [INGRESSES]: (ingress: DeepReadonly<Kinds[typeof INGRESSES]>) => ({
    owner: ingress.metadata.namespace,
    // One string needs much less memory than a list, which users could pad with short hosts.
    hosts: [...getHosts(ingress)].join(","),
  }),
  "v1/configmaps": {
    namespaces: [NAMESPACE],
    keep: ({ metadata, data }: DeepReadonly<Kinds["v1/configmaps"]>) => ({
      owner: data?.["owner"],
      resourceVersion: metadata.resourceVersion ?? "",
    }),
  },
};

/** Creates or renews the reservation of a host. Returns false if another namespace holds it. */
async function reserve(
  cluster: Cluster<KeptOf<typeof reads>>,
  host: string,
  { namespace: owner, uid, dryRun }: { namespace: string; uid: string; dryRun?: boolean },
): Promise<boolean> {
  // A name can't contain "*", so a wildcard shares the reservation of its parent domain.
  const metadata = { name: host.replace("*.", ""), namespace: NAMESPACE };
  // The request's uid makes each renewal a change. Otherwise, the ConfigMap would keep its resourceVersion.
  const reservation = { apiVersion: "v1", kind: "ConfigMap", metadata, data: { owner, request: uid } } as const;
  for (let attempt = 1; ; attempt++) {
    const existing = await cluster.get("v1/configmaps", metadata.name, { namespace: NAMESPACE });
    if (existing !== undefined && existing.owner !== owner) return false;
    if (dryRun) return true;
    try {
      if (existing === undefined) {
        await cluster.create("v1/configmaps", reservation);
      } else {
        const { resourceVersion } = existing;
        await cluster.update("v1/configmaps", { ...reservation, metadata: { ...metadata, resourceVersion } });
      }
      return true;
    } catch (error) {
      if (!isConcurrentChange(error) || attempt === MAX_ATTEMPTS) throw error;
    }
  }
}

function isConcurrentChange(error: unknown): boolean {
  return error instanceof ClusterError && ["AlreadyExists", "Conflict", "NotFound"].includes(error.reason);
}

export default definePlugin({
  name: "reserve-hosts",
  config: {
    type: "object",
    additionalProperties: false,
    // Must outlast a request, plus the time that its Ingress can take to reach every replica's cache.
    properties: { holdSeconds: { type: "integer", minimum: 1, default: 180 } },
  },
  reads,
  writes: { "v1/configmaps": ["create", "update", "delete"] },
  // Time each reservation on this replica, because a timestamp from another one would depend on its clock.
  setup: () => new Map<string, { resourceVersion: string; expiresAt: number }>(),
  validate: {
    on: { [INGRESSES]: ["CREATE", "UPDATE"] },
    sideEffects: "NoneOnDryRun",
    async handle(request, { cluster, deny }) {
      const field = "spec.rules";
      // Only new hosts count, so that old duplicates can still be updated.
      const added = getHosts(request.object);
      for (const host of getHosts(request.oldObject)) added.delete(host);
      if (added.size === 0) return;
      for (const { owner, hosts } of await cluster.list(INGRESSES)) {
        if (owner === request.namespace) continue;
        const host = hosts.split(",").find((candidate) => added.has(candidate));
        if (host !== undefined) return deny(`${host} belongs to another namespace`, { field });
      }
      // Sort the hosts, so that two requests for the same ones can't each reserve half of them.
      for (const host of [...added].sort()) {
        if (await reserve(cluster, host, request)) continue;
        return deny(`${host} is reserved by another namespace`, { field });
      }
    },
  },
  reconcile: {
    resource: "v1/configmaps",
    async handle({ name, object }, { cluster, config, state: timers }) {
      // Kubernetes adds kube-root-ca.crt to every namespace. It has no owner.
      if (object?.owner === undefined) {
        timers.delete(name);
        return undefined;
      }
      const { resourceVersion } = object;
      let timer = timers.get(name);
      if (timer?.resourceVersion !== resourceVersion) {
        timer = { resourceVersion, expiresAt: performance.now() + config.holdSeconds * 1_000 };
        timers.set(name, timer);
      }
      const remainingMs = timer.expiresAt - performance.now();
      if (remainingMs > 0) return { requeueAfterSeconds: remainingMs / 1_000 };
      // With the resourceVersion, the deletion fails if a request has just renewed the reservation.
      await cluster.delete("v1/configmaps", name, { namespace: NAMESPACE, resourceVersion }).catch((error: unknown) => {
        if (!isConcurrentChange(error)) throw error;
      });
      return undefined;
    },
  },
});
