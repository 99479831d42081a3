import { getPlural } from "@gatewright/core/k8s";

/** A Kubernetes resource, with the names that webhook rules and manifests need. */
export interface Resource {
  /** `""` is the core group. */
  readonly group: string;
  readonly version: string;
  /** Plural name in lower case, such as `deployments`. */
  readonly resource: string;
  /** Such as `Deployment`. */
  readonly kind: string;
}

/** Built-in kinds of Kubernetes objects that webhooks receive, by API version. Beta versions are left out. */
const builtinKinds: Readonly<Record<string, string>> = {
  v1: "ConfigMap Endpoints Event LimitRange Namespace Node PersistentVolume PersistentVolumeClaim Pod PodTemplate ReplicationController ResourceQuota Secret Service ServiceAccount",
  "apiextensions.k8s.io/v1": "CustomResourceDefinition",
  "apiregistration.k8s.io/v1": "APIService",
  "apps/v1": "ControllerRevision DaemonSet Deployment ReplicaSet StatefulSet",
  "autoscaling/v1": "HorizontalPodAutoscaler",
  "autoscaling/v2": "HorizontalPodAutoscaler",
  "batch/v1": "CronJob Job",
  "certificates.k8s.io/v1": "CertificateSigningRequest ClusterTrustBundle PodCertificateRequest",
  "coordination.k8s.io/v1": "Lease",
  "discovery.k8s.io/v1": "EndpointSlice",
  "events.k8s.io/v1": "Event",
  "flowcontrol.apiserver.k8s.io/v1": "FlowSchema PriorityLevelConfiguration",
  "networking.k8s.io/v1": "IPAddress Ingress IngressClass NetworkPolicy ServiceCIDR",
  "node.k8s.io/v1": "RuntimeClass",
  "policy/v1": "PodDisruptionBudget",
  "rbac.authorization.k8s.io/v1": "ClusterRole ClusterRoleBinding Role RoleBinding",
  "resource.k8s.io/v1": "DeviceClass DeviceTaintRule ResourceClaim ResourceClaimTemplate ResourceSlice",
  "scheduling.k8s.io/v1": "PriorityClass",
  "storage.k8s.io/v1": "CSIDriver CSINode CSIStorageCapacity StorageClass VolumeAttachment VolumeAttributesClass",
  "storagemigration.k8s.io/v1": "StorageVersionMigration",
};

/** Built-in resources of Kubernetes, by names such as `apps/v1/deployments`. */
export const builtinResources: ReadonlyMap<string, Resource> = new Map(
  Object.entries(builtinKinds).flatMap(([apiVersion, kinds]) =>
    kinds.split(" ").map((kind) => {
      const resource = getPlural(kind);
      const [version = "", group = ""] = apiVersion.split("/").toReversed();
      return [`${apiVersion}/${resource}`, { group, version, resource, kind }];
    }),
  ),
);

/** The values of `disableDefaultExclusions`, by `group/resource` or by a whole group. The core group is empty. */
const EXCLUSIONS = new Map([
  ["/nodes", "nodes"],
  ["storage.k8s.io/csinodes", "nodes"],
  ["certificates.k8s.io/certificatesigningrequests", "certificatesigningrequests"],
  ["coordination.k8s.io/leases", "leases"],
  ["authentication.k8s.io", "reviews"],
  ["authorization.k8s.io", "reviews"],
]);

/**
 * Checks that the webhook of a new project gets the requests for a resource.
 *
 * @throws Error with the reason, if the webhook would not get them
 */
export function assertReviewable({ group, resource }: Pick<Resource, "group" | "resource">): void {
  if (group === "admissionregistration.k8s.io") {
    throw new Error(`the API server never calls webhooks for ${resource}: choose another resource`);
  }
  const exclusion = EXCLUSIONS.get(`${group}/${resource}`) ?? EXCLUSIONS.get(group);
  if (exclusion === undefined) return;
  if (exclusion === "reviews") {
    throw new Error(`as of Kubernetes 1.37, the API server sends ${resource} to no webhook: choose another resource`);
  }
  throw new Error(
    `webhooks don't receive ${resource} by default, because an outage of the webhook could stop the cluster: ` +
      `choose another resource. To review ${resource} later, give them a webhook of their own with ` +
      `disableDefaultExclusions: ["${exclusion}"], and also set that in the webhook option of the plugin's test`,
  );
}

/** Matches the API group of a custom resource, such as `example.com`. Such a group has at least one dot. */
const GROUP = /^[a-z0-9][-a-z0-9]*(?:\.[a-z0-9][-a-z0-9]*)+$/;
const VERSION = /^v\d[-a-z0-9]*$/;
const PLURAL = /^[a-z][-a-z0-9]*$/;

/**
 * Parses the name of a resource, such as `apps/v1/deployments`. Returns no `kind` for a custom resource, because its
 * kind is not known.
 *
 * @throws Error with the reason, if there is no such resource
 */
export function parseResource(text: string): Omit<Resource, "kind"> & { readonly kind?: string } {
  const known = builtinResources.get(text);
  if (known !== undefined) return known;
  const [resource = "", version = "", group = "", ...extraSegments] = text.split("/").toReversed();
  const isWellFormed =
    GROUP.test(group) && VERSION.test(version) && PLURAL.test(resource) && extraSegments.length === 0;
  const isBuiltinApi = `${group}/${version}` in builtinKinds;
  if (isWellFormed && !isBuiltinApi) return { group, version, resource };
  const plural = getPlural(resource);
  const suggestion = [...builtinResources.keys()].find(
    (key) => key.endsWith(`/${resource.toLowerCase()}`) || key.endsWith(`/${plural}`),
  );
  const hint = suggestion === undefined ? "use a name such as apps/v1/deployments or v1/pods" : `write ${suggestion}`;
  throw new Error(`"${text}" is not a resource: ${hint}`);
}
