import type {
  ClusterConnection,
  KubernetesObject,
  NonResourceAttributes,
  ResourceAttributes,
  UserInfo,
} from "@gatewright/core";
import { ACCESS_REVIEWS, type CallOptions, type WatchEvent } from "@gatewright/core/cluster";
import { copyJson } from "@gatewright/core/k8s";
import { connectionClosed, notAllowed, notServed } from "./errors.ts";
import { createObjectStore } from "./object-store.ts";
import { ObjectWriter } from "./object-writer.ts";
import { createReads, findScopeIssue } from "./reads.ts";
import { type FakeCustomResource, ResourceIndex } from "./served-resources.ts";
import { WatchLog } from "./watch-log.ts";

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
   * The server's namespace, as in `deployment.namespace`. Plugins get it as `cluster.namespace`, and webhooks exclude
   * it.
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
  const {
    objects = [],
    customResources = {},
    namespace: serverNamespace = "gatewright-system",
    username = `system:serviceaccount:${serverNamespace}:gatewright`,
    can = ({ groups = [] }) => groups.includes("system:masters"),
  } = options;
  const resources = new ResourceIndex(customResources);
  const events = new WatchLog();
  const store = createObjectStore();
  const reads = createReads(store);
  const writer = new ObjectWriter(store, events);
  const closing = new AbortController();
  seedObjects(writer, resources, objects, serverNamespace);

  /**
   * Runs a call to the fake cluster, unless the call is aborted or the connection is closed.
   * Returns a copy, so that callers cannot change the stored objects.
   */
  const call = async <T>({ signal }: CallOptions, run: () => T): Promise<T> => {
    closing.signal.throwIfAborted();
    signal?.throwIfAborted();
    return copyJson(run());
  };

  return {
    url: "https://fake-cluster.invalid",
    namespace: serverNamespace,
    username: (callOptions = {}) => call(callOptions, () => username),
    listResources: (apiVersion, callOptions = {}) => call(callOptions, () => resources.list(apiVersion)),
    listVersions: (group, callOptions = {}) => call(callOptions, () => resources.listVersions(group)),
    get: (resource, name, { namespace, ...callOptions } = {}) =>
      call(callOptions, () => reads.get(resources.get(resource), name, namespace)),
    async list(resource, { namespace, name, labelSelector = "", limit, transform, ...callOptions } = {}) {
      const list = await call(callOptions, () => {
        const matching = reads.list(resources.get(resource), { namespace, name, labelSelector });
        // The continue token is the index of the next item.
        const start = Number(callOptions.continue ?? 0);
        const end = start + (limit ?? matching.length);
        return {
          items: matching.slice(start, end),
          resourceVersion: events.getVersion(),
          ...(end < matching.length && { continue: String(end) }),
        };
      });
      return transform === undefined ? list : { ...list, items: list.items.map(transform) };
    },
    async watch(resource, watchOptions) {
      closing.signal.throwIfAborted();
      watchOptions.signal.throwIfAborted();
      const served = resources.get(resource);
      const stream = events.watch(served.id, watchOptions, closing.signal);
      return withApiVersion(stream, served.apiVersion);
    },
    create: (resource, object, { dryRun = false, ...callOptions }) =>
      call(callOptions, () => {
        if (resource === ACCESS_REVIEWS) return handleAccessReview(object, can);
        const served = resources.get(resource);
        const scopeIssue = findScopeIssue(served, object.metadata?.namespace);
        // Without a namespace, a create has the URL of a cluster-wide list, so the API server returns 405, not 404.
        if (scopeIssue !== undefined) throw served.namespaced ? notAllowed(scopeIssue) : notServed(scopeIssue);
        return dryRun ? object : writer.create(served, object);
      }),
    update: (resource, object, callOptions) =>
      call(callOptions, () => writer.update(resources.getInScope(resource, object.metadata?.namespace), object)),
    apply: (resource, object, { fieldManager, dryRun = false, ...callOptions }) =>
      call(callOptions, () =>
        writer.apply(resources.getInScope(resource, object.metadata?.namespace), object, fieldManager, dryRun),
      ),
    delete: (resource, name, { signal, ...deleteOptions } = {}) =>
      call({ signal }, () =>
        writer.delete(resources.getInScope(resource, deleteOptions.namespace), name, deleteOptions),
      ),
    async close() {
      closing.abort(connectionClosed());
    },
  };
}

/** Creates the initial objects, and the namespaces that always exist. */
function seedObjects(
  writer: ObjectWriter,
  resources: ResourceIndex,
  objects: readonly KubernetesObject[],
  serverNamespace: string,
): void {
  const getResource = (object: KubernetesObject) =>
    resources.getInScope(resources.getKey(object), object.metadata?.namespace);
  const namespaces = objects.filter(({ kind }) => kind === "Namespace");
  const otherObjects = objects.filter(({ kind }) => kind !== "Namespace");
  const implicitNamespaces = [...new Set(["default", serverNamespace])]
    .filter((name) => !namespaces.some(({ metadata }) => metadata?.name === name))
    .map((name): KubernetesObject => ({ apiVersion: "v1", kind: "Namespace", metadata: { name } }));
  for (const object of [...implicitNamespaces, ...namespaces, ...otherObjects]) {
    writer.create(getResource(object), object, object.metadata?.creationTimestamp ?? undefined);
  }
  // Start the deletions last, because nothing can be created in a terminating namespace.
  for (const object of [...otherObjects, ...namespaces]) {
    const { name = "", namespace, deletionTimestamp, finalizers = [] } = object.metadata ?? {};
    if (!deletionTimestamp) continue;
    if (finalizers.length === 0) {
      throw new TypeError(
        `${object.kind} ${name} has a deletionTimestamp, so it would be gone: add metadata.finalizers`,
      );
    }
    writer.delete(getResource(object), name, { namespace });
  }
}

/** Responds to a SubjectAccessReview with the result of `can`. */
function handleAccessReview(review: KubernetesObject, can: NonNullable<FakeClusterOptions["can"]>): KubernetesObject {
  const {
    user,
    resourceAttributes = {},
    nonResourceAttributes,
    ...userInfo
  } = review.spec as {
    user: string;
    resourceAttributes?: Record<string, string>;
    nonResourceAttributes?: NonResourceAttributes;
  };
  const { verb = "", group, version, resource, subresource, namespace, name } = resourceAttributes;
  const key = [group, version, resource, subresource].filter(Boolean).join("/");
  const allowed = can(
    { username: user, ...userInfo },
    nonResourceAttributes ?? { verb, resource: key, namespace, name },
  );
  return { ...review, status: { allowed } };
}

/** Reports each object in the watched version, because all versions of a resource share their stored objects. */
async function* withApiVersion(events: AsyncIterable<WatchEvent>, apiVersion: string): AsyncIterable<WatchEvent> {
  for await (const event of events) yield { ...event, object: { ...event.object, apiVersion } };
}
