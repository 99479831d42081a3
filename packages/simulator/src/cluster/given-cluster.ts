import { builtinResources, type ClusterConnection, ClusterError, type KubernetesObject } from "@gatewright/core";
import { ACCESS_REVIEWS } from "@gatewright/core/cluster";
import { getPlural } from "@gatewright/core/k8s";
import { asObject, asString, getPath } from "../objects/unstructured.ts";
import type { SourceObject } from "../objects/source-object.ts";
import { createObjectStore } from "./object-store.ts";

export interface ObjectResource {
  /** `apps/v1/deployments` */
  readonly resource: string;
  readonly isNamespaced: boolean;
}

/**
 * Returns a function that finds the API resource of an object, such as `apps/v1/deployments`. For custom resources, the
 * function uses the CustomResourceDefinitions in `objects`.
 *
 * @param ruled - the names of resources in the rules of plugins, such as `deployments`
 */
export function createResourceLookup(objects: readonly SourceObject[], ruled: ReadonlySet<string>) {
  const custom = new Map<string, { plural: string; isNamespaced: boolean }>();
  for (const { object } of objects) {
    if (asObject(object)["kind"] !== "CustomResourceDefinition") continue;
    const group = asString(getPath(object, "spec", "group")) ?? "";
    const kind = asString(getPath(object, "spec", "names", "kind")) ?? "";
    const plural = asString(getPath(object, "spec", "names", "plural"));
    const isNamespaced = getPath(object, "spec", "scope") !== "Cluster";
    if (plural !== undefined) custom.set(`${group}/${kind}`, { plural, isNamespaced });
  }
  return ({ apiVersion, kind, metadata }: KubernetesObject): ObjectResource => {
    const group = apiVersion.includes("/") ? (apiVersion.split("/")[0] ?? "") : "";
    const defined = custom.get(`${group}/${kind}`);
    // Some kinds have the name of their resource, such as `Redis`.
    const name = kind.toLowerCase();
    const plural = defined?.plural ?? (ruled.has(name) ? name : getPlural(kind));
    const builtin = builtinResources.find((resource) => resource.group === group && resource.resource === plural);
    // An unknown kind is namespaced, unless its name is like `ClusterIssuer`.
    const isUsual = metadata?.namespace !== undefined || !/^Cluster[A-Z]/.test(kind);
    const isNamespaced = defined?.isNamespaced ?? builtin?.namespaced ?? isUsual;
    return { resource: `${apiVersion}/${plural}`, isNamespaced };
  };
}

/** A simulated cluster in memory for `gatewright review`. Plugins can read its objects, but cannot change them. */
export interface GivenCluster {
  readonly connection: ClusterConnection;
  find(resource: string, { metadata }: KubernetesObject): KubernetesObject | undefined;
  put(resource: string, object: KubernetesObject): void;
  /** Removes an object. A later read answers that there is no such object. */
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
 */
export function createGivenCluster(username: string, namespace: string, isNew = false): GivenCluster {
  const store = createObjectStore();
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
    // The object can exist in the real cluster, so the answer "not found" could be wrong.
    return new ClusterError(`${resource} are not given`, { status: 0, reason: "Unreachable" });
  };
  const refuse = () => Promise.reject(new Error("gatewright review writes nothing"));
  return {
    find: (resource, { metadata }) => store.get(resource, metadata?.name, metadata?.namespace),
    put(resource, object) {
      // With `generateName`, an object has no name yet, so plugins cannot know it.
      if (object.metadata?.name === undefined) return;
      store.put(resource, object);
      removed.delete(toKey(resource, object.metadata?.name, object.metadata?.namespace));
    },
    remove(resource, object) {
      if (object.metadata?.name === undefined) return;
      store.remove(resource, object);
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
      listResources: async () => [],
      async get(resource, name, { namespace: within, plugin } = {}) {
        const found = store.get(resource, name, within);
        if (found !== undefined || isComplete(resource, within)) return found;
        if (removed.has(toKey(resource, name, within))) return undefined;
        throw notGiven(resource, plugin);
      },
      async list(resource, { namespace: within, name, labelSelector, plugin, signal } = {}) {
        // Without a filled cache, the server asks this connection for each read.
        if (plugin === undefined) return untilAborted(signal);
        if (!isComplete(resource, within)) throw notGiven(resource, plugin);
        const items = [...store.list(resource, { namespace: within, name, labelSelector })];
        return { items, resourceVersion: "1" };
      },
      watch: (_resource, { signal }) => untilAborted(signal),
      // Only a cluster can answer `context.can`.
      create: (resource, _object, { plugin }) =>
        resource === ACCESS_REVIEWS ? Promise.reject(notGiven(resource, plugin)) : refuse(),
      update: refuse,
      apply: refuse,
      delete: refuse,
      close: async () => {},
    },
  };
}

function untilAborted(signal: AbortSignal | undefined): Promise<never> {
  return new Promise((_, reject) => {
    signal?.addEventListener("abort", () => reject(signal.reason));
  });
}
