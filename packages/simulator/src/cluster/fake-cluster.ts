import type {
  ClusterConnection,
  KubernetesObject,
  NonResourceAttributes,
  ResourceAttributes,
  UserInfo,
} from "@gatewright/core";
import { ACCESS_REVIEWS, type CallOptions, type WatchEvent } from "@gatewright/core/cluster";
import { applied } from "./server-side-apply.ts";
import { createEventLog } from "./watch-log.ts";
import { createObjects } from "./objects.ts";
import { closed, conflict, notAllowed, notServed } from "./errors.ts";
import { createDirectory, type FakeCustomResource, type FakeResource } from "./served-resources.ts";
import { copyJson, createObjectStore } from "./object-store.ts";
import { createReads, findScopeIssue } from "./reads.ts";

/** Options for `createFakeCluster`, which creates an in-memory Kubernetes cluster for tests. */
export interface FakeClusterOptions {
  /**
   * The initial objects, including their Namespaces, in any order. `default` and the server's namespace always exist.
   * You can backdate an object with `creationTimestamp`, or make it terminating with `deletionTimestamp` and
   * finalizers.
   */
  objects?: readonly (KubernetesObject | (KubernetesObject & Record<string, unknown>))[];
  /** Custom resources by key, such as `{ "example.com/v1/widgets": { kind: "Widget" } }`. @default none */
  customResources?: Readonly<Record<string, FakeCustomResource>>;
  /**
   * The server's namespace, as in `deployment.namespace`. Plugins get it as `cluster.namespace`, and webhooks exclude it.
   * @default "gatewright-system"
   */
  namespace?: string;
  /**
   * The username that `username()` returns.
   * @default "system:serviceaccount:<namespace>:gatewright"
   */
  username?: string;
  /**
   * Implements `context.can` in place of RBAC. `user` is the requesting user, or the `as` subject with all of its
   * groups.
   * @default only the group `system:masters` may do anything
   */
  can?(user: UserInfo, action: ResourceAttributes | NonResourceAttributes): boolean;
}

type Json = Record<string, unknown>;

/**
 * Creates a fake Kubernetes cluster in memory, for tests without an API server.
 *
 * - Supported: resourceVersions, conflicts, generated names, namespaces, finalizers, label selectors, watches, apply.
 * - Not supported: admission, validation of objects, RBAC, and all controllers except the namespace controller.
 * - A server-side apply replaces whole lists, except `finalizers`.
 *
 * @example
 * const cluster = createFakeCluster({ objects: [namespace] });
 * await admit([quota()], creates(configMap), { cluster });
 */
