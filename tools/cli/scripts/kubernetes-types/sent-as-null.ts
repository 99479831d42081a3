/**
 * Optional fields and required scalars that kube-apiserver sends as `null` if they are not set.
 *
 * Go writes a nil slice, map or pointer as `null` if its JSON tag has no `omitempty`. OpenAPI does not show such tags.
 * `schema-files.ts` derives the required lists, maps and objects that can be null. This list has all other fields.
 * Source: the tags in `k8s.io/api` v0.36.3 and `k8s.io/apiextensions-apiserver` v0.36.3
 * The list applies to all versions of a group.
 */
export const sentAsNull: Readonly<Record<string, readonly string[]>> = {
  "admissionregistration MutatingWebhook": ["sideEffects"],
  "admissionregistration ValidatingWebhook": ["sideEffects"],
  "apiextensions CustomResourceDefinitionStatus": ["conditions", "storedVersions"],
  "authentication TokenRequestSpec": ["audiences", "boundObjectRef", "expirationSeconds"],
  "autoscaling HorizontalPodAutoscalerStatus": ["currentMetrics"],
  "certificates CertificateSigningRequestSpec": ["request"],
  "core AzureFilePersistentVolumeSource": ["secretNamespace"],
  "core ContainerImage": ["names"],
  "core GRPCAction": ["service"],
  "core ProjectedVolumeSource": ["sources"],
  "core TypedLocalObjectReference": ["apiGroup"],
  "core TypedObjectReference": ["apiGroup"],
  "discovery EndpointSlice": ["endpoints", "ports"],
  "flowcontrol LimitedPriorityLevelConfiguration": ["nominalConcurrencyShares"],
  "flowcontrol ResourcePolicyRule": ["namespaces"],
  "networking HTTPIngressPath": ["pathType"],
  "networking IngressClassParametersReference": ["scope"],
  "rbac ClusterRole": ["rules"],
  "rbac Role": ["rules"],
  "resource AllocatedDeviceStatus": ["conditions"],
  "resource CapacityRequestPolicy": ["default"],
  "resource DeviceClaim": ["requests"],
  "storage CSINodeDriver": ["topologyKeys"],
};
