import { toFrozenData } from "../../../json/freeze.ts";
import { isEqualData } from "../../../json/values.ts";
import type { Labels } from "../../../k8s/label-selector.ts";
import type { KubernetesObject } from "../../../k8s/object.ts";
import type { Transform, WatchEvent } from "../../../plugin/connection.ts";
import type { OnResize } from "./cache-memory.ts";
import { estimateBytes } from "./estimate-bytes.ts";

/**
 * A function that is called for each change of a stored object. `before` is undefined for a new object, and `after` is
 * undefined for a deleted object.
 * @internal
 */
export type OnObjectChanged = (before: KubernetesObject | undefined, after: KubernetesObject | undefined) => void;

/** Stores a copy of one Kubernetes resource's objects in memory. @internal */
export interface Store {
  get(name: string, namespace?: string): KubernetesObject | undefined;
  /** Returns the objects whose labels match, from one namespace or from all. The list is frozen. */
  list(namespace?: string, matches?: (labels: Labels) => boolean): readonly KubernetesObject[];
  size(): number;
  /** Replaces all stored objects with the objects of a new list. */
  replace(items: readonly KubernetesObject[]): void;
  apply(event: WatchEvent): void;
  /**
   * Calls `listener` for each object that a watch event or a new list changes.
   *
   * @returns a function that ends the subscription
   */
  subscribe(listener: OnObjectChanged): () => void;
}

/** Kubernetes objects by their namespace, and then by their name. Cluster-scoped objects have the namespace `""`. */
type Namespaces = Map<string, Map<string, KubernetesObject>>;

/**
 * Creates an empty store.
 *
 * @param transform - converts each object before it is stored, and must be idempotent
 * @param onResize - called whenever the size of the stored objects changes
 * @internal
 */
export function createStore(transform: Transform = toFrozenObject, onResize?: OnResize): Store {
  let namespaces: Namespaces = new Map();
  let snapshot: readonly KubernetesObject[] | undefined;
  const getSnapshot = () => {
    snapshot ??= Object.freeze([...namespaces.values()].flatMap((objects) => [...objects.values()]));
    return snapshot;
  };
  let storedBytes = 0;
  const measure = (object: KubernetesObject | undefined) => (object && onResize ? estimateBytes(object) : 0);
  const resize = (bytes: number) => {
    storedBytes += bytes;
    onResize?.(bytes);
  };
  const subscribers = new Set<OnObjectChanged>();
  const notify: OnObjectChanged = (before, after) => {
    // Skip unchanged objects after a relist. Compare by content, because an etcd restore can reuse resourceVersions.
    if (before && after && isEqualData(before, after)) return;
    for (const listener of subscribers) listener(before, after);
  };
  return {
    get: (name, namespace = "") => namespaces.get(namespace)?.get(name),
    list(namespace, matches) {
      const objects = namespace === undefined ? getSnapshot() : [...(namespaces.get(namespace)?.values() ?? [])];
      if (matches === undefined) return Object.freeze(objects);
      return Object.freeze(objects.filter(({ metadata }) => matches(metadata?.labels)));
    },
    size: () => getSnapshot().length,
    replace(items) {
      const replaced: Namespaces = new Map();
      const stored = items.map(transform);
      for (const item of stored) put(replaced, item);
      resize(stored.reduce((bytes, item) => bytes + measure(item), -storedBytes));
      const previous = namespaces;
      namespaces = replaced;
      snapshot = undefined;
      if (subscribers.size === 0) return;
      // Remove each listed object from `previous`, so that only the deleted objects remain.
      for (const item of stored) notify(remove(previous, item), item);
      for (const objects of previous.values()) {
        for (const object of objects.values()) notify(object, undefined);
      }
    },
    apply({ type, object }) {
      if (type === "BOOKMARK") return;
      snapshot = undefined;
      const item = transform(object);
      const after = type === "DELETED" ? undefined : item;
      const before = after ? put(namespaces, after) : remove(namespaces, item);
      resize(measure(after) - measure(before));
      notify(after ? before : (before ?? item), after);
    },
    subscribe(listener) {
      subscribers.add(listener);
      return () => void subscribers.delete(listener);
    },
  };
}

/** Deletes `managedFields` from the object to save memory, and returns a frozen copy. Skips frozen objects. */
export function toFrozenObject(object: KubernetesObject): KubernetesObject {
  if (Object.isFrozen(object)) return object;
  if (object.metadata !== undefined) delete object.metadata.managedFields;
  return toFrozenData(object);
}

/** Stores an object, and returns the previous version of the object. */
function put(namespaces: Namespaces, object: KubernetesObject): KubernetesObject | undefined {
  const { name, namespace } = getKey(object);
  let objects = namespaces.get(namespace);
  if (objects === undefined) {
    objects = new Map();
    namespaces.set(namespace, objects);
  }
  const before = objects.get(name);
  objects.set(name, object);
  return before;
}

/** Removes an object from the store, and returns its stored version. */
function remove(namespaces: Namespaces, object: KubernetesObject): KubernetesObject | undefined {
  const { name, namespace } = getKey(object);
  const objects = namespaces.get(namespace);
  const before = objects?.get(name);
  objects?.delete(name);
  if (objects?.size === 0) namespaces.delete(namespace);
  return before;
}

function getKey({ metadata }: KubernetesObject): { name: string; namespace: string } {
  const { name, namespace = "" } = metadata ?? {};
  if (name === undefined) throw new TypeError("the API server sent an object without a name");
  return { name, namespace };
}
