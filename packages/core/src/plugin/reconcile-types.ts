import type { Cluster, ResourceKey } from "../cluster/cluster.ts";
import type { Logger } from "../logger.ts";
import type { DeepReadonly } from "../k8s/object.ts";

/** Name and namespace of a Kubernetes object that a plugin must reconcile. */
export interface ObjectKey {
  /** The object's name. If the name is undefined, the key is ignored. */
  readonly name: string | undefined;
  /** The object's namespace. Left out, undefined or empty for a cluster-scoped resource. */
  readonly namespace?: string | undefined;
}

/**
 * First argument of a plugin's `reconcile.handle`, and argument of the functions in `watches`. It names an object, and
 * does not say how the object has changed.
 */
export interface ReconcileRequest<Kept = unknown> {
  readonly name: string;
  /** The object's namespace; undefined for a cluster-scoped resource. */
  readonly namespace: string | undefined;
  /** What the plugin keeps of the object, by `reads`; undefined if the object no longer exists, or is now ignored. */
  readonly object: DeepReadonly<Kept> | undefined;
}

/** Second argument of a plugin's `reconcile.handle`: the plugin's configuration, state and logger, and the cluster. */
export interface ReconcileContext<Config = unknown, State = unknown, Kept = Record<never, never>> {
  /** The validated configuration, deeply frozen. */
  readonly config: Config;
  /** The value that `setup` returned. */
  readonly state: State;
  /**
   * The cluster, limited to the plugin's `reads` and `writes`. Calls throw `GW_RECONCILE_ENDED` once another server may
   * hold the Lease. Each call ends after 5 s at the latest.
   */
  readonly cluster: Cluster<Kept>;
  /** The plugin's logger. Each line has the object's name and namespace. */
  readonly log: Logger;
  /**
   * Aborts when the server loses the Lease or is closed. The next leader reconciles this object again. There is no
   * other time limit, but calls that run for a minute are logged.
   */
  readonly signal: AbortSignal;
}

/** Return value of a plugin's `reconcile.handle`. It can request another call for the same object after a delay. */
export interface ReconcileResult {
  /**
   * The delay until the next call for this object, in seconds. A change of the object leads to an earlier call.
   * Fractions are allowed.
   * @default no further call until something changes
   */
  requeueAfterSeconds?: number | undefined;
}

/**
 * Returns the names of the objects that a plugin must reconcile after a change of another object. The function is
 * called with the old and the new state of the changed object, and must have no side effects.
 */
type MapFunc<Kept = unknown> = (
  changed: ReconcileRequest<Kept> & { readonly object: DeepReadonly<Kept> },
) => ObjectKey | readonly ObjectKey[] | undefined;

/**
 * The `reconcile` part of a plugin, which works like a Kubernetes controller. `handle` is called for each object of a
 * resource, at the start and after changes. Several changes can lead to one call.
 *
 * Only one server calls `handle`: the holder of the Lease `gatewright-<plugin>`.
 */
export interface ReconcileHook<Key extends ResourceKey, Config, State, Kept> {
  /** The resource whose objects are reconciled. It must be in `reads`. */
  resource: Key;
  /**
   * Other resources whose changes lead to calls of `handle`. Each function returns the objects of `resource` that must
   * be reconciled after a change of its argument. These resources must be in `reads`.
   *
   * @default none
   * @example
   * watches: { "v1/resourcequotas": ({ namespace }) => ({ name: namespace }) }
   */
  watches?: { readonly [Other in keyof Kept]?: MapFunc<Exclude<Kept[Other], undefined>> };
  /**
   * How many objects are reconciled at a time. There are never two calls for one object.
   * @default 1
   */
  maxConcurrentReconciles?: number;
  /**
   * Whether `handle` also writes with `enforcement: warn` or `audit`. It must then check the `enforcement` that `setup`
   * gets, and write only its own records.
   * @default false: the writes of a plugin that is not enforced are only logged
   */
  alwaysApply?: boolean;
  /**
   * Reconciles one object. `handle` runs again and again, so it should write only what differs. After an exception, the
   * call is retried after 5 ms, then 10 ms, and so on up to a minute.
   */
  handle(
    request: ReconcileRequest<Kept[Key & keyof Kept]>,
    context: ReconcileContext<Config, State, Kept>,
  ): void | ReconcileResult | Promise<void | ReconcileResult>;
}

/** The `reconcile` part of any plugin. */
export interface AnyReconcileHook {
  resource: string;
  watches?: Readonly<Record<string, MapFunc>>;
  maxConcurrentReconciles?: number;
  alwaysApply?: boolean;
  handle(
    request: ReconcileRequest,
    context: ReconcileContext<unknown, unknown, Record<string, unknown>>,
  ): void | ReconcileResult | Promise<void | ReconcileResult>;
}
