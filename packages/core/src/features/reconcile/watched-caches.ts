import type { DeclaredRead } from "../../plugin/cluster.ts";
import type { RunningPlugin } from "../../webhook/running-plugin.ts";
import type { Cache } from "../cluster/cache/cache.ts";
import type { ClusterBackend } from "../cluster/scoped-cluster.ts";

export type ReconcilingPlugin = RunningPlugin & {
  readonly reconcile: NonNullable<RunningPlugin["reconcile"]>;
};

export type WatchedCache = Omit<Cache, "close">;

/** Returns the caches of one resource that a plugin reconciles or watches. */
export function getCaches(
  plugin: ReconcilingPlugin,
  backend: ClusterBackend,
  resource: string | undefined,
): readonly WatchedCache[] {
  if (resource === undefined) return [];
  // The cast is safe, because `resolveAccess` rejects a plugin that doesn't declare these resources in `reads`.
  return backend.getCaches(plugin.access.reads.get(resource) as DeclaredRead);
}

/** Returns the caches of all resources that a plugin reconciles or watches. */
export function getAllCaches(plugin: ReconcilingPlugin, backend: ClusterBackend): WatchedCache[] {
  const { resource, watches = {} } = plugin.reconcile;
  return [resource, ...Object.keys(watches)].flatMap((watched) => getCaches(plugin, backend, watched));
}
