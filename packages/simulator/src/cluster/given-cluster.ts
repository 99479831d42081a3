import { type AdmissionObject, type ClusterConnection, ClusterError, type KubernetesObject } from "@gatewright/core";
import { ACCESS_REVIEWS } from "@gatewright/core/cluster";
import { splitResourceKey, toApiVersion } from "@gatewright/core/k8s";
import { toFrozenData } from "@gatewright/core/review";
import { asKubernetesObject } from "../objects/source-object.ts";
import { createObjectStore } from "./object-store.ts";
import { createReads, getResourceKey, type ReadResource, withApiVersion } from "./reads.ts";
import { isNamespaced } from "./served-resources.ts";

/**
 * A read-only, in-memory cluster with the objects that the user has given to `gatewright review`. These may be only
 * part of the real cluster, so a read that they can't answer fails, and is recorded as missing.
 * @internal
 */
export interface GivenCluster {
  readonly connection: ClusterConnection;
  /** Whether the cluster has no other objects than the given ones. */
  readonly isNew: boolean;
  /** Returns the stored object with the same name and namespace, in exactly this version of the resource. */
  find(resource: string, object: AdmissionObject): AdmissionObject | undefined;
  put(resource: string, object: AdmissionObject): void;
  /** Removes an object. Later reads report it as not found. */
  remove(resource: string, object: AdmissionObject): void;
  /** Returns whether all objects of a resource are given, in the whole cluster or at least in `namespace`. */
  isComplete(resource: string, namespace?: string): boolean;
  /** Declares that all objects of a resource are given. */
  setComplete(resource: string): void;
  /** Declares that all objects in a namespace are given. */
  setNamespaceComplete(namespace: string): void;
  /** Declares that an API version has only these resources, such as `widgets`. Its other resources have no objects. */
  setServed(apiVersion: string, names: readonly string[]): void;
  /** Returns the missing resources that plugins tried to read since the last call, by plugin. */
  takeMissing(): ReadonlyMap<string, ReadonlySet<string>>;
}

/**
 * Creates an empty simulated cluster for `gatewright review`.
 *
 * @param username - user name of the server
 * @param namespace - namespace of the server
 * @param options.isNew - whether the cluster has no other objects than the given ones
 * @internal
 */
export function createGivenCluster(username: string, namespace: string, { isNew = false } = {}): GivenCluster {
  return new InMemoryGivenCluster(username, namespace, isNew);
}

