/** Tools for a `ClusterConnection`: caches, leader election, and the part of a cluster that a plugin may use. */
export { abortable } from "../features/cluster/abortable.ts";
export { type Cache, startCache } from "../features/cluster/cache/cache.ts";
export { createTransform } from "../features/cluster/cache/keep.ts";
export { createStore, type Store } from "../features/cluster/cache/store.ts";
export { createScopedCluster } from "../features/cluster/scoped-cluster.ts";
export { type HeldLease, runWithLease } from "../features/reconcile/leader-election.ts";
export { attachDigits, copyWithDigits } from "../json/stored-integers.ts";
export { ACCESS_REVIEWS } from "../plugin/access-review.ts";
export type { AnyCluster, ClusterDeleteOptions, ObjectSelection } from "../plugin/cluster.ts";
export { getSelections } from "../plugin/cluster.ts";
export type {
  CallOptions,
  ObjectList,
  ObjectListOptions,
  WatchEvent,
  WatchOptions,
  WriteOptions,
} from "../plugin/connection.ts";
