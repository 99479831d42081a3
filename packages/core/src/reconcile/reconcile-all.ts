import { setImmediate } from "node:timers/promises";
import { ignoreNotInstalled } from "../cluster/not-installed.ts";
import type { ClusterBackend } from "../cluster/scoped-cluster.ts";
import type { KubernetesObject } from "../k8s/object.ts";
import { createConcernedKeys, createGetCaches, type ReconcilingPlugin, formatKey, handleObject } from "./controller.ts";

/**
 * Maximum number of times that a plugin can reconcile one object in a test. After that, the test fails, because the
 * plugin probably never stops.
 */
const MAX_RECONCILES = 100;

/**
 * Reconciles all objects in a test of plugins, until no more objects change. Leaves out calls that
 * `requeueAfterSeconds` delays.
 *
 * @throws the first error of a handler, or Error if a plugin reconciles one object more than 100 times
 */
export async function reconcileAll(plugins: readonly ReconcilingPlugin[], backend: ClusterBackend): Promise<void> {
  const caches = plugins.flatMap((plugin) => {
    const { resource, watches = {} } = plugin.reconcile;
    return [resource, ...Object.keys(watches)].flatMap(createGetCaches(plugin, backend));
  });
  const isUpToDate = async (cache: (typeof caches)[number]): Promise<boolean> => {
    const { connection } = backend;
    const list = await connection.list(cache.resource, cache.selection).catch(ignoreNotInstalled(cache, connection));
    const items = list?.items ?? [];
    return (
      cache.isSynced() &&
      items.length === cache.size() &&
      items.every(({ metadata }) => {
        const known: KubernetesObject | undefined = cache.get(metadata?.name ?? "", metadata?.namespace);
        return known?.metadata?.resourceVersion === metadata?.resourceVersion;
      })
    );
  };
  /** Waits until the caches have the same objects as the API server. */
  const catchUp = async (): Promise<void> => {
    for (const cache of new Set(caches)) while (!(await isUpToDate(cache))) await setImmediate();
  };
  const term = { signal: new AbortController().signal, isHeld: () => true };
  await catchUp();
  const queues = plugins.map((plugin) => {
    const keys = createConcernedKeys(plugin, createGetCaches(plugin, backend));
    const queue = new Set<string>(keys.all());
    return {
      plugin,
      queue,
      handles: new Map<string, number>(),
      stop: keys.follow((key) => queue.add(key)),
    };
  });
  const next = () => queues.find(({ queue }) => queue.size > 0);
  try {
    for (let reconciler = next(); reconciler !== undefined; reconciler = next()) {
      const { plugin, queue, handles } = reconciler;
      const [key = ""] = queue;
      queue.delete(key);
      const count = (handles.get(key) ?? 0) + 1;
      handles.set(key, count);
      if (count > MAX_RECONCILES) {
        throw new Error(
          `plugin "${plugin.name}" reconciled ${formatKey(key)} ${MAX_RECONCILES} times, because its own writes kept triggering it: ` +
            "write only if the object differs from the desired state",
        );
      }
      const resourceCaches = createGetCaches(plugin, backend)(plugin.reconcile.resource);
      await handleObject(plugin, key, resourceCaches, term);
      if (next() === undefined) await catchUp();
    }
  } finally {
    for (const { stop } of queues) stop();
  }
}
