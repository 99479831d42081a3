/** Tools for a `ClusterConnection`: caches, leader election, and the part of a cluster that a plugin may use. */
export { abortable } from "../cluster/abortable.ts";
export { ACCESS_REVIEWS } from "../cluster/access-review.ts";
export { type Cache, type CacheOptions, startCache } from "../cluster/cache.ts";
export type { Clock } from "../cluster/clock.ts";
export type {
  AnyCluster,
  ClusterAccess,
  ClusterDeleteOptions,
  DeclaredRead,
  HandlerScope,
  ObjectName,
  ObjectSelection,
  ScopedClusterFactory,
} from "../cluster/cluster.ts";
export { getSelections } from "../cluster/cluster.ts";
export type {
  CallOptions,
  ObjectList,
  ObjectListOptions,
  WatchEvent,
  WatchOptions,
  WriteOptions,
} from "../cluster/connection.ts";
export { createTransform } from "../cluster/keep.ts";
export type { Reflector, ReflectorOptions } from "../cluster/reflector.ts";
export { type ClusterBackend, createScopedCluster } from "../cluster/scoped-cluster.ts";
export { createStore, type OnObjectChanged, type Store } from "../cluster/store.ts";
export { attachDigits, copyWithDigits } from "../json/stored-integers.ts";
export { type HeldLease, type HoldLeaseOptions, runWithLease } from "../reconcile/leader-election.ts";
