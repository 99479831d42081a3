import type { AdmissionObject } from "@gatewright/core";
import { asString, getPath, getPlural } from "@gatewright/core/k8s";
import type { ClusterObjects } from "../objects/cluster-objects.ts";

export interface ObjectResource {
  /** `apps/v1/deployments` */
  readonly resource: string;
  readonly isNamespaced: boolean;
  /** Whether neither a CRD nor the object says if it's namespaced. */
  readonly isGuess: boolean;
}

/** Matches kinds like `ClusterIssuer`, and Kubernetes' own classes, such as `GatewayClass`. Others' can be namespaced. */
const LIKELY_CLUSTER_SCOPED = / Cluster[A-Z]|\.k8s\.io \w+Class$/;

export type ResourceLookup = (object: AdmissionObject) => ObjectResource;

/**
 * Returns a function that finds the API resource of an object, such as `apps/v1/deployments`. For custom resources, the
 * function uses the CustomResourceDefinitions in `objects`.
 *
 * @param ruleResources - the names of resources in the rules of plugins, such as `deployments`
 */
export function createResourceLookup(objects: ClusterObjects, ruleResources: ReadonlySet<string>): ResourceLookup {
  const plurals = new Map(
    objects.list("CustomResourceDefinition").map(({ object }) => {
      const getText = (...path: string[]) => asString(getPath(object, "spec", ...path));
      return [`${getText("group")}/${getText("names", "kind")}`, getText("names", "plural")];
    }),
  );
  return ({ apiVersion = "", kind = "", metadata }) => {
    const group = apiVersion.includes("/") ? (apiVersion.split("/")[0] ?? "") : "";
    // Without a CRD, prefer a resource in the rules that is spelled like the kind, as with `Redis`, to a guessed
    // plural.
    const name = kind.toLowerCase();
    const plural = plurals.get(`${group}/${kind}`) ?? (ruleResources.has(name) ? name : getPlural(kind));
    const isNamespaced = objects.getResource(group, plural)?.namespaced ?? (metadata?.namespace ? true : undefined);
    return {
      resource: `${apiVersion}/${plural}`,
      isNamespaced: isNamespaced ?? !LIKELY_CLUSTER_SCOPED.test(`${group} ${kind}`),
      isGuess: isNamespaced === undefined,
    };
  };
}
