import type { Kinds, Scopes } from "@gatewright/kubernetes-types";
import type { IntegerDigits } from "../json/exact-integers.ts";
import type { DeepReadonly, KubernetesObject } from "../k8s/object.ts";
import { stripSubresource } from "../k8s/resource.ts";
import type { SideEffects } from "../k8s/rule.ts";
import type { Watchdog } from "./watchdog-types.ts";

/**
 * Identifies a built-in or custom resource by API group, version and plural name, such as `"v1/namespaces"` or
 * `"apps/v1/deployments"`. A subresource goes at the end: `"v1/namespaces/status"`.
 */
export type ResourceKey = keyof Kinds | (string & Record<never, never>);

/**
 * The TypeScript type of a resource's objects, such as `Pod` for `"v1/pods"`. For a custom resource, the type is
 * `KubernetesObject` by default.
 */
export type ObjectOf<Key extends ResourceKey> = Key extends keyof Kinds ? Kinds[Key] : KubernetesObject;

/**
 * The type of an object that a plugin sends to the API server. TypeScript requires only `apiVersion` and `kind`, but
 * the object also needs a name in `metadata`.
 */
export type ObjectToWrite<Key extends ResourceKey> = DeepPartial<ObjectOf<Key>> & {
  readonly apiVersion: unknown;
  readonly kind: unknown;
};

type DeepPartial<T> = T extends Primitive
  ? T
  : T extends readonly (infer Item)[]
    ? readonly DeepPartial<Item>[]
    : {
        // Accept undefined, so that optional fields can be copied from another object. Serialization drops them.
        readonly [K in keyof T]?: (unknown extends T[K] ? T[K] : DeepPartial<T[K]>) | undefined;
      };

type Primitive = string | number | boolean | null | undefined;

/**
 * Gives the result of `text.match(…) ?? []` the methods of an array, in a kept value or one of its fields. A match only
 * extends `Array`, so `DeepReadonly` loses them. This is `unknown` for other types, so editors still show their names.
 * Keep it out of `DeepReadonly`, to which a generic type would no longer be assignable.
 */
type MatchesAsArrays<T> = MatchAsArray<T> &
  ([MatchIn<FieldOf<T>>] extends [never] ? unknown : { readonly [K in keyof T]: MatchAsArray<T[K]> });

type MatchAsArray<T> = [MatchIn<T>] extends [never] ? unknown : readonly string[] | Exclude<T, readonly unknown[]>;

/** Checks for `index`, because a tuple of strings is also assignable to `RegExpMatchArray`. */
type MatchIn<T> = unknown extends T
  ? never
  : T extends readonly string[]
    ? "index" extends keyof T
      ? T
      : never
    : never;

type FieldOf<T> = T extends object ? T[keyof T] : never;

/** An RBAC verb that modifies objects, such as `create`. */
export type WriteVerb = "create" | "update" | "patch" | "delete";

/** The `namespace` option for reading or deleting objects. */
export interface NamespaceOption {
  /** Omit it, or pass an empty string, for a cluster-scoped resource or to list across all namespaces. */
  namespace?: string | undefined;
}

/** The resources that `Scopes` lists as namespaced. */
export type NamespacedKey = { [Key in keyof Scopes]: Scopes[Key] extends "Namespaced" ? Key : never }[keyof Scopes];

/** An uninhabited type that puts `Text` in a compiler error. Unlike a string, it isn't offered as a completion. */
export interface TypeHint<Text> {
  readonly text: Text;
  readonly value: never;
}

/** The type of a value that results from a type error. It prevents follow-on errors. */
// oxlint-disable-next-line typescript/no-explicit-any
export type Unchecked = any;

/** Preconditions and propagation policy for deleting an object. */
export interface ClusterDeleteOptions extends NamespaceOption {
  /** Deletes only the object with this uid. If a newer object has the same name, the call rejects with 409 Conflict. */
  uid?: string | undefined;
  /** Deletes only this version of the object. If the object has changed since, the call rejects with 409 Conflict. */
  resourceVersion?: string | undefined;
  /** @default the resource's own policy, which is "Background" for nearly all resources */
  propagationPolicy?: "Orphan" | "Background" | "Foreground" | undefined;
}

/**
 * The client that plugins use to read and write Kubernetes objects, available as `context.cluster`. Every resource must
 * be declared in `reads` or `writes`.
 *
 * `get` and `list` return the frozen results of the functions in `reads`, and `Kept` maps each resource to its result
 * type. Write methods return whole objects. `metadata.managedFields` is always stripped, and `update` doesn't need it.
 *
 * Calls time out at the review's deadline or after `cluster.timeoutMs` (default: 5000), whichever comes first. They
 * throw a `ClusterError` if the API server rejects the request or doesn't respond.
 */
