import type { ClusterConnection, KubernetesObject, Logger, PolicyRule } from "@gatewright/core";
import { createRepeatFilter } from "@gatewright/core/diagnostics";
import { getRolloutRoleName } from "../names.ts";
import { RBAC_GROUP } from "../rbac.ts";
import { getPodTemplate } from "./deployment.ts";
import type { RegistrationSettings } from "./registration-settings.ts";

/**
 * Annotation on the installation's roles, and on the pods that need the rules of these roles. The value is a hash of
 * the rules.
 * @internal
 */
export const RULES_ANNOTATION = "gatewright.dev/rbac-rules";

type Role = KubernetesObject & { rules?: PolicyRule[] };

/**
 * Creates a function that copies the rules of the installation's roles to their rollout roles (`<name>-rollout`). Call
 * it after each complete rollout. Until then, the rollout roles have the previous rules, so old replicas keep the
 * permissions that the new version does not need.
 *
 * @param namespaces - the namespaces in which the installation has a Role
 */
export function createRoleUpdater(
  connection: Pick<ClusterConnection, "get" | "apply">,
  { deployment: name }: Pick<RegistrationSettings, "deployment">,
  namespaces: ReadonlySet<string>,
  log: Logger,
): (deployment: KubernetesObject | undefined) => Promise<void> {
  let copiedHash: string | undefined;
  const warningFilter = createRepeatFilter();
  /** Copies the rules of one role, if it exists. Returns false if the role has the rules of another version. */
  const copyRules = async (
    hash: string,
    kind: "ClusterRole" | "Role",
    scope: { namespace?: string } = {},
  ): Promise<boolean> => {
    const apiVersion = `${RBAC_GROUP}/v1`;
    const resource = `${apiVersion}/${kind.toLowerCase()}s`;
    const role: Role | undefined = await connection.get(resource, name, scope);
    if (role === undefined) return true;
    // Roles are applied before the Deployment, so skip rules that belong to a rollout that hasn't started yet.
    if (role.metadata?.annotations?.[RULES_ANNOTATION] !== hash) return false;
    // Give the copy the binding's owner. If the binding owned the copy, as it does the ClusterRole, Kubernetes would
    // delete the copy before `kubectl delete` does, and that command would fail.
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
    const hash = getPodTemplate(deployment)?.metadata?.annotations?.[RULES_ANNOTATION];
    if (hash === undefined || hash === copiedHash) return;
    const warn = (err: unknown): false => {
      const role = getRolloutRoleName(name);
      const message = "cannot remove the RBAC permissions that the previous version needed; retrying";
      if (warningFilter.shouldLog(hash)) log.warn({ err, role }, message);
      return false;
    };
    let isComplete = await copyRules(hash, "ClusterRole").catch(warn);
    // Continue after an error, because the administrator of a namespace can revoke the server's permissions there.
    for (const namespace of namespaces) {
      if (!(await copyRules(hash, "Role", { namespace }).catch(warn))) isComplete = false;
    }
    if (isComplete) copiedHash = hash;
  };
}
