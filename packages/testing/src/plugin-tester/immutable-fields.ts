import type { AdmissionRequest } from "@gatewright/core";
import jsonPatch from "fast-json-patch";
import type { AdmissionResult } from "../admission/admit.ts";
import { isEqualJson } from "../admission/json.ts";

/** Matches the fields that no update can change, as JSON Pointers, by API group and resource. */
export const immutableFields: Readonly<Record<string, RegExp>> = {
  "/persistentvolumeclaims": /^\/spec\/(?!resources\/|volumeAttributesClassName$)/,
  // All fields but these are immutable: they contain the volume's source.
  "/persistentvolumes":
    /^\/spec\/(?!accessModes|capacity|claimRef|mountOptions|nodeAffinity|persistentVolumeReclaimPolicy|storageClassName)/,
  "/pods":
    /^\/spec\/(?!(?:initC|c)ontainers\/\d+\/image$|activeDeadlineSeconds$|tolerations\/|terminationGracePeriodSeconds$)/,
  "/secrets": /^\/type$/,
  "/services": /^\/spec\/clusterIP/,
  "apps/daemonsets": /^\/spec\/selector\b/,
  "apps/deployments": /^\/spec\/selector\b/,
  "apps/replicasets": /^\/spec\/selector\b/,
  "apps/statefulsets": /^\/spec\/(?:selector|serviceName|podManagementPolicy|volumeClaimTemplates)\b/,
  "batch/jobs": /^\/spec\/(?:selector|template|completions|completionMode|podFailurePolicy)\b/,
  "networking.k8s.io/ingressclasses": /^\/spec\/controller$/,
  "node.k8s.io/runtimeclasses": /^\/handler$/,
  "rbac.authorization.k8s.io/clusterrolebindings": /^\/roleRef\b/,
  "rbac.authorization.k8s.io/rolebindings": /^\/roleRef\b/,
  "scheduling.k8s.io/priorityclasses": /^\/(?:value|preemptionPolicy)$/,
  "storage.k8s.io/storageclasses": /^\/(?:provisioner|parameters|reclaimPolicy|volumeBindingMode)\b/,
};

/**
 * Returns the path of an immutable field that a plugin changed in an UPDATE, such as `/spec/storageClassName`. The API
 * server refuses such an update.
 */
export function findImmutableChange(
  { operation, resource, subResource, oldObject }: AdmissionRequest,
  { object, patches }: Pick<AdmissionResult, "object" | "patches">,
): string | undefined {
  const fields = immutableFields[`${resource.group}/${resource.resource}`];
  if (operation !== "UPDATE" || subResource !== undefined || fields === undefined) return undefined;
  const get = (document: unknown, path: string): unknown => jsonPatch.getValueByPointer(document, path);
  return patches
    .flatMap(({ patch }) => patch.map(({ path }) => path))
    .find((path) => fields.test(path) && !isEqualJson(get(object, path), get(oldObject, path)));
}
