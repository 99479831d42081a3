import type { ObjectOf, Unchecked } from "../cluster/cluster.ts";
import type { DeepReadonly } from "../k8s/object.ts";

/** Function that returns what a plugin keeps of an object, as JSON data. With undefined, the plugin ignores the object. */
type Keep<Key, Kept> = (object: DeepReadonly<ObjectOf<Key & string>>) => Kept;

/** Objects of one resource that a plugin reads. No other objects are in the cache. */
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
   * Selects the server's namespace, `cluster.namespace`, instead of `namespaces`. The plugin can then write the resource
   * only there, and the server needs no rights on it in other namespaces.
   * @default false
   */
  readonly ownNamespace?: boolean;
  /** The names of the objects. The plugin can then change and delete only these objects, too. @default all names */
  readonly names?: readonly string[];
  /** As in `kubectl --selector`: `app=etcd`. Doesn't limit writes or RBAC permissions. @default all labels */
  readonly labelSelector?: string;
  /**
   * Whether the cluster can lack the resource, such as a custom resource without its CRD. The plugin is then ready, and
   * sees no objects. The server checks every 5 s whether the resource was installed. If the API server cannot serve the
   * resource, reads throw, and the server stays ready.
   * @default false
   */
  readonly optional?: boolean;
  /**
   * With false, each `get` asks the API server, and the server needs only the RBAC verb `get`. The plugin cannot `list`
   * or reconcile the resource. Without `keep`, `get` returns the whole object.
   * @default true
   */
  readonly cache?: boolean;
}

/** Resources that a plugin reads from the cluster. `Kept` has the result of each function, by resource. */
export type Reads<Kept> = {
  readonly [Key in keyof Kept]: Keep<Key, Kept[Key]> | ReadSelection<Key, Kept[Key]>;
};

/**
 * Type of what a plugin keeps of each resource, for functions of your own that take `cluster` or `context`.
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

/** Is `unknown`, but lets the compiler infer `Written`, the type of a value as it was written. */
export type Infer<Written> = [Written] extends [never] ? Written : unknown;

type WithoutKeep = { readonly [key: string]: unknown; readonly keep?: undefined };

/** Adds the whole objects of resources without `keep`. `Kept` has `unknown` for these, as for a `keep` that returns it. */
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
