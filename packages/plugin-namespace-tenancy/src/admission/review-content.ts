import type { ValidateRequest } from "@gatewright/core";
import { readOwnership } from "../approvals.ts";
import type { Config } from "../config.ts";
import {
  type Context,
  denyUnlessSelf,
  formatUser,
  type Problem,
  toClosedProblem,
  toNotMemberProblem,
} from "../messages.ts";
import { getRole, isAccountOrGroupOf, isReserved, type OwnedNamespace } from "../ownership.ts";
import { MANAGED_BINDING_NAMES } from "../reads.ts";
import { getSubjectName, type RoleBinding } from "../role-bindings.ts";
import { formatNames, isController, isKubelet, isListed, quoteName } from "../users.ts";
import { findHostAccessProblems } from "./host-access.ts";

const MAX_SUBJECTS = 100;

/**
 * Denies writes in a namespace by users who are not its owners or members, and tenants' writes that reach beyond it.
 * Also protects the RoleBindings and Leases that Gatewright itself uses.
 */
export async function reviewContent(write: ValidateRequest<{ "*/*/*/*": ["*"] }>, context: Context): Promise<void> {
  const { namespace = "", userInfo: user, resource } = write;
  const { config, cluster, audit } = context;
  if (isListed(user, config.administrators) || isController(user, config) || isKubelet(user)) return;
  // In a deletecollection, or with `generateName`, the request has no name.
  const name = write.name || ((write.object ?? write.oldObject)?.metadata?.name ?? "");
  const denyWith = (...problems: Problem[]) => denyUnlessSelf(problems, user, context);
  const denyManaged = (kind: string, why: string) =>
    denyWith({
      message: `${formatUser(user)} may not write ${kind} ${name} in namespace ${quoteName(namespace)}: ${why}`,
    });

  // Protect Gatewright's Leases, because writing one can cause two leaders or none. The Lease for registration is named
  // after the webhook configurations, such as `policies-registration`.
  const isElectionLease =
    resource.resource === "leases" &&
    resource.group === "coordination.k8s.io" &&
    (name.startsWith("gatewright-") || (namespace === cluster.namespace && name.endsWith("-registration")));
  if (isElectionLease) return denyManaged("Lease", "Gatewright uses it for leader election");

  const cachedNamespace = await cluster.get("v1/namespaces", namespace);
  if (cachedNamespace === undefined) {
    // Deny with the API server's own response. Allowing the write would race with another user creating the namespace.
    const message = `namespaces ${quoteName(namespace)} not found`;
    return denyWith({ message, reason: "NotFound", code: 404 });
  }
  const isBinding = resource.resource === "rolebindings" && resource.group === "rbac.authorization.k8s.io";
  const isManagedBinding = isBinding && MANAGED_BINDING_NAMES.includes(name);
  const ownership = await readOwnership(cachedNamespace, context);
  if (ownership.state === "unowned" || (await isReserved(namespace, context))) {
    if (config.unowned === "closed") return denyWith(toClosedProblem(namespace, "it has no owner"));
  } else if (ownership.state === "closed") {
    audit("ownership", ownership.why);
    return denyWith(toClosedProblem(namespace, ownership.why));
  } else if (getRole(user, ownership) === "stranger") {
    return denyWith(toNotMemberProblem(user, ownership));
  } else if (isBinding && !isManagedBinding && write.object !== null) {
    const before = write.oldObject as Partial<RoleBinding> | null;
    const after = write.object as Partial<RoleBinding>;
    return denyWith(...findBindingProblems(before, after ?? {}, ownership, config.clusterRoles));
  } else if (!isBinding && !cachedNamespace.isPrivileged) {
    return denyWith(...findHostAccessProblems(namespace, write.oldObject, write.object));
  }
  if (isManagedBinding) {
    return denyManaged("RoleBinding", "the plugin writes it from the owners and members of the namespace");
  }
}

/**
 * Returns why a tenant cannot write a RoleBinding. It can give only certain roles, and only to owners, members and
 * service accounts of its namespace.
 */
function findBindingProblems(
  before: Partial<RoleBinding> | null,
  { roleRef, subjects = [] }: Partial<RoleBinding>,
  { name: namespace, owners, members }: OwnedNamespace,
  clusterRoles: Config["clusterRoles"],
): Problem[] {
  const problems: Problem[] = [];
  const addProblem = (text: string, field: string) =>
    problems.push({ message: `RoleBindings in namespace ${quoteName(namespace)} ${text}`, field });
  const names = subjects.map((subject) => getSubjectName(subject, namespace));
  // Don't collect the old subjects, because an old object can be much larger than a new one.
  const newNames = new Set(names);
  before?.subjects?.forEach((subject) => void newNames.delete(getSubjectName(subject, namespace)));
  const addedSubjects = names.filter((name) => newNames.has(name));
  const tenants = [...owners, ...members];
  const foreignSubjects = addedSubjects.filter(
    (subject) => !tenants.includes(subject) && !isAccountOrGroupOf(subject, namespace),
  );
  if (subjects.length > MAX_SUBJECTS && addedSubjects.length > 0) {
    addProblem(`may have at most ${MAX_SUBJECTS} subjects, not ${subjects.length}`, "subjects");
  } else if (foreignSubjects.length > 0) {
    addProblem(
      `may list only its owners, its members and its own service accounts, not ${formatNames(foreignSubjects)}`,
      "subjects",
    );
  }
  const { kind, name = "" } = roleRef ?? {};
  if (typeof name !== "string") throw new TypeError("roleRef.name must be a string");
  const grantable = [clusterRoles.owners, clusterRoles.members, ...clusterRoles.grantable];
  // Tenants can still edit an existing RoleBinding for another ClusterRole, as long as they add no subjects.
  const grantsAccess = !before || addedSubjects.length > 0;
  if (kind !== "Role" && !grantable.includes(name) && grantsAccess) {
    addProblem(`may not grant ClusterRole ${formatNames([name])}`, "roleRef.name");
  }
  return problems;
}
