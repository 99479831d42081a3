// Tells what Helm, Argo CD or Flux still manages from what they leave behind. Both have the tool's mark.

import { type KubernetesObject, matchesLabelSelector } from "@gatewright/core";
import { selectorLabels } from "../../manifests/objects/metadata.ts";
import { findTool, isRbac, type Server } from "../own-objects.ts";

/**
 * Returns the objects that a tool still manages, and would restore.
 *
 * @param objects - the server's webhook configurations, and the objects of its manifests
 */
export function selectManaged(objects: readonly KubernetesObject[]): KubernetesObject[] {
  const marked = objects.filter((object) => findTool(object) !== undefined);
  // A tool that has uninstalled the server has deleted the Deployment.
  if (objects.some(({ kind }) => kind === "Deployment")) return marked;
  // Argo CD leaves objects that have an owner. The cluster-wide roles always do, and we delete them last.
  const isAfterArgoCd = marked.some((object) => isRbac(object) && isClusterScoped(object) && hasArgoCdMark(object));
  const isLeftover = (object: KubernetesObject): boolean =>
    isNeverPruned(object) || (isAfterArgoCd && hasArgoCdMark(object) && (isRbac(object) || isClusterScoped(object)));
  return marked.filter((object) => !isLeftover(object));
}

/** Returns whether an object belongs to the server, even if Helm has replaced the `managed-by` label. */
export function hasSelectorLabels({ metadata }: KubernetesObject, server: Server): boolean {
  return matchesLabelSelector({ matchLabels: selectorLabels(server) }, metadata.labels);
}

/** The manifests tell the tools to keep each version's ConfigMap. */
function isNeverPruned({ kind, metadata }: KubernetesObject): boolean {
  return kind === "ConfigMap" && metadata.annotations?.["kustomize.toolkit.fluxcd.io/prune"] === "disabled";
}

function hasArgoCdMark({ metadata }: KubernetesObject): boolean {
  return metadata.annotations?.["argocd.argoproj.io/tracking-id"] !== undefined;
}

function isClusterScoped({ metadata }: KubernetesObject): boolean {
  return metadata.namespace === undefined;
}