export interface Cluster<Kept = Record<never, never>> {
  /**
   * Returns the value that `reads` keeps for an object, or undefined if there is none.
   *
   * Reads from the cache, and falls back to the API server on a cache miss or while the watch is down. With `names` in
   * `reads`, a missing object is only looked up once. Otherwise, each request for it costs an API call. With
   * `cache: false`, every call goes to the API server.
   *
   * @param name - can be undefined, such as the namespace of a request for a cluster-scoped object
   * @param options - required if `Scopes` lists the resource as namespaced. With `ownNamespace`, pass
   *   `cluster.namespace`
   * @throws GatewrightError `GW_UNDECLARED_ACCESS` if `reads` does not include the object
   */
  get<Key extends keyof Kept>(
    resource: Key | TypeHint<"First declare the resource in the plugin's reads">,
    name: string | undefined,
    options: [Extract<Key, NamespacedKey>] extends [never] ? NamespaceOption : { namespace: string | undefined },
  ): Promise<(DeepReadonly<Kept[Key]> & MatchesAsArrays<Kept[Key]>) | undefined>;
  /**
   * Returns the value that `reads` keeps for a cluster-scoped object, such as a Node, or undefined if there is none.
   */
  get<Key extends keyof Kept | (string & Record<never, never>)>(
    resource: Key extends keyof Kept
      ? Key extends NamespacedKey
        ? TypeHint<`${Key} has namespaces: add { namespace } after the name`>
        : Key
      : TypeHint<"First declare the resource in the plugin's reads">,
    name: string | undefined,
  ): Promise<Key extends keyof Kept ? (DeepReadonly<Kept[Key]> & MatchesAsArrays<Kept[Key]>) | undefined : Unchecked>;
  /**
   * Returns the values that `reads` keeps for all objects of a resource, in no particular order. Reads from the cache,
   * which lags by a few milliseconds, and falls back to the API server while the watch is down.
   *
   * @throws GatewrightError `GW_UNDECLARED_ACCESS` if `reads` does not include the objects, or has `cache: false`
   */
  list<Key extends keyof Kept>(
    resource: Key | TypeHint<"First declare the resource in the plugin's reads">,
    options?: NamespaceOption,
  ): Promise<readonly (DeepReadonly<Exclude<Kept[Key], undefined>> & MatchesAsArrays<Exclude<Kept[Key], undefined>>)[]>;
  /**
   * Creates an object in the namespace `metadata.namespace`. With `metadata.generateName` instead of `metadata.name`,
   * the API server chooses the name. A subresource is created for the object with the name `metadata.name`.
   *
   * @returns the stored object
   * @throws GatewrightError `GW_UNDECLARED_ACCESS` if `writes` does not list `create` for the resource, or the hook's
   *   `sideEffects` is `None`; `GW_DRY_RUN_WRITE` in a dry run
   */
  create<Key extends ResourceKey>(resource: Key, object: ObjectToWrite<Key>): Promise<DeepReadonly<ObjectOf<Key>>>;
  /**
   * Replaces the object of the same name. If `metadata.resourceVersion` is set and the stored object has changed since,
   * the call rejects with 409 Conflict.
   *
   * Fields missing from `object` are removed. To change only some fields, use `apply`.
   *
   * @returns the stored object
   * @throws GatewrightError `GW_UNDECLARED_ACCESS` if `writes` does not list `update` for the resource, or the hook's
   *   `sideEffects` is `None`; `GW_DRY_RUN_WRITE` in a dry run
   */
  update<Key extends ResourceKey>(resource: Key, object: ObjectToWrite<Key>): Promise<DeepReadonly<ObjectOf<Key>>>;
  /**
   * Creates or updates an object with server-side apply, as the field manager `gatewright-<plugin>`. Conflicts are
   * forced, so the plugin takes ownership of fields set by other managers. Fields that it previously applied and now
   * omits are removed.
   *
   * @returns the stored object
   * @throws GatewrightError `GW_UNDECLARED_ACCESS` if `writes` lacks `create` or `patch` for the resource, or the
   *   hook's `sideEffects` is `None`; `GW_DRY_RUN_WRITE` in a dry run
   */
  apply<Key extends ResourceKey>(resource: Key, object: ObjectToWrite<Key>): Promise<DeepReadonly<ObjectOf<Key>>>;
  /**
   * Deletes an object. An object with finalizers remains until they are removed. Unlike kubectl, this uses the API's
   * default propagation policy, which orphans the Pods of a Job or a ReplicationController.
   *
   * @throws GatewrightError `GW_UNDECLARED_ACCESS` if `writes` does not list `delete` for the resource, or the hook's
   *   `sideEffects` is `None`; `GW_DRY_RUN_WRITE` in a dry run
   * @throws ClusterError 404 NotFound if there is no such object
   */
  delete(resource: ResourceKey, name: string, options?: ClusterDeleteOptions): Promise<void>;
  /**
   * The server's namespace: `deployment.namespace`, by default `<name>-system`. In a test, set it with
   * `createFakeCluster({ namespace })`. A running server without that setting uses the namespace of its Pod, or of its
   * kubeconfig context.
   */
  readonly namespace: string;
  /**
   * Returns the username that this server authenticates as. Compare it with `userInfo.username` to recognize the
   * server's own writes. The result is cached, and the method also works in a dry run.
   *
   * @example "system:serviceaccount:gatewright-system:gatewright"
   * @throws GatewrightError `GW_UNDECLARED_ACCESS` in a plugin that declares neither `reads` nor `writes`
   */
  username(): Promise<string>;
}

