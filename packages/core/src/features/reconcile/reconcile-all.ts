import { setImmediate } from "node:timers/promises";
import type { ClusterConnection } from "../../plugin/connection.ts";
import { ignoreNotInstalled } from "../cluster/cache/not-installed.ts";
import type { ClusterBackend } from "../cluster/scoped-cluster.ts";
import { createKeySource, formatKey } from "./keys.ts";
import { reconcileObject } from "./reconcile-object.ts";
import { getAllCaches, getCaches, type ReconcilingPlugin, type WatchedCache } from "./watched-caches.ts";

/** A plugin that reconciles one object more often than this is assumed to loop forever. */
const MAX_RECONCILES = 100;

/**
 * Reconciles all objects until none of them changes any more, for plugin tests. Ignores `requeueAfterSeconds`.
 *
 * @throws the first error of a handler, or Error if a plugin reconciles one object more than 100 times
 */
export async function reconcileAll(plugins: readonly ReconcilingPlugin[], backend: ClusterBackend): Promise<void> {
  const caches = new Set(plugins.flatMap((plugin) => getAllCaches(plugin, backend)));
  // Without a leader election, the term never ends.
  const term = { signal: new AbortController().signal, isHeld: () => true };
  await waitForCaches(caches, backend.connection);
  const reconcilers = plugins.map((plugin) => {
    const keys = createKeySource(plugin, backend);
    const queue = new Set<string>(keys.list());
    return {
      plugin,
      queue,
      callCounts: new Map<string, number>(),
      unsubscribe: keys.subscribe((key) => queue.add(key)),
    };
  });
  const findPending = () => reconcilers.find(({ queue }) => queue.size > 0);
  try {
    for (let reconciler = findPending(); reconciler !== undefined; reconciler = findPending()) {
      const { plugin, queue, callCounts } = reconciler;
      const [key = ""] = queue;
      queue.delete(key);
      const count = (callCounts.get(key) ?? 0) + 1;
      callCounts.set(key, count);
      if (count > MAX_RECONCILES) {
        throw new Error(
          `plugin "${plugin.name}" reconciled ${formatKey(key)} ${MAX_RECONCILES} times, ` +
            "because its own writes kept triggering it: write only if the object differs from the desired state",
        );
      }
      const resourceCaches = getCaches(plugin, backend, plugin.reconcile.resource);
      await reconcileObject(plugin, key, resourceCaches, term);
      // Before finishing, let the handlers' writes reach the caches, where they can queue more keys.
      if (findPending() === undefined) await waitForCaches(caches, backend.connection);
    }
  } finally {
    for (const { unsubscribe } of reconcilers) unsubscribe();
  }
}

/** Waits until the caches have the same objects as the API server. */
async function waitForCaches(caches: Iterable<WatchedCache>, connection: ClusterConnection): Promise<void> {
  for (const cache of caches) {
    while (!(await isUpToDate(cache, connection))) await setImmediate();
  }
}

async function isUpToDate(cache: WatchedCache, connection: ClusterConnection): Promise<boolean> {
  const list = await connection.list(cache.resource, cache.selection).catch(ignoreNotInstalled(cache, connection));
  const items = list?.items ?? [];
  if (!cache.isSynced() || items.length !== cache.size()) return false;
  return items.every(({ metadata }) => {
    const cached = cache.get(metadata?.name ?? "", metadata?.namespace);
    return cached?.metadata?.resourceVersion === metadata?.resourceVersion;
  });
}
