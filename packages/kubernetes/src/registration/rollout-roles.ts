import type { ClusterConnection, KubernetesObject, Logger, PolicyRule } from "@gatewright/core";
import { getRolloutRoleName, RBAC } from "../rbac.ts";
import type { RegistrationSettings } from "./registration-settings.ts";

/**
 * Annotation on the installation's roles, and on the pods that need the rules of these roles. The value is a hash of
 * the rules.
 * @internal
 */
export const RULES_ANNOTATION = "gatewright.dev/rbac-rules";

type Role = KubernetesObject & { rules?: PolicyRule[] };
type Deployment = { spec?: { template?: Pick<KubernetesObject, "metadata"> } };

/**
 * Creates a function that copies the rules of the installation's roles to the roles for old replicas. Call the function
 * after each complete rollout. Until then, old replicas keep the permissions that the new version does not need.
 *
 * @param namespaces - the namespaces in which the installation has a Role
 */
export function createRoleUpdate(
  connection: Pick<ClusterConnection, "get" | "apply">,
  { deployment: name }: Pick<RegistrationSettings, "deployment">,
  namespaces: ReadonlySet<string>,
  log: Logger,
): (deployment: KubernetesObject | undefined) => Promise<void> {
  let done: string | undefined;
  let reported: string | undefined;
  /** Copies the rules of one role. Returns false if the role still has the rules of another version. */
  const copyRules = async (hash: string, kind: string, scope: { namespace?: string } = {}): Promise<boolean> => {
    const apiVersion = `${RBAC}/v1`;
    const resource = `${apiVersion}/${kind.toLowerCase()}s`;
    const role: Role | undefined = await connection.get(resource, name, scope);
    // The roles are applied before the Deployment, so these rules can belong to a rollout that has not started yet.
    if (role?.metadata?.annotations?.[RULES_ANNOTATION] !== hash) return role === undefined;
    // The binding owns the ClusterRole. With the same owner, Kubernetes would delete the copy before `kubectl delete`,
    // which then fails.
    const binding =
      kind === "ClusterRole" ? await connection.get(`${apiVersion}/clusterrolebindings`, name) : undefined;
    // Copying another controller's references would require RBAC permissions for its objects on OpenShift.
    const ownerReferences = (binding?.metadata?.ownerReferences ?? [])
      .filter((owner) => owner.kind === "Namespace")
      .map((owner) => ({ apiVersion: "v1", kind: "Namespace", name: owner.name, uid: owner.uid }));
    const metadata = { name: getRolloutRoleName(name), ...scope, ownerReferences };
    const copy: Role = { apiVersion, kind, metadata, rules: role.rules ?? [] };
    await connection.apply(resource, copy, { fieldManager: "gatewright-registration" });
    return true;
  };
  return async (deployment) => {
    const { spec } = (deployment ?? {}) as Deployment;
    const hash = spec?.template?.metadata?.annotations?.[RULES_ANNOTATION];
    if (hash === undefined || hash === done) return;
    try {
      let isComplete = await copyRules(hash, "ClusterRole");
      for (const namespace of namespaces) {
        isComplete = (await copyRules(hash, "Role", { namespace })) && isComplete;
      }
      if (isComplete) done = hash;
    } catch (err) {
      const role = getRolloutRoleName(name);
      const message = "cannot remove the RBAC permissions that the previous version needed; retrying";
      if (reported !== hash) log.warn({ err, role }, message);
      reported = hash;
    }
  };
}