export function createFakeCluster(options: FakeClusterOptions = {}): ClusterConnection {
  const { objects: initial = [], customResources = {}, namespace: ownNamespace = "gatewright-system" } = options;
  const { username = `system:serviceaccount:${ownNamespace}:gatewright` } = options;
  const { can = ({ groups = [] }) => groups.includes("system:masters") } = options;
  const directory = createDirectory(customResources);
  const events = createEventLog();
  const store = createObjectStore();
  const reads = createReads(store);
  const objects = createObjects(store, events);
  const closing = new AbortController();
  /** The object from the last server-side apply, for each uid and field manager. */
  const applications = new Map<string, Json>();

  const find = (resource: string, namespace?: string): FakeResource => {
    const served = directory.find(resource);
    const wrong = findScopeIssue(served, namespace);
    if (wrong !== undefined) throw notServed(wrong);
    return served;
  };
  /**
   * Runs a call to the fake cluster, unless the call is aborted or the connection is closed.
   * Returns a copy, so that callers cannot change the stored objects.
   */
  const call = async <T>({ signal }: CallOptions, run: () => T): Promise<T> => {
    closing.signal.throwIfAborted();
    signal?.throwIfAborted();
    const result = run();
    return copyJson(result);
  };
  const findServed = (resource: string, { metadata }: KubernetesObject): FakeResource =>
    find(resource, metadata?.namespace);

  const connection: ClusterConnection = {
    url: "https://fake-cluster.invalid",
    namespace: ownNamespace,
    username: (limits = {}) => call(limits, () => username),
    listResources: (apiVersion, limits = {}) => call(limits, () => directory.list(apiVersion)),
    get: (resource, name, { namespace, ...limits } = {}) =>
      call(limits, () => reads.get(directory.find(resource), name, namespace)),
    async list(resource, { namespace, name, labelSelector = "", limit, transform, ...rest } = {}) {
      const list = await call(rest, () => {
        const all = reads.list(directory.find(resource), { namespace, name, labelSelector });
        const start = Number(rest.continue ?? 0);
        const end = start + (limit ?? all.length);
        return {
          items: all.slice(start, end),
          resourceVersion: events.version(),
          ...(end < all.length && { continue: String(end) }),
        };
      });
      return transform === undefined ? list : { ...list, items: list.items.map(transform) };
    },
    async watch(resource, watchOptions) {
      closing.signal.throwIfAborted();
      watchOptions.signal.throwIfAborted();
      const served = directory.find(resource);
      const stream = events.watch(served.id, watchOptions, closing.signal);
      return versioned(stream, served.apiVersion);
    },
    create: (resource, object, { dryRun = false, ...limits }) =>
      call(limits, () => {
        if (resource === ACCESS_REVIEWS) return handleAccessReview(object, can);
        const served = directory.find(resource);
        const wrong = findScopeIssue(served, object.metadata?.namespace);
        // Without a namespace, a create has the same URL as a list. The API server returns 405 and not 404.
        if (wrong !== undefined) throw served.namespaced ? notAllowed(wrong) : notServed(wrong);
        return dryRun ? object : objects.create(served, object);
      }),
    update: (resource, object, limits) => call(limits, () => objects.update(findServed(resource, object), object)),
    apply: (resource, object, { fieldManager, ...limits }) =>
      call(limits, () => {
        const served = findServed(resource, object);
        const desired = copyJson(object);
        const { name = "", namespace, resourceVersion } = desired.metadata;
        const live = store.get(served.id, name, namespace);
        if (live === undefined && resourceVersion !== undefined) {
          throw conflict(served.groupResource, name, "there is no such object");
        }
        const saved = (uid: string | undefined) => `${uid} ${fieldManager}`;
        if (live === undefined) {
          const made = objects.create(served, desired);
          applications.set(saved(made.metadata.uid), desired as unknown as Json);
          return made;
        }
        const key = saved(live.metadata.uid);
        const merged = applied(live as unknown as Json, applications.get(key), desired as never);
        const after = objects.update(served, merged as unknown as KubernetesObject);
        applications.set(key, desired as unknown as Json);
        return after;
      }),
    delete: (resource, name, { namespace, signal, ...which } = {}) =>
      call({ signal }, () => objects.delete(find(resource, namespace), name, { namespace, ...which })),
    async close() {
      closing.abort(closed());
    },
  };
  const isNamespace = ({ kind }: KubernetesObject) => kind === "Namespace";
  const [namespaces, others] = [initial.filter(isNamespace), initial.filter((object) => !isNamespace(object))];
  const implicit = [...new Set(["default", ownNamespace])]
    .filter((name) => !namespaces.some(({ metadata }) => metadata?.name === name))
    .map((name): KubernetesObject => ({ apiVersion: "v1", kind: "Namespace", metadata: { name } }));
  for (const object of [...implicit, ...namespaces, ...others]) {
    const served = findServed(directory.keyOf(object), object);
    objects.create(served, object, object.metadata?.creationTimestamp ?? undefined);
  }
  // Last, because nothing can be created in a terminating namespace.
  for (const object of [...others, ...namespaces]) {
    const { name = "", namespace, deletionTimestamp, finalizers = [] } = object.metadata ?? {};
    if (!deletionTimestamp) continue;
    if (finalizers.length === 0) {
      throw new TypeError(
        `${object.kind} ${name} has a deletionTimestamp, so it would be gone: add metadata.finalizers`,
      );
    }
    objects.delete(findServed(directory.keyOf(object), object), name, { namespace });
  }
  return connection;
}

function handleAccessReview(review: KubernetesObject, can: NonNullable<FakeClusterOptions["can"]>): KubernetesObject {
  const {
    user,
    resourceAttributes = {},
    nonResourceAttributes,
    ...others
  } = review.spec as {
    user: string;
    resourceAttributes?: Record<string, string>;
    nonResourceAttributes?: NonResourceAttributes;
  };
  const { verb = "", group, version, resource, subresource, namespace, name } = resourceAttributes;
  const key = [group, version, resource, subresource].filter(Boolean).join("/");
  const allowed = can({ username: user, ...others }, nonResourceAttributes ?? { verb, resource: key, namespace, name });
  return { ...review, status: { allowed } };
}

async function* versioned(events: AsyncIterable<WatchEvent>, apiVersion: string): AsyncIterable<WatchEvent> {
  for await (const event of events) yield { ...event, object: { ...event.object, apiVersion } };
}
