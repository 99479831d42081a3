import type { KubernetesObject } from "../k8s/object.ts";
import type { ClusterDeleteOptions, NamespaceOption, ObjectSelection } from "./cluster.ts";

/** Options accepted by every `ClusterConnection` call except `watch`. */
export interface CallOptions {
  /** Aborts the call, which then rejects with the signal's reason. */
  signal?: AbortSignal | undefined;
  /**
   * Timeout for the whole call, including reading the response, in milliseconds. When it expires, the call rejects with
   * a `ClusterError` whose reason is `Timeout`. In a list, it applies to each page.
   * @default the `timeoutMs` of the connection
   */
  timeoutMs?: number | undefined;
  /**
   * Name of the plugin for which the call reads. Undefined for calls of the server itself, such as lists for its
   * caches.
   * @internal
   */
  plugin?: string | undefined;
}

/** Options for creating, updating or applying an object. */
export interface WriteOptions extends CallOptions {
  /** The name of the field manager, which the API server stores in `metadata.managedFields`. */
  fieldManager: string;
  /** Called for each warning from the API server or an admission webhook, after the call succeeds. @internal */
  onWarning?: ((text: string) => void) | undefined;
}

/** Transforms an object from the API server, for example to drop unused fields. */
export type Transform = (object: KubernetesObject) => KubernetesObject;

/** Options for listing objects. `timeoutMs` applies to each page. */
export interface ObjectListOptions extends ObjectSelection, CallOptions {
  /**
   * The maximum number of objects to return.
   * @default all objects
   */
  limit?: number | undefined;
  /** The continue token from the previous page. The call rejects with 410 if the token has expired. */
  continue?: string | undefined;
  /**
   * Lists the objects as of exactly this version. With `name`, the API server then reads etcd instead of its cache.
   * @default the latest version
   * @internal
   */
  resourceVersion?: string | undefined;
  /**
   * Called for each object as soon as it arrives. The list contains the returned objects, so a long list of large
   * objects needs little memory.
   * @default the list contains whole objects
   * @internal
   */
  transform?: Transform | undefined;
}

/** Options of a watch: which objects to watch, from which version on, and for how long. @internal */
export interface WatchOptions extends ObjectSelection {
  /** The `resourceVersion` of a list or an event. The watch returns all later events. */
  resourceVersion: string;
  /** Asks the API server to end the watch after this many seconds. The watch then ends without an error. */
  timeoutSeconds: number;
  /**
   * Called for the object of each event except bookmarks, so that an idle watch doesn't retain its last whole object.
   * A connection may ignore it.
   * @default the events contain whole objects
   */
  transform?: Transform | undefined;
  /**
   * Ends the watch when this signal aborts, even before the watch has begun. The watch then rejects with the signal's
   * reason.
   */
  signal: AbortSignal;
}

/** The result of `ClusterConnection.list`: the objects, and the `resourceVersion` from which a watch can continue. */
export interface ObjectList {
  /** Each object has `apiVersion` and `kind`. The API server leaves them out in lists, so the connection adds them. */
  readonly items: readonly KubernetesObject[];
  /** The kind of the objects, even if the list is empty. Undefined if the connection does not know the kind. */
  readonly kind?: string | undefined;
  /** The resource version to start a watch from. */
  readonly resourceVersion: string;
  /** The token for the next page, if `limit` truncated the list. */
  readonly continue?: string | undefined;
}

/**
 * An event of a watch: a change of an object, or a bookmark. A `BOOKMARK` event only says that all events up to its
 * `resourceVersion` were sent.
 * @internal
 */
export interface WatchEvent {
  readonly type: "ADDED" | "MODIFIED" | "DELETED" | "BOOKMARK";
  /** For `DELETED`: the last state of the object, with the `resourceVersion` of the deletion. */
  readonly object: KubernetesObject;
}

/**
 * A connection to an API server, for the `cluster` option of `createServer`. Use `connectCluster` from
 * `@gatewright/server` for a real cluster, or `createFakeCluster` from `@gatewright/testing` for an in-memory one.
 *
 * Don't implement this type: some of its methods are internal. For custom credentials, pass a `kubeconfig` to
 * `connectCluster`. To observe calls, use the server option `aroundClusterCall`.
 *
 * Resources are identified by keys such as `apps/v1/deployments`. A failed call rejects with a `ClusterError` that
 * carries the response's status and reason. If there was no response, the status is 0 and the reason is `Unreachable`
 * or `Timeout`. If the API server doesn't serve the resource, every call rejects with 404 NotFound, including `get`.
 */
export interface ClusterConnection {
  /** The API server's URL, for logs and errors. */
  readonly url: string;
  /** The namespace of the server's Pod. Outside a cluster, it's the kubeconfig context's namespace, or `default`. */
  readonly namespace: string;
  /** Whether the credentials come from a kubeconfig, and not from the Pod's service account. @internal */
  readonly usesKubeconfig?: boolean | undefined;
  /** Looks up this connection's username with a `SelfSubjectReview`. The result isn't cached. */
  username(options?: CallOptions): Promise<string>;
  /**
   * Returns the names of all resources in an API version such as `apps/v1`: `deployments`, `deployments/scale` and
   * others. Returns an empty list if the API server does not have this version.
   * @internal
   */
  listResources(apiVersion: string, options?: CallOptions): Promise<readonly string[]>;
  /**
   * Returns the served versions of an API group other than the core group, or an empty list if the group is missing.
   * @internal
   */
  listVersions(group: string, options?: CallOptions): Promise<readonly string[]>;
  /** Returns one object, or undefined if the object or its namespace does not exist. */
  get(resource: string, name: string, options?: NamespaceOption & CallOptions): Promise<KubernetesObject | undefined>;
  /** Lists the selected objects with a consistent read. Long lists are paginated automatically. */
  list(resource: string, options?: ObjectListOptions): Promise<ObjectList>;
  /**
   * Watches a resource's objects from a `resourceVersion` on, with bookmarks. The promise resolves when the API server
   * has begun to respond, even without an event. The events end when the API server ends the watch.
   *
   * @throws ClusterError from the promise or the events if the watch cannot continue. For a `resourceVersion` that is
   *   too old, the error is 410 Gone or Expired, even if the API server sends it as an ERROR event.
   * @internal
   */
  watch(resource: string, options: WatchOptions): Promise<AsyncIterable<WatchEvent>>;
  /**
   * Creates an object in the namespace `metadata.namespace`. A subresource is created for the object with the name
   * `metadata.name`. With `dryRun`, the API server calls webhooks as usual, but stores nothing.
   */
  create(
    resource: string,
    object: KubernetesObject,
    options: WriteOptions & { dryRun?: boolean },
  ): Promise<KubernetesObject>;
  /** Replaces an object. If `metadata.resourceVersion` is set and outdated, the call rejects with 409 Conflict. */
  update(resource: string, object: KubernetesObject, options: WriteOptions): Promise<KubernetesObject>;
  /** Applies an object with server-side apply, forcing conflicts. With `dryRun`, it only returns the result. */
  apply(
    resource: string,
    object: KubernetesObject,
    options: WriteOptions & { dryRun?: boolean },
  ): Promise<KubernetesObject>;
  /**
   * Deletes an object. Resolves once the API server accepts the deletion, so an object with finalizers may still exist.
   */
  delete(resource: string, name: string, options?: ClusterDeleteOptions & CallOptions): Promise<void>;
  /** Aborts all calls and watches, and makes later calls reject. This method is idempotent. */
  close(): Promise<void>;
}
