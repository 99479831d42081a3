import { type KubernetesObject, parseLabelSelector } from "@gatewright/core";
import { createStore, type Store } from "@gatewright/core/cluster";

/** Selects objects of one resource, as the parameters of a list request do. */
export interface Selection {
  readonly namespace?: string | undefined;
  readonly name?: string | undefined;
  readonly labelSelector?: string | undefined;
}

/** Stores objects in memory, by resource. Like etcd, it doesn't validate them. */
export interface ObjectStore {
  get(resource: string, name: string | undefined, namespace: string | undefined): KubernetesObject | undefined;
  list(resource: string, selection?: Selection): readonly KubernetesObject[];
  put(resource: string, object: KubernetesObject): void;
  remove(resource: string, object: KubernetesObject): void;
}

/** @param transform - what is stored of an object. @default a frozen copy */
export function createObjectStore(transform?: (object: KubernetesObject) => KubernetesObject): ObjectStore {
  const stores = new Map<string, Store>();
  return {
    get: (resource, name = "", namespace) => stores.get(resource)?.get(name, namespace),
    list(resource, { namespace, name, labelSelector } = {}) {
      const matches = labelSelector === undefined ? undefined : parseLabelSelector(labelSelector);
      const objects = stores.get(resource)?.list(namespace, matches) ?? [];
      return name === undefined ? objects : objects.filter(({ metadata }) => metadata?.name === name);
    },
    put(resource, object) {
      const store = stores.get(resource) ?? createStore(transform);
      stores.set(resource, store);
      store.apply({ type: "ADDED", object });
    },
    remove: (resource, object) => stores.get(resource)?.apply({ type: "DELETED", object }),
  };
}
