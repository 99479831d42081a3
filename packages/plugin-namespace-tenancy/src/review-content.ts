import { readOwnership } from "./approvals.ts";
import type { ValidateRequest } from "@gatewright/core";
import type { Config } from "./config.ts";
import { type Context, denyUnlessSelf, formatUser, isClosed, notMember, type Problem } from "./messages.ts";
import { getRole, isAccountsOf, isReserved, type OwnedNamespace } from "./ownership.ts";
import { MANAGED_NAMES } from "./reads.ts";
import { type RoleBinding, toName } from "./role-bindings.ts";
import { formatNames, isController, isKubelet, isNamed, quoteName } from "./users.ts";

/**
 * Denies writes in a namespace by users who are not its owners or members. Also protects the RoleBindings and Leases
 * that Gatewright itself uses.
 */
export async function reviewContent(write: ValidateRequest<{ "*/*/*/*": ["*"] }>, context: Context): Promise<void> {
  const { namespace = "", userInfo: user, resource } = write;
  const { config, cluster, audit } = context;
  if (isNamed(user, config.administrators) || isController(user, config) || isKubelet(user)) return;
  // In a deletecollection, or with `generateName`, the request has no name.
  const name = write.name || ((write.object ?? write.oldObject)?.metadata?.name ?? "");
  const reject = (...problems: Problem[]) => denyUnlessSelf(problems, user, context);
  const isOurs = (what: string, why: string) =>
    reject({
      message: `${formatUser(user)} may not write ${what} ${name} in namespace ${quoteName(namespace)}: ${why}`,
    });

  // A user with write access to the Lease of an election can cause two leaders or none. The registration's Lease has the
  // name of the webhook configurations, such as `policies-registration`.
  const isElection =
    resource.resource === "leases" &&
    resource.group === "coordination.k8s.io" &&
    (name.startsWith("gatewright-") || (namespace === cluster.namespace && name.endsWith("-registration")));
  if (isElection) return isOurs("Lease", "Gatewright uses it for leader election");

  const found = await cluster.get("v1/namespaces", namespace);
  if (found === undefined) {
    // This is the API server's own response for a missing namespace. The write is not allowed, because another user can
    // create a namespace with this name meanwhile.
    const message = `namespaces ${quoteName(namespace)} not found`;
    return reject({ message, reason: "NotFound", code: 404 });
  }
  const isBinding = resource.resource === "rolebindings" && resource.group === "rbac.authorization.k8s.io";
  const ownership = await readOwnership(found, context);
  if (ownership.state === "unowned" || (await isReserved(namespace, context))) {
    if (config.unowned === "closed") return reject(isClosed(namespace, "it has no owner"));
  } else if (ownership.state === "closed") {
    audit("ownership", ownership.why);
    return reject(isClosed(namespace, ownership.why));
  } else if (getRole(user, ownership) === "stranger") {
    return reject(notMember(user, ownership));
  } else if (isBinding && !MANAGED_NAMES.includes(name) && write.object !== null) {
    const [before, after] = [write.oldObject, write.object] as (Partial<RoleBinding> | null)[];
    return reject(...findBindingProblems(before, after ?? {}, ownership, config.clusterRoles));
  }
  if (isBinding && MANAGED_NAMES.includes(name)) {
    return isOurs("RoleBinding", "the plugin writes it from the owners and members of the namespace");
  }
}

/**
 * Returns why a tenant cannot write a RoleBinding. It can give only certain roles, and only to owners, members and
 * service accounts of its namespace.
 */
function findBindingProblems(
  before: Partial<RoleBinding> | null | undefined,
  { roleRef, subjects = [] }: Partial<RoleBinding>,
  { name: namespace, owners, members }: OwnedNamespace,
  clusterRoles: Config["clusterRoles"],
): Problem[] {
  const problems: Problem[] = [];
  const addProblem = (text: string, field: string) =>
    problems.push({ message: `RoleBindings in namespace ${quoteName(namespace)} ${text}`, field });
  const had = (before?.subjects ?? []).map(toName);
  const added = subjects.map(toName).filter((name) => !had.includes(name));
  const tenants = [...owners, ...members];
  const foreign = added.filter((subject) => !tenants.includes(subject) && !isAccountsOf(subject, namespace));
  if (subjects.length > 100 && added.length > 0) {
    addProblem(`may have at most 100 subjects, not ${subjects.length}`, "subjects");
  } else if (foreign.length > 0) {
    addProblem(
      `may list only its owners, its members and its own service accounts, not ${formatNames(foreign)}`,
      "subjects",
    );
  }
  const { kind, name = "" } = roleRef ?? {};
  const grantable = [clusterRoles.owners, clusterRoles.members, ...clusterRoles.grantable];
  if (kind !== "Role" && !grantable.includes(name) && (!before || added.length > 0)) {
    addProblem(`may not grant ClusterRole ${formatNames([name])}`, "roleRef.name");
  }
  return problems;
}
