/**
 * The resources that Kubernetes 1.36 itself serves, including beta versions. The keys are API groups with their
 * versions.
 */
const served: Readonly<Record<string, string>> = {
  // Each resource has the form `C:resource(subresources)@versions`. `C:` marks a cluster-scoped resource. `@versions`
  // replaces the versions of the group.
  " v1":
    "bindings configmaps endpoints events limitranges C:namespaces(finalize,status) C:nodes(proxy,status) persistentvolumeclaims(status) C:persistentvolumes(status) pods(attach,binding,ephemeralcontainers,eviction,exec,log,portforward,proxy,resize,status) podtemplates replicationcontrollers(scale,status) resourcequotas(status) secrets serviceaccounts(token) services(proxy,status) C:componentstatuses",
  "admissionregistration.k8s.io v1":
    "C:mutatingadmissionpolicies@v1,v1beta1 C:mutatingadmissionpolicybindings@v1,v1beta1 C:mutatingwebhookconfigurations C:validatingadmissionpolicies(status) C:validatingadmissionpolicybindings C:validatingwebhookconfigurations",
  "apiextensions.k8s.io v1": "C:customresourcedefinitions(status)",
  "apiregistration.k8s.io v1": "C:apiservices(status)",
  "apps v1":
    "controllerrevisions daemonsets(status) deployments(scale,status) replicasets(scale,status) statefulsets(scale,status)",
  "authentication.k8s.io v1": "C:selfsubjectreviews C:tokenreviews",
  "authorization.k8s.io v1":
    "localsubjectaccessreviews C:selfsubjectaccessreviews C:selfsubjectrulesreviews C:subjectaccessreviews",
  "autoscaling v1,v2": "horizontalpodautoscalers(status)",
  "batch v1": "cronjobs(status) jobs(status)",
  "certificates.k8s.io v1": "C:certificatesigningrequests(approval,status)",
  "coordination.k8s.io v1": "leases leasecandidates@v1beta1",
  "discovery.k8s.io v1": "endpointslices",
  "events.k8s.io v1": "events",
  "flowcontrol.apiserver.k8s.io v1": "C:flowschemas(status) C:prioritylevelconfigurations(status)",
  "networking.k8s.io v1":
    "C:ingressclasses ingresses(status) C:ipaddresses@v1,v1beta1 networkpolicies C:servicecidrs(status)@v1,v1beta1",
  "node.k8s.io v1": "C:runtimeclasses",
  "policy v1": "poddisruptionbudgets(status)",
  "rbac.authorization.k8s.io v1": "C:clusterrolebindings C:clusterroles rolebindings roles",
  "resource.k8s.io v1,v1beta1,v1beta2":
    "C:deviceclasses resourceclaims(status) resourceclaimtemplates C:resourceslices C:devicetaintrules(status)@v1beta2",
  "scheduling.k8s.io v1": "C:priorityclasses",
  "storage.k8s.io v1":
    "C:csidrivers C:csinodes csistoragecapacities C:storageclasses C:volumeattachments(status) C:volumeattributesclasses@v1,v1beta1",
};

/** A resource that the API server serves, such as `pods`, with its versions and subresources. */
export interface ServedResource {
  readonly group: string;
  readonly resource: string;
  readonly versions: readonly string[];
  readonly namespaced: boolean;
  readonly subresources: readonly string[];
}

/** All resources that are a part of Kubernetes itself. Custom resources are not included. */
export const builtinResources: readonly ServedResource[] = Object.entries(served).flatMap(
  ([groupVersion, resources]) => {
    const [group = "", versions = ""] = groupVersion.split(" ");
    return resources.split(" ").map((text) => {
      const [, cluster, resource = "", subresources, own] =
        /^(C:)?([a-z]+)(?:\(([a-z,]+)\))?(?:@([a-z0-9,]+))?$/.exec(text) ?? [];
      return {
        group,
        resource,
        versions: (own ?? versions).split(","),
        namespaced: cluster === undefined,
        subresources: subresources?.split(",") ?? [],
      };
    });
  },
);

/** Returns whether the API server stores the objects of a resource. For example, a TokenReview is not stored. */
export function isStored({ resource }: ServedResource): boolean {
  return !/reviews$|^bindings$|^componentstatuses$/.test(resource);
}

// Resources for which the API server calls no webhooks (IsExemptAdmissionConfigurationResource in
// apiserver/pkg/admission/plugin/webhook/predicates/rules/rules.go).
const EXEMPT = /^(?:validating|mutating)(?:webhookconfigurations|admissionpolic(?:ies|ybindings))$/;

/**
 * Returns whether a resource is exempt from all webhooks. Examples are webhook configurations and admission policies.
 */
export function isExempt({ group, resource }: { group: string; resource: string }): boolean {
  return group === "admissionregistration.k8s.io" && EXEMPT.test(resource);
}

/** Returns the name of a resource with its API group and version, such as `apps/v1/deployments`. */
export function resourceKey({ group, resource }: Pick<ServedResource, "group" | "resource">, version: string): string {
  return `${group === "" ? "" : `${group}/`}${version}/${resource}`;
}

/**
 * Guesses the resource name of a kind, such as `ingresses` for `Ingress`. The result is correct for every built-in
 * kind.
 */
export function getPlural(kind: string): string {
  // As apimachinery's `UnsafeGuessKindToResource` (pkg/api/meta/restmapper.go). Also correct for `gateways`.
  const singular = kind.toLowerCase();
  if (singular.endsWith("endpoints")) return singular;
  if (/(?:s|x|ch|sh)$/.test(singular)) return `${singular}es`;
  if (/[^aeiou]y$/.test(singular)) return `${singular.slice(0, -1)}ies`;
  return `${singular}s`;
}

export const builtinGroups: ReadonlySet<string> = new Set(builtinResources.map(({ group }) => group));

// Rule for the group of a CustomResourceDefinition
// (apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go).
const CUSTOM_GROUP = /^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)+$/;

/**
 * Returns whether an API group can contain custom resources: the name is valid, and no built-in group has this name.
 */
export function isCustomGroup(group: string): boolean {
  return !builtinGroups.has(group) && CUSTOM_GROUP.test(group);
}
