import type { DeepReadonly } from "../k8s/object.ts";
import type { ObjectOf, Unchecked } from "./cluster.ts";

/** Picks the JSON data to keep from an object. Return undefined to ignore the object. */
type Keep<Key, Kept> = (object: DeepReadonly<ObjectOf<Key & string>>) => Kept;

/** Selects which objects of a resource a plugin reads. Only those objects are cached. */
export interface ReadSelection<Key, Kept> {
  /** Required for a cache. @default with `cache: false`, the whole object */
  readonly keep?: Keep<Key, Kept>;
  /**
   * Limits reads and writes of the resource to these namespaces. The server gets a Role in each, so they must exist
   * before you install it.
   * @default all namespaces
   */
  readonly namespaces?: readonly string[];
  /**
   * Uses the server's namespace, `cluster.namespace`, instead of `namespaces`. Writes are limited to that namespace
   * too, so the server needs no RBAC permissions for the resource elsewhere.
   * @default false
   */
  readonly ownNamespace?: boolean;
  /** Limits reads, updates and deletes to objects with these names. @default all names */
  readonly names?: readonly string[];
  /** As in `kubectl --selector`: `app=etcd`. Doesn't limit writes or RBAC permissions. @default all labels */
  readonly labelSelector?: string;
  /**
   * Allows the resource to be missing, for example when its CRD isn't installed. The plugin then becomes ready and sees
   * no objects, and the server checks for the resource every 5 seconds. If the API server fails to serve the resource,
   * reads throw but the server stays ready.
   * @default false
   */
  readonly optional?: boolean;
  /**
   * If false, every `get` goes to the API server, and only the `get` RBAC verb is needed. The plugin can't `list` or
   * reconcile the resource. Without `keep`, `get` returns the whole object.
   * @default true
   */
  readonly cache?: boolean;
}

/** Resources that a plugin reads from the cluster. `Kept` has the result of each function, by resource. */
export type Reads<Kept> = {
  readonly [Key in keyof Kept]: Keep<Key, Kept[Key]> | ReadSelection<Key, Kept[Key]>;
};

/**
 * Maps each resource in `reads` to the type that is kept. Use it to type helpers that take `cluster` or `context`.
 *
 * @example
 * const reads = { "v1/pods": ({ spec }: DeepReadonly<Kinds["v1/pods"]>) => spec.nodeName };
 * function countPods(cluster: Cluster<KeptOf<typeof reads>>)
 */
export type KeptOf<Declared> = Declared extends (config: never) => infer Returned
  ? KeptOf<Returned>
  : {
      [Key in keyof Declared]: Declared[Key] extends
        | ((object: never) => infer Kept)
        | { keep: (object: never) => infer Kept }
        ? Kept
        : ObjectOf<Key & string>;
    };

/** Evaluates to `unknown`, but lets the compiler infer `Written`, the type of a value as it was written. */
export type Infer<Written> = [Written] extends [never] ? Written : unknown;

type WithoutKeep = { readonly [key: string]: unknown; readonly keep?: undefined };

/**
 * `Kept`, with the full object type for each resource that has no `keep`. This needs `Declared`, because `Kept` alone
 * can't distinguish a missing `keep` from one that returns `unknown`. A list is an invalid `reads`, so its reads are
 * unchecked and cause no further errors in the handlers.
 */
export type Readable<Kept, Declared> = NoInfer<
  Declared extends readonly unknown[]
    ? Record<string, Unchecked>
    : {
        [Key in keyof Kept]: Declared[Key & keyof Declared] extends WithoutKeep
          ? Key extends keyof Declared
            ? ObjectOf<Key & string>
            : Kept[Key]
          : Kept[Key];
      }
>;
