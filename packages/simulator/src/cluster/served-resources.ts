import { builtinResources, type KubernetesObject } from "@gatewright/core";
import { getPlural, parseResourceKey } from "@gatewright/core/k8s";
import { badRequest, notServed, formatResource } from "./errors.ts";
import type { ReadResource } from "./reads.ts";

/** The definition of a custom resource in a fake Kubernetes cluster. */
export interface FakeCustomResource {
  kind: string;
  /** @default true */
  namespaced?: boolean;
}

/** A resource that a fake Kubernetes cluster has, such as `apps/v1/deployments`. */
export interface FakeResource extends ReadResource {
  /** The resource as the API server writes it, such as `deployments.apps`. */
  readonly groupResource: string;
  readonly namespaced: boolean;
  readonly subresource: string | undefined;
}

/**
 * Creates an index of the resources in a fake Kubernetes cluster: all built-in resources, and the resources in
 * `custom`.
 */
export function createDirectory(custom: Readonly<Record<string, FakeCustomResource>>) {
  return {
    /** @throws ClusterError 404 for a resource that is not served */
    find(key: string): FakeResource {
      const parts = parseResourceKey(key);
      if (parts === undefined) throw new TypeError(`"${key}" is not a resource: write it like "v1/configmaps"`);
      const { group, version, resource, subresource } = parts;
      const apiVersion = group === "" ? version : `${group}/${version}`;
      const own = custom[`${apiVersion}/${resource}`];
      const namespaced = own ? (own.namespaced ?? true) : isNamespaced(group, resource);
      if (namespaced === undefined) {
        const plural = getPlural(resource);
        throw notServed(
          isNamespaced(group, plural) === undefined
            ? `${key} is not a built-in resource: add it to createFakeCluster({ customResources })`
            : `did you mean "${apiVersion}/${plural}"?`,
        );
      }
      const groupResource = formatResource(group, resource);
      return { id: `${group}/${resource}`, apiVersion, groupResource, namespaced, subresource };
    },
    /** Returns the names of all resources in an API version, such as `deployments` and `deployments/scale`. */
    list(apiVersion: string): string[] {
      const builtin = builtinResources
        .filter(({ group, versions }) =>
          versions.some((version) => [group, version].filter(Boolean).join("/") === apiVersion),
        )
        .flatMap(({ resource, subresources }) => [
          resource,
          ...subresources.map((subresource) => `${resource}/${subresource}`),
        ]);
      const prefix = `${apiVersion}/`;
      const own = Object.keys(custom).filter((key) => key.startsWith(prefix));
      return [...builtin, ...own.map((key) => key.slice(prefix.length))];
    },
    /** Returns the key of an object's resource, such as `apps/v1/deployments`. */
    keyOf({ apiVersion, kind }: KubernetesObject): string {
      if (apiVersion === undefined || kind === undefined) {
        throw badRequest("an object needs apiVersion and kind");
      }
      const own = Object.entries(custom).find(
        ([key, definition]) => definition.kind === kind && key.startsWith(`${apiVersion}/`),
      );
      return own?.[0] ?? `${apiVersion}/${getPlural(kind)}`;
    },
  };
}

/** Returns undefined for a resource that is not built in. */
export function isNamespaced(group: string, resource: string): boolean | undefined {
  return builtinResources.find((builtin) => builtin.group === group && builtin.resource === resource)?.namespaced;
}
