// The names are from the API server's bootstrap policy (kubernetes/plugin/pkg/auth/authorizer/rbac/bootstrappolicy/
// controller_policy.go and namespace_policy.go), including controllers behind feature gates.
const CONTROLLER_SERVICE_ACCOUNTS = [
  "attachdetach-controller",
  "bootstrap-signer",
  "certificate-controller",
  "cloud-provider",
  "clusterrole-aggregation-controller",
  "cronjob-controller",
  "daemon-set-controller",
  "deployment-controller",
  "device-taint-eviction-controller",
  "disruption-controller",
  "endpoint-controller",
  "endpointslice-controller",
  "endpointslicemirroring-controller",
  "ephemeral-volume-controller",
  "evictionrequest-controller",
  "expand-controller",
  "generic-garbage-collector",
  "horizontal-pod-autoscaler",
  "imperative-eviction-responder-controller",
  "job-controller",
  "kube-apiserver-serving-clustertrustbundle-publisher",
  "kube-service-serving-signer",
  "leader-election-controller",
  "legacy-service-account-token-cleaner",
  "namespace-controller",
  "node-controller",
  "persistent-volume-binder",
  "pod-garbage-collector",
  "podcertificaterequestcleaner",
  "podgroup-protection-controller",
  "pv-protection-controller",
  "pvc-protection-controller",
  "replicaset-controller",
  "replication-controller",
  "resource-claim-controller",
  "resourcepoolstatusrequest-controller",
  "resourcequota-controller",
  "root-ca-cert-publisher",
  "route-controller",
  "selinux-warning-controller",
  "service-account-controller",
  "service-cidrs-controller",
  "service-controller",
  "statefulset-controller",
  "storage-version-garbage-collector",
  "storage-version-migrator-controller",
  "token-cleaner",
  "ttl-after-finished-controller",
  "ttl-controller",
  "validatingadmissionpolicy-status-controller",
  "volumeattributesclass-protection-controller",
];

/**
 * Usernames of the built-in Kubernetes components and controllers, for use in `exemptUsernames`. This list is narrower
 * than the group of all service accounts in kube-system.
 *
 * **Warning: controllers act on behalf of users, so exempting a controller also exempts those users.** With the role
 * `edit`, a user can make:
 *
 * - the garbage collector delete an object, by adding a dangling owner reference to it;
 * - workload controllers create any Pod or PersistentVolumeClaim;
 * - the autoscaler scale a workload;
 * - the Deployment controller replace a Pod template, with the annotation `deprecated.deployment.rollback.to`.
 *
 * Exempt controllers only if you also validate the request that triggers them. For example, a hook that denies DELETE
 * must also deny changes to `metadata.ownerReferences`.
 */
export const SYSTEM_CONTROLLERS: readonly string[] = [
  "system:apiserver",
  "system:kube-controller-manager",
  "system:kube-scheduler",
  ...CONTROLLER_SERVICE_ACCOUNTS.map((name) => `system:serviceaccount:kube-system:${name}`),
];