class InMemoryGivenCluster implements GivenCluster {
  readonly connection: ClusterConnection;
  readonly isNew: boolean;
  /** The objects by group and resource, in the version that was given last. */
  readonly #store = createObjectStore((object) => object);
  /** The same objects by API version, because an object can be given in several versions with different fields. */
  readonly #storeByVersion = createObjectStore((object) => object);
  readonly #reads = createReads(
    this.#store,
    (object, resource) =>
      this.#storeByVersion.get(getResourceKey(resource), object.metadata.name, object.metadata.namespace) ??
      withApiVersion(object, resource),
  );
  readonly #completeResources = new Set<string>();
  readonly #completeNamespaces = new Set<string>();
  /** The keys of removed objects, which are known not to exist even if their resource is incomplete. */
  readonly #removed = new Set<string>();
  /** Resource names by API version. */
  readonly #served = new Map<string, readonly string[]>();
  #missing = new Map<string, Set<string>>();

  constructor(username: string, namespace: string, isNew: boolean) {
    this.isNew = isNew;
    this.connection = this.#connect(username, namespace);
  }

  find(resource: string, { metadata }: AdmissionObject): AdmissionObject | undefined {
    return this.#storeByVersion.get(resource, metadata?.name, metadata?.namespace) as AdmissionObject | undefined;
  }

  put(resource: string, object: AdmissionObject): void {
    // Skip an object that has only `generateName`, because plugins can't know its name.
    if (object.metadata?.name === undefined) return;
    this.#store.put(toReadResource(resource).id, asKubernetesObject(object));
    this.#storeByVersion.put(resource, asKubernetesObject(object));
    this.#removed.delete(toObjectKey(resource, object.metadata.name, object.metadata.namespace));
  }

  remove(resource: string, object: AdmissionObject): void {
    if (object.metadata?.name === undefined) return;
    this.#store.remove(toReadResource(resource).id, asKubernetesObject(object));
    this.#storeByVersion.remove(resource, asKubernetesObject(object));
    this.#removed.add(toObjectKey(resource, object.metadata.name, object.metadata.namespace));
  }

  isComplete(resource: string, namespace?: string): boolean {
    if (this.isNew || this.#isNotServed(resource) || this.#completeResources.has(resource)) return true;
    return namespace !== undefined && this.#completeNamespaces.has(namespace);
  }

  setComplete(resource: string): void {
    this.#completeResources.add(resource);
  }

  setNamespaceComplete(namespace: string): void {
    this.#completeNamespaces.add(namespace);
  }

  setServed(apiVersion: string, names: readonly string[]): void {
    this.#served.set(apiVersion, names);
  }

  takeMissing(): ReadonlyMap<string, ReadonlySet<string>> {
    const missing = this.#missing;
    this.#missing = new Map();
    return missing;
  }

  #connect(username: string, serverNamespace: string): ClusterConnection {
    const rejectWrite = () => Promise.reject(new Error("gatewright review is read-only"));
    return {
      url: "https://given.invalid",
      namespace: serverNamespace,
      username: async () => username,
      listResources: async (apiVersion) => this.#served.get(apiVersion) ?? [],
      listVersions: () => Promise.reject(new Error("gatewright review doesn't know the versions of an API group")),
      get: async (resource, name, { namespace, plugin } = {}) => {
        if (this.#isNotServed(resource)) return undefined;
        const object = this.#reads.get(toReadResource(resource), name, namespace);
        const isGiven = this.#storeByVersion.get(resource, name, namespace) !== undefined;
        if (isGiven || this.isComplete(resource, namespace)) return object && toFrozenCopy(object);
        if (this.#removed.has(toObjectKey(resource, name, namespace))) return undefined;
        throw this.#recordMissing(resource, plugin);
      },
      list: async (resource, { namespace, name, labelSelector, plugin, signal } = {}) => {
        // A list without a plugin comes from the cache. Never answer it, so that the cache stays unfilled and every
        // read reaches this connection.
        if (plugin === undefined) return untilAborted(signal);
        if (!this.isComplete(resource, namespace)) throw this.#recordMissing(resource, plugin);
        const items = this.#isNotServed(resource)
          ? []
          : this.#reads.list(toReadResource(resource), { namespace, name, labelSelector });
        return { items: items.map(toFrozenCopy), resourceVersion: "1" };
      },
      watch: (_resource, { signal }) => untilAborted(signal),
      // Report access reviews as missing, because only a real cluster can answer `context.can`.
      create: (resource, _object, { plugin }) =>
        resource === ACCESS_REVIEWS ? Promise.reject(this.#recordMissing(resource, plugin)) : rejectWrite(),
      update: rejectWrite,
      apply: rejectWrite,
      delete: rejectWrite,
      close: async () => {},
    };
  }

  #isNotServed(resource: string): boolean {
    const slash = resource.lastIndexOf("/");
    const names = this.#served.get(resource.slice(0, slash));
    return names !== undefined && !names.includes(resource.slice(slash + 1));
  }

  /** Records that a plugin needs a resource that isn't given, and returns the error for its read. */
  #recordMissing(resource: string, plugin = ""): ClusterError {
    this.#missing.set(plugin, (this.#missing.get(plugin) ?? new Set()).add(resource));
    // The object may exist in the real cluster, so reporting "not found" could be wrong.
    return new ClusterError(`${resource} were not provided`, { status: 0, reason: "Unreachable" });
  }
}

const frozenCopies = new WeakMap<KubernetesObject, KubernetesObject>();

/** Copies an object only when a plugin reads it, because most are never read. */
function toFrozenCopy(object: KubernetesObject): KubernetesObject {
  const copy = frozenCopies.get(object) ?? toFrozenData(object);
  frozenCopies.set(object, copy);
  return copy;
}

function toObjectKey(resource: string, name: string, namespace = ""): string {
  return `${resource} ${namespace}/${name}`;
}

/** Unlike a fake cluster, this one accepts all resources, because their definitions can be missing. */
function toReadResource(key: string): ReadResource {
  const { group, version, resource } = splitResourceKey(key);
  const apiVersion = toApiVersion(group, version);
  return { id: `${group}/${resource}`, apiVersion, namespaced: isNamespaced(group, resource) };
}

function untilAborted(signal: AbortSignal | undefined): Promise<never> {
  return new Promise((_, reject) => {
    signal?.addEventListener("abort", () => reject(signal.reason));
  });
}
