import { Counter, Gauge, type Registry } from "@prometheus-io/client";
import type { Logger } from "../../../diagnostics/logger.ts";
import { isCustomGroup } from "../../../k8s/builtin-resources.ts";
import { parseResourceKey } from "../../../k8s/resource.ts";
import { type DeclaredRead, getSelections, type ObjectSelection } from "../../../plugin/cluster.ts";
import type { ClusterConnection, Transform } from "../../../plugin/connection.ts";
import { type Clock, systemClock } from "../clock.ts";
import type { OnResize } from "./cache-memory.ts";
import { createTransform } from "./keep.ts";
import { warnIfMisspelled } from "./not-installed.ts";
import { type Reflector, type ReflectorOptions, startReflector } from "./reflector.ts";
import { createStore, type Store, toFrozenObject } from "./store.ts";

/** A local copy of one Kubernetes resource's objects, which a watch keeps up to date. @internal */
export interface Cache extends Pick<Store, "get" | "list" | "size" | "subscribe">, Reflector {
  readonly resource: string;
  readonly selection: ObjectSelection;
  /** Whether the resource may be missing from the cluster. */
  readonly optional: boolean;
  /** Converts an object from the API server to the object that the cache stores. */
  readonly transform: Transform;
}

/** Which objects a cache holds. Each cache has one resource, and its own watch. @internal */
export interface CacheOptions extends Omit<ReflectorOptions, "store" | "clock" | "transform"> {
  /** @default the cache stores whole objects */
  readonly transform?: Transform;
  /** @default the system's clock */
  readonly clock?: Clock;
}

/**
 * Starts to cache the objects of a Kubernetes resource. A watch keeps the cache up to date until `close` is called.
 * @internal
 */
export function startCache({ clock = systemClock, transform = toFrozenObject, ...options }: CacheOptions): Cache {
  const store = createStore(transform, options.onResize);
  const { resource, selection = {}, optional = false } = options;
  const reflector = startReflector({ ...options, transform, clock, store });
  return { ...store, ...reflector, resource, selection, optional, transform };
}

/** The caches of all plugins of a server. */
export interface PluginCaches {
  /** Returns the caches for one of the given `reads`: one for each of its selections, or none with `cache: false`. */
  forRead(read: DeclaredRead): readonly Cache[];
  close(): Promise<void>;
}

export interface PluginCachesOptions {
  readonly connection: Pick<ClusterConnection, "list" | "watch" | "listResources" | "listVersions" | "namespace">;
  readonly reads: readonly DeclaredRead[];
  /** Returns whether this server is the conversion webhook of a resource. @default it converts none */
  readonly isConverted?: (resource: string) => boolean;
  /** Returns the function to which the caches of a read report their size. @default they aren't measured */
  readonly monitorRead?: (read: DeclaredRead) => OnResize;
  readonly log: Logger;
  readonly clock: Clock;
  /** The registry for the metrics `gatewright_cluster_cache_*`. */
  readonly registry: Registry;
}

/**
 * Starts the caches for the `reads` of all plugins, and returns before they are filled. Each plugin has its own caches,
 * so that its functions cannot change what another plugin reads.
 */
export function startPluginCaches({
  connection,
  reads,
  isConverted,
  monitorRead,
  log,
  clock,
  registry,
}: PluginCachesOptions): PluginCaches {
  const startForRead = (read: DeclaredRead): Cache[] => {
    if (read.optional) void warnIfMisspelled(read.resource, connection, log);
    if (read.cache === false) return [];
    const options = {
      connection,
      resource: read.resource,
      optional: read.optional,
      isThirdParty: isCustomGroup(parseResourceKey(read.resource)?.group ?? "") && !isConverted?.(read.resource),
      transform: createTransform(read),
      onResize: monitorRead?.(read),
      log,
      clock,
    };
    return getSelections(read, connection.namespace).map((selection) => startCache({ ...options, selection }));
  };
  const cachesByRead = new Map(reads.map((read) => [read, startForRead(read)]));
  const caches = [...cachesByRead.values()].flat();
  registerCacheMetrics(caches, registry);
  return {
    forRead: (read) => cachesByRead.get(read) ?? [],
    async close() {
      await Promise.all(caches.map((cache) => cache.close()));
    },
  };
}

function registerCacheMetrics(caches: readonly Cache[], registry: Registry): void {
  const byResource = Map.groupBy(caches, ({ resource }) => resource);
  const registerGauge = (name: string, help: string, getValue: (resourceCaches: readonly Cache[]) => number) =>
    new Gauge({
      name: `gatewright_cluster_cache_${name}`,
      help,
      labelNames: ["resource"],
      registers: [registry],
      collect() {
        for (const [resource, resourceCaches] of byResource) this.set({ resource }, getValue(resourceCaches));
      },
    });
  registerGauge("synced", "1 if all objects of a resource were listed", (resourceCaches) =>
    Number(resourceCaches.every((cache) => cache.isSynced())),
  );
  registerGauge("stale", "1 if a cache has been out of date for more than 8 s", (resourceCaches) =>
    Number(resourceCaches.some((cache) => cache.isStale())),
  );
  registerGauge("objects", "Number of objects in the cache of a resource", (resourceCaches) =>
    sum(resourceCaches, (cache) => cache.size()),
  );
  new Counter({
    name: "gatewright_cluster_cache_lists_total",
    help: "Number of successful lists of a resource",
    labelNames: ["resource"],
    registers: [registry],
    collect() {
      // A Counter has no `set`, so reset it and add the totals.
      this.reset();
      for (const [resource, resourceCaches] of byResource) {
        const listCount = sum(resourceCaches, (cache) => cache.getListCount());
        this.inc({ resource }, listCount);
      }
    },
  });
}

function sum(caches: readonly Cache[], getCount: (cache: Cache) => number): number {
  return caches.reduce((total, cache) => total + getCount(cache), 0);
}
