import type { KubernetesObject } from "@gatewright/core";
import { getPlural } from "@gatewright/core/k8s";
import type { ClusterObjects } from "../objects/cluster-objects.ts";
import { asString, getPath } from "../objects/unstructured.ts";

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
export function createResourceLookup(objects: ClusterObjects, ruled: ReadonlySet<string>) {
  const plurals = new Map(
    objects.all("CustomResourceDefinition").map(({ object }) => {
      const getText = (...path: string[]) => asString(getPath(object, "spec", ...path));
      return [`${getText("group")}/${getText("names", "kind")}`, getText("names", "plural")];
    }),
  );
  return ({ apiVersion, kind, metadata }: KubernetesObject): ObjectResource => {
    const group = apiVersion.includes("/") ? (apiVersion.split("/")[0] ?? "") : "";
    // Some kinds have the name of their resource, such as `Redis`.
    const name = kind.toLowerCase();
    const plural = plurals.get(`${group}/${kind}`) ?? (ruled.has(name) ? name : getPlural(kind));
    // An unknown kind is namespaced, unless its name is like `ClusterIssuer`.
    const isUsual = Boolean(metadata?.namespace) || !/^Cluster[A-Z]/.test(kind);
    return {
      resource: `${apiVersion}/${plural}`,
      isNamespaced: objects.resource(group, plural)?.namespaced ?? isUsual,
    };
  };
}