/** `Cluster` of any plugin, without the types of its `reads`. @internal */
export type AnyCluster = Cluster<Record<string, unknown>>;

/** Selects the objects to list or watch. By default, all objects of the resource are selected. */
export interface ObjectSelection {
  /** @default all namespaces */
  namespace?: string | undefined;
  /**
   * Selects objects by name. RBAC can authorize this with `resourceNames`, without granting access to other objects.
   * @default all names
   */
  name?: string | undefined;
  /**
   * A label selector, as in `kubectl --selector`: `app=web,tier in (a, b),!canary`.
   * @default all labels
   */
  labelSelector?: string | undefined;
}

/**
 * The objects of one resource that a plugin reads, and the function that selects what the plugin keeps of each.
 * @internal
 */
export interface DeclaredRead {
  readonly resource: string;
  keep(object: KubernetesObject): unknown;
  /** The objects. Each selection has its own cache, and no object is in two of them. */
  readonly selections: readonly ObjectSelection[];
  /** Whether the selections are in the server's namespace, which only the connection knows. @default false */
  readonly ownNamespace?: boolean | undefined;
  /** Whether the resource may be missing from the cluster. @default false */
  readonly optional?: boolean | undefined;
  /** Whether the selected objects are cached. @default true */
  readonly cache?: boolean | undefined;
}

/** Returns the selections of a read for a server in the given namespace. @internal */
export function getSelections(
  { selections, ownNamespace }: DeclaredRead,
  namespace: string,
): readonly ObjectSelection[] {
  return ownNamespace ? selections.map((selection) => ({ ...selection, namespace })) : selections;
}

/** Returns the declaration that lets a plugin read a resource, for error messages. */
export function formatReadExample(resource: string, verb: "get" | "list" = "list"): string {
  const keep = "({ metadata }) => ({ name: metadata.name })";
  if (resource !== "v1/secrets") return `reads: { "${resource}": ${keep} }`;
  // A cache of all Secrets is large, and needs permission to list them in all namespaces.
  const read = verb === "get" ? "cache: false" : `keep: ${keep}, namespaces: ["NAMESPACE"]`;
  return `reads: { "${resource}": { ${read} } }`;
}

/**
 * Returns whether `names` in `reads` limits a write. RBAC sees only the name in a request's URL, and a `create` has one
 * only for a subresource, such as `v1/pods/eviction`.
 */
export function isLimitedByName(verb: string, resource: string): boolean {
  return verb !== "create" || stripSubresource(resource) !== resource;
}

/**
 * The Kubernetes resources that a plugin declares in `reads` and `writes`, by names such as `apps/v1/deployments`.
 * @internal
 */
export interface ClusterAccess {
  readonly reads: ReadonlyMap<string, DeclaredRead>;
  readonly writes: ReadonlyMap<string, ReadonlySet<WriteVerb>>;
}

/** Identifies an object of a known resource. Cluster-scoped objects have no namespace. @internal */
export interface ObjectName {
  readonly name?: string | undefined;
  readonly namespace?: string | undefined;
}

/**
 * The state of a running plugin handler, such as `dryRun`. `context.cluster` uses this state to reject forbidden calls.
 * @internal
 */
export interface HandlerScope {
  readonly dryRun: boolean;
  readonly sideEffects: SideEffects;
  /**
   * @throws GatewrightError `GW_CONTEXT_ENDED` if the handler has ended; `GW_RECONCILE_ENDED` if its server no longer
   *   reconciles
   */
  assertActive(verb: string): void;
  /** Records a forbidden call, so that it counts even if the handler catches the error. Returns the error. */
  recordMisuse(error: Error): Error;
  /** Logs a write instead of sending it to the API server. Set for plugins that are not enforced. */
  logWrite?(verb: string, resource: string, object: ObjectName): void;
  readonly signal: AbortSignal;
  readonly watchdog?: Watchdog | undefined;
  /** Whether calls fail for a version that is no longer served, instead of reporting that its objects are missing. */
  readonly rejectsUnserved?: boolean;
  /**
   * Whether a `get` without a result counts as a deletion. It then also asks the API server for an object or an optional
   * resource that was missing before.
   */
  readonly confirmsDeletion?: boolean;
  /** The exact digits of the large integers that the handler gets or reads, for its writes. */
  readonly readDigits?: Set<IntegerDigits> | undefined;
}

/** Creates `context.cluster` for one call of a handler. @internal */
export type ScopedClusterFactory = (scope: HandlerScope) => AnyCluster;
