import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import type { OwnerReference } from "../configurations/webhook-configurations.ts";
import { RBAC_GROUP } from "../rbac.ts";
import { getPodTemplate } from "./deployment.ts";
import type { RegistrationSettings } from "./registration-settings.ts";
import { RULES_ANNOTATION } from "./rollout-roles.ts";

const CLUSTER_ROLES = `${RBAC_GROUP}/v1/clusterroles`;
const BINDINGS = `${RBAC_GROUP}/v1/clusterrolebindings`;
const ARGO_CD_TRACKING_ID = "argocd.argoproj.io/tracking-id";

type Connection = Pick<ClusterConnection, "get" | "apply">;
/** The names of a server's registration and Deployment, and its address. @internal */
export type InstallationNames = Pick<RegistrationSettings, "name" | "deployment" | "namespace" | "clientConfig">;

/**
 * Returns the owner of the webhook configurations: the installation's ClusterRole, or its Namespace if there is no
 * ClusterRole. Kubernetes deletes the configurations after their owner, even if no replica runs.
 *
 * Also makes the Namespace own the ClusterRoleBinding, and the binding own the ClusterRole. A server without its
 * binding cannot unregister, so Kubernetes must do it. Each object has a single owner, because Kubernetes deletes an
 * object only after all of its owners.
 *
 * @param deployment - the server's Deployment
 * @throws Error if one of these objects is being deleted or belongs to an installation in another Namespace, or if
 *   an uninstall has already deleted the ClusterRole or its binding
 * @internal
 */
export async function ensureRegistrationOwner(
  connection: Connection,
  names: InstallationNames,
  deployment: KubernetesObject | undefined,
): Promise<OwnerReference> {
  const name = names.deployment;
  const namespaceReference = await getNamespaceReference(connection, names);
  // A server outside the cluster has only the default Deployment name, so that ClusterRole is another installation's.
  const isStandalone = deployment === undefined && names.clientConfig.url !== undefined && names.name !== name;
  if (isStandalone) return namespaceReference;
  const role = await connection.get(CLUSTER_ROLES, name);
  const binding = await connection.get(BINDINGS, name);
  // Detect an uninstall explicitly, because the rollout roles can still grant the server its permissions.
  const hasRolloutRoles = getPodTemplate(deployment)?.metadata?.annotations?.[RULES_ANNOTATION] !== undefined;
  if (hasRolloutRoles && (role === undefined || binding === undefined)) {
    const kind = role === undefined ? "ClusterRole" : "ClusterRoleBinding";
    throw new Error(`${kind} ${name} does not exist: apply the manifests again`);
  }
  if (role === undefined) return namespaceReference;
  assertCanAdopt(role, names);
  if (binding === undefined) return setOwner(connection, CLUSTER_ROLES, role, namespaceReference);
  assertCanAdopt(binding, names);
  const bindingReference = await setOwner(connection, BINDINGS, binding, namespaceReference);
  return setOwner(connection, CLUSTER_ROLES, role, bindingReference);
}

async function getNamespaceReference(
  connection: Connection,
  { namespace }: InstallationNames,
): Promise<OwnerReference> {
  const liveNamespace = await connection.get("v1/namespaces", namespace);
  if (liveNamespace === undefined || liveNamespace.metadata?.deletionTimestamp !== undefined) {
    throw new Error(`Namespace ${namespace} does not exist or is being deleted`);
  }
  return { apiVersion: "v1", kind: "Namespace", name: namespace, uid: liveNamespace.metadata?.uid ?? "" };
}

/** Throws if an object is being deleted, or belongs to another Namespace. */
function assertCanAdopt({ kind, metadata }: KubernetesObject, { namespace }: InstallationNames): void {
  const { name, deletionTimestamp, ownerReferences = [] } = metadata ?? {};
  if (deletionTimestamp !== undefined) throw new Error(`${kind} ${name} is being deleted`);
  const otherNamespace = ownerReferences.find((owner) => owner.kind === "Namespace" && owner.name !== namespace);
  if (otherNamespace !== undefined) {
    throw new Error(
      `${kind} ${name} belongs to another Gatewright installation, in Namespace ${otherNamespace.name}. ` +
        "Choose another deployment.name, or delete the other installation and apply the manifests again",
    );
  }
}

/** Sets the owner of an object, unless that would keep Argo CD from deleting it. Returns a reference to the object. */
async function setOwner(
  connection: Connection,
  resource: string,
  { apiVersion, kind, metadata }: KubernetesObject,
  owner: OwnerReference,
): Promise<OwnerReference> {
  const { name = "", uid = "", annotations = {}, ownerReferences = [] } = metadata ?? {};
  // Argo CD leaves an object with an owner to the garbage collector, and the Namespace can outlive the Application.
  const isLeftToArgoCd = owner.kind === "Namespace" && ARGO_CD_TRACKING_ID in annotations;
  if (!isLeftToArgoCd && !ownerReferences.some((existing) => existing.uid === owner.uid)) {
    // RBAC allows this write for any rules in the ClusterRole, because only owner references change
    // (`IsOnlyMutatingGCFields` in pkg/registry/rbac). With the uid, a deleted object is not created again.
    const object = { apiVersion, kind, metadata: { name, uid, ownerReferences: [owner] } };
    await connection.apply(resource, object, { fieldManager: "gatewright-registration" });
  }
  return { apiVersion, kind, name, uid };
}
