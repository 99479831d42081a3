import type { KubernetesObject } from "../../k8s/object.ts";
import type { AnyReconcileHook, ObjectKey } from "../../plugin/reconcile-types.ts";
import { toLoggableError } from "../../webhook/running-plugin.ts";
import { getKept, isIgnored } from "../cluster/cache/keep.ts";
import type { ClusterBackend } from "../cluster/scoped-cluster.ts";
import { getCaches, type ReconcilingPlugin, type WatchedCache } from "./watched-caches.ts";

/** Provides the work queue keys (`namespace/name`) of the objects that a plugin must reconcile. */
export interface KeySource {
  /** Returns the keys for all existing objects. */
  list(): string[];
  /**
   * Calls `enqueue` after each change, with the key of each object to reconcile.
   *
   * @returns a function that unsubscribes
   */
  subscribe(enqueue: (key: string) => void): () => void;
}

/** Returns the keys to reconcile when a cached object changes. */
type KeyMapper = (object: KubernetesObject) => string[];
type WatchFunction = NonNullable<AnyReconcileHook["watches"]>[string];

/** Derives keys from the caches of the reconciled resource and of the resources in `reconcile.watches`. */
export function createKeySource(plugin: ReconcilingPlugin, backend: ClusterBackend): KeySource {
  // A periodic task is one object that always exists, and is named after its plugin.
  if (plugin.reconcile.resource === undefined) return { list: () => [`/${plugin.name}`], subscribe: () => () => {} };
  const toSources = (resource: string, getKeys: KeyMapper) =>
    getCaches(plugin, backend, resource).map((cache) => ({ cache, getKeys }));
  const sources = toSources(plugin.reconcile.resource, getOwnKeys);
  const ownCaches = sources.map(({ cache }) => cache);
  for (const [resource, watchFunction] of Object.entries(plugin.reconcile.watches ?? {})) {
    const getKeys = createWatchMapper(plugin, resource, watchFunction);
    sources.push(...toSources(resource, (object) => getKeys(object).map((key) => toOwnKey(key, ownCaches))));
  }
  return {
    list: () => [...new Set(sources.flatMap(({ cache, getKeys }) => cache.list().flatMap(getKeys)))],
    subscribe(enqueue) {
      const unsubscribers = sources.map(({ cache, getKeys }) =>
        cache.subscribe((before, after) => {
          // Map the old state too, because it may refer to different objects than the new one.
          const objects = [before, after].filter((object) => object !== undefined);
          for (const key of new Set(objects.flatMap(getKeys))) enqueue(key);
        }),
      );
      return () => {
        for (const unsubscribe of unsubscribers) unsubscribe();
      };
    },
  };
}

/** Drops the namespace from the key of a cached cluster-scoped object. Any other key may be made up, and stays. */
export function toOwnKey(key: string, caches: readonly WatchedCache[]): string {
  const { name } = parseKey(key);
  return caches.some((cache) => cache.get(name) !== undefined) ? `/${name}` : key;
}

function getOwnKeys(object: KubernetesObject): string[] {
  return isIgnored(object) ? [] : toQueueKeys(object.metadata as ObjectKey);
}

/**
 * Wraps a function in `reconcile.watches`. Errors are logged, because throwing would make the reflector relist. After
 * the first one, they are logged at debug level.
 */
function createWatchMapper(plugin: ReconcilingPlugin, resource: string, watchFunction: WatchFunction): KeyMapper {
  const { log, run } = plugin;
  let hasFailed = false;
  return (object) => {
    try {
      const kept = getKept(object) as object | undefined;
      if (kept === undefined) return [];
      const { name = "", namespace } = object.metadata ?? {};
      return toQueueKeys(run(() => watchFunction({ name, namespace: namespace || undefined, object: kept })));
    } catch (err) {
      const level = hasFailed ? "debug" : "error";
      hasFailed = true;
      log[level](
        { err: toLoggableError(plugin, err), resource },
        "reconcile.watches threw an error; objects that depend on this one are not reconciled",
      );
      return [];
    }
  };
}

/** Skips entries without a name. The slash is a safe separator, because names and namespaces never contain one. */
function toQueueKeys(keys: ObjectKey | readonly ObjectKey[] | undefined): string[] {
  return [keys].flat().flatMap((key) => (key?.name ? [`${key.namespace ?? ""}/${key.name}`] : []));
}

/** Splits a queue key: `shop/cart`, or `/node-1` for a cluster-scoped object. */
export function parseKey(key: string): { name: string; namespace: string | undefined } {
  const slash = key.indexOf("/");
  return { name: key.slice(slash + 1), namespace: key.slice(0, slash) || undefined };
}

/** Formats the name of an object for logs and errors: `shop/cart`, or only the name of a cluster-scoped object. */
export function formatKey(key: string): string {
  return key.startsWith("/") ? key.slice(1) : key;
}
