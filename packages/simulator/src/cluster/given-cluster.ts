import { type ClusterConnection, ClusterError, type KubernetesObject } from "@gatewright/core";
import { ACCESS_REVIEWS } from "@gatewright/core/cluster";
import { createObjectStore } from "./object-store.ts";
import { createReads, getKey, type ReadResource, setApiVersion } from "./reads.ts";
import { isNamespaced } from "./served-resources.ts";

/**
 * A simulated cluster in memory for `gatewright review`. Plugins can read its objects, but cannot change them.
 * @internal
 */
export interface GivenCluster {
  readonly connection: ClusterConnection;
  find(resource: string, { metadata }: KubernetesObject): KubernetesObject | undefined;
  put(resource: string, object: KubernetesObject): void;
  /** Removes an object. Later reads report it as not found. */
  remove(resource: string, object: KubernetesObject): void;
  /** Returns whether all objects of a resource are given. */
  isComplete(resource: string): boolean;
  /** Declares that all objects of a resource are given, in all namespaces or in one. */
  setComplete(resource: string | undefined, namespace?: string): void;
  /** Declares that an API version has only these resources, such as `widgets`. Its other resources have no objects. */
  setServed(apiVersion: string, names: readonly string[]): void;
  /** Returns the missing resources that plugins tried to read since the last call, by plugin. */
  takeMissing(): ReadonlyMap<string, ReadonlySet<string>>;
}

/**
 * Creates an empty simulated cluster for `gatewright review`.
 *
 * @param username - user name of the server
 * @param isNew - whether the cluster has no other objects than the given ones
 * @internal
 */
export function createGivenCluster(username: string, namespace: string, isNew = false): GivenCluster {
  const store = createObjectStore();
  // An object can be given in several versions, whose fields differ.
  const versions = createObjectStore();
  const find = (resource: string, { metadata }: KubernetesObject) =>
    versions.get(resource, metadata?.name, metadata?.namespace);
  const reads = createReads(store, (object, resource) => {
    const { name, namespace } = object.metadata;
    return versions.get(getKey(resource), name, namespace) ?? setApiVersion(object, resource);
  });
  const complete = new Set<string>();
  const removed = new Set<string>();
  let missing = new Map<string, Set<string>>();
  const toKey = (resource: string, name = "", within = "") => `${resource} ${within}/${name}`;
  const served = new Map<string, readonly string[]>();
  const isNotServed = (resource: string) => {
    const slash = resource.lastIndexOf("/");
    return served.get(resource.slice(0, slash))?.includes(resource.slice(slash + 1)) === false;
  };
  const isComplete = (resource: string, within?: string) =>
    isNew || isNotServed(resource) || complete.has(resource) || (within !== undefined && complete.has(`/${within}`));
  const notGiven = (resource: string, plugin = ""): ClusterError => {
    missing.set(plugin, (missing.get(plugin) ?? new Set()).add(resource));
    // The object may exist in the real cluster, so reporting "not found" could be wrong.
    return new ClusterError(`${resource} were not provided`, { status: 0, reason: "Unreachable" });
  };
  const reject = () => Promise.reject(new Error("gatewright review is read-only"));
  return {
    find,
    put(resource, object) {
      // With `generateName`, an object has no name yet, so plugins cannot know it.
      if (object.metadata?.name === undefined) return;
      store.put(toResource(resource).id, object);
      versions.put(resource, object);
      removed.delete(toKey(resource, object.metadata?.name, object.metadata?.namespace));
    },
    remove(resource, object) {
      if (object.metadata?.name === undefined) return;
      store.remove(toResource(resource).id, object);
      versions.remove(resource, object);
      removed.add(toKey(resource, object.metadata?.name, object.metadata?.namespace));
    },
    isComplete,
    setComplete: (resource, within) => void complete.add(resource ?? `/${within}`),
    setServed: (apiVersion, names) => void served.set(apiVersion, names),
    takeMissing() {
      const taken = missing;
      missing = new Map();
      return taken;
    },
    connection: {
      url: "https://given.invalid",
      namespace,
      username: async () => username,
      listResources: async (apiVersion) => served.get(apiVersion) ?? [],
      async get(resource, name, { namespace: within, plugin } = {}) {
        if (isNotServed(resource)) return undefined;
        const found = reads.get(toResource(resource), name, within);
        if (isComplete(resource, within) || versions.get(resource, name, within) !== undefined) return found;
        if (removed.has(toKey(resource, name, within))) return undefined;
        throw notGiven(resource, plugin);
      },
      async list(resource, { namespace: within, name, labelSelector, plugin, signal } = {}) {
        // Without a filled cache, the server asks this connection for each read.
        if (plugin === undefined) return untilAborted(signal);
        if (!isComplete(resource, within)) throw notGiven(resource, plugin);
        const items = isNotServed(resource)
          ? []
          : reads.list(toResource(resource), { namespace: within, name, labelSelector });
        return { items, resourceVersion: "1" };
      },
      watch: (_resource, { signal }) => untilAborted(signal),
      // Only a cluster can answer `context.can`.
      create: (resource, _object, { plugin }) =>
        resource === ACCESS_REVIEWS ? Promise.reject(notGiven(resource, plugin)) : reject(),
      update: reject,
      apply: reject,
      delete: reject,
      close: async () => {},
    },
  };
}

/** Unlike a fake cluster, this one accepts all resources, because their definitions can be missing. */
function toResource(key: string): ReadResource {
  const { group, version, resource } = splitResourceKey(key);
  const apiVersion = [group, version].filter(Boolean).join("/");
  return { id: `${group}/${resource}`, apiVersion, namespaced: isNamespaced(group, resource) };
}

/** Splits the key of a whole resource. Unlike `parseResourceKey`, it accepts each version, also one without a number. */
export function splitResourceKey(key: string): { group: string; version: string; resource: string } {
  const [resource = "", version = "", group = ""] = key.split("/").toReversed();
  return { group, version, resource };
}

function untilAborted(signal: AbortSignal | undefined): Promise<never> {
  return new Promise((_, reject) => {
    signal?.addEventListener("abort", () => reject(signal.reason));
  });
}
