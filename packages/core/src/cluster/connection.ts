import type { ClusterDeleteOptions, NamespaceOption, ObjectSelection } from "./cluster.ts";
import type { KubernetesObject } from "../k8s/object.ts";

/** Options that all calls of a `ClusterConnection` accept, except `watch`. */
export interface CallOptions {
  /** Ends the call when this signal aborts. The call then rejects with the signal's reason. */
  signal?: AbortSignal | undefined;
  /**
   * The time limit of the whole call, to the last byte of the answer, in milliseconds. After this time, the call
   * rejects with a `ClusterError` whose reason is `Timeout`.
   * @default 5000
   */
  timeoutMs?: number | undefined;
  /**
   * Name of the plugin for which the call reads. Undefined for calls of the server itself, such as lists for its
   * caches.
   * @internal
   */
  plugin?: string | undefined;
}

/** Options of a call to the API server that creates, updates or applies an object. */
export interface WriteOptions extends CallOptions {
  /** The name of the field manager, which the API server stores in `metadata.managedFields`. */
  fieldManager: string;
  /** Called with each warning of the API server and of admission webhooks, after a successful call. */
  onWarning?: ((text: string) => void) | undefined;
}

/** Converts an object from the API server, for example to a smaller one without unused fields. */
export type Transform = (object: KubernetesObject) => KubernetesObject;

/** Options of a call that lists objects. `timeoutMs` is the time limit for each page of the list. */
export interface ObjectListOptions extends ObjectSelection, CallOptions {
  /**
   * The maximum number of objects to return.
   * @default all objects
   */
  limit?: number | undefined;
  /** The `continue` of a list with `limit`. Returns the next objects, or rejects with 410 if the list has expired. */
  continue?: string | undefined;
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
  /** The version of the list, from which a watch can continue. */
  readonly resourceVersion: string;
  /** Set if a list with `limit` has more objects. */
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
 * A connection to the API server of a cluster, for the option `cluster` of `createServer`. `connectCluster` of
 * `@gatewright/kubernetes` connects to a real cluster. `createFakeCluster` of `@gatewright/testing` creates a cluster
 * in memory.
 *
 * Don't implement this type: some of its methods are internal. For custom credentials, pass a `kubeconfig` to
 * `connectCluster`. To observe calls, use the server option `aroundClusterCall`.
 *
 * Resources have names such as `apps/v1/deployments`, which `parseResourceKey` parses. Calls that the API server
 * refuses reject with a `ClusterError`, which has the status and the reason of the answer. Calls without an answer
 * reject with status 0 and the reason `Unreachable` or `Timeout`. For a resource that the API server does not serve,
 * all calls reject with 404 NotFound, even `get`.
 */
export interface ClusterConnection {
  /** The API server's URL, for logs and errors. */
  readonly url: string;
  /**
   * The namespace of the server's pod. Outside of a cluster: the namespace of the kubeconfig's context, or `default`.
   */
  readonly namespace: string;
  /** Asks the API server for the user name of this connection, by a `SelfSubjectReview`. The name is not cached. */
  username(options?: CallOptions): Promise<string>;
  /**
   * Returns the names of all resources in an API version such as `apps/v1`: `deployments`, `deployments/scale` and
   * others. Returns an empty list if the API server does not have this version.
   * @internal
   */
  listResources(apiVersion: string, options?: CallOptions): Promise<readonly string[]>;
  /** Returns one object, or undefined if the object or its namespace does not exist. */
  get(resource: string, name: string, options?: NamespaceOption & CallOptions): Promise<KubernetesObject | undefined>;
  /** Returns all selected objects by a consistent read. Long lists are read in several pages. */
  list(resource: string, options?: ObjectListOptions): Promise<ObjectList>;
  /**
   * Watches a resource's objects from a `resourceVersion` on, with bookmarks. The promise resolves when the API server
   * has begun to answer, even without an event. The events end when the API server ends the watch.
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
  /** Applies an object by server-side apply with `force`. */
  apply(resource: string, object: KubernetesObject, options: WriteOptions): Promise<KubernetesObject>;
  /**
   * Deletes an object. Resolves when the API server has accepted the deletion. An object with finalizers can still
   * exist at this time.
   */
  delete(resource: string, name: string, options?: ClusterDeleteOptions & CallOptions): Promise<void>;
  /** Ends all calls and watches. Later calls reject. A second `close` has no effect. */
  close(): Promise<void>;
}
