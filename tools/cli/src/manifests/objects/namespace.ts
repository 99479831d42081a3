import type { ObjectToWrite } from "@gatewright/core";
import type { Installation } from "../installation.ts";
import { clusterScopedMetadata, namespacedMetadata } from "./metadata.ts";

// Tells Argo CD, Flux and Helm to keep the Namespace, because deleting it deletes whatever else has been put there.
const KEEP_ANNOTATIONS = {
  "argocd.argoproj.io/compare-options": "IgnoreExtraneous",
  "argocd.argoproj.io/sync-options": "Prune=false,Delete=false",
  "helm.sh/resource-policy": "keep",
  "kustomize.toolkit.fluxcd.io/prune": "disabled",
};

/** Returns the strictest Pod Security level that allows the server's Pods. */
export function getPodSecurityLevel({ hostNetwork }: Pick<Installation, "hostNetwork">): string {
  return hostNetwork ? "privileged" : "restricted";
}

export function createNamespace(installation: Installation) {
  const { name, labels } = clusterScopedMetadata(installation, installation.namespace);
  const podSecurityLabels = ["enforce", "audit", "warn"].map((mode) => [
    `pod-security.kubernetes.io/${mode}`,
    getPodSecurityLevel(installation),
  ]);
  return {
    apiVersion: "v1",
    kind: "Namespace",
    metadata: { name, labels: { ...labels, ...Object.fromEntries(podSecurityLabels) }, annotations: KEEP_ANNOTATIONS },
  };
}

/**
 * Returns a ResourceQuota that allows pods with the server's PriorityClass. Without this quota, some clusters reject
 * system PriorityClasses outside of `kube-system`.
 */
export function createResourceQuota(installation: Installation) {
  return {
    apiVersion: "v1",
    kind: "ResourceQuota",
    metadata: namespacedMetadata(installation),
    spec: {
      // High enough for every rollout.
      hard: { pods: "1k" },
      // Necessary if `limitedResources` of the ResourceQuota admission plugin contains the PriorityClass.
      scopeSelector: {
        matchExpressions: [
          {
            scopeName: "PriorityClass",
            operator: "In",
            values: [installation.priorityClassName],
          },
        ],
      },
    },
  } as const satisfies ObjectToWrite<"v1/resourcequotas">;
}
