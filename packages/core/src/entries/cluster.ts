/** Tools for a `ClusterConnection`: caches, leader election, and the part of a cluster that a plugin may use. */
export { abortable } from "../features/cluster/abortable.ts";
export { type Cache, type CacheOptions, startCache } from "../features/cluster/cache/cache.ts";
export { createTransform } from "../features/cluster/cache/keep.ts";
export type { Reflector, ReflectorOptions } from "../features/cluster/cache/reflector.ts";
export { createStore, type OnObjectChanged, type Store } from "../features/cluster/cache/store.ts";
export type { Clock } from "../features/cluster/clock.ts";
export { type ClusterBackend, createScopedCluster } from "../features/cluster/scoped-cluster.ts";
export { type HeldLease, type HoldLeaseOptions, runWithLease } from "../features/reconcile/leader-election.ts";
export { attachDigits, copyWithDigits } from "../json/stored-integers.ts";
export { ACCESS_REVIEWS } from "../plugin/access-review.ts";
export type {
  AnyCluster,
  ClusterAccess,
  ClusterDeleteOptions,
  DeclaredRead,
  HandlerScope,
  ObjectName,
  ObjectSelection,
  ScopedClusterFactory,
} from "../plugin/cluster.ts";
export { getSelections } from "../plugin/cluster.ts";
export type {
  CallOptions,
  ObjectList,
  ObjectListOptions,
  WatchEvent,
  WatchOptions,
  WriteOptions,
} from "../plugin/connection.ts";
