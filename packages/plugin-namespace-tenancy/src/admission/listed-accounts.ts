/** Keeps strangers from creating the namespace of a service account that is an owner or a member elsewhere. */
import { readOwnership } from "../approvals.ts";
import type { Context, Problem, Write } from "../messages.ts";
import { getNameRecord, toId } from "../name-records.ts";
import {
  getRole,
  isAccountOrGroupOf,
  listTenants,
  MEMBERS,
  type NamespaceObject,
  OWNERS,
  REQUESTER,
} from "../ownership.ts";
import { isListed, quoteName, type User } from "../users.ts";

/** Captures the namespace of a service account, or of the group of all of them. */
const ACCOUNT = /^(?:system:serviceaccount:|group:system:serviceaccounts:)([a-z0-9][-a-z0-9]{0,62})(?::|$)/;

/** Returns why a user can't create a name that nobody has used: its service accounts would give them more access. */
export async function checkUnusedName(
  sender: User,
  namespace: NamespaceObject,
  context: Context,
): Promise<string | undefined> {
  const { cluster, config } = context;
  const { name = "", annotations } = namespace.metadata ?? {};
  // OpenShift's provisioner creates whichever name its requester asks for. Other provisioners choose the name.
  const user = isListed(sender, config.provisioners) ? { username: annotations?.[REQUESTER] ?? "" } : sender;
  const isTenant = user.username && !isListed(sender, config.administrators);
  if (!isTenant || listTenants(namespace).owners.length === 0) return undefined;
  const hasAccount = (tenants: readonly string[]) => tenants.some((tenant) => isAccountOrGroupOf(tenant, name));
  const nameInAccount = `:${name}`;
  for (const other of await cluster.list("v1/namespaces")) {
    // Parse only the annotations that can match. JSON can spell any character with `\u`.
    const text = `${other.metadata.annotations[OWNERS]}${other.metadata.annotations[MEMBERS]}`;
    if (!text.includes(nameInAccount) && !text.includes("\\u")) continue;
    const ownership = await readOwnership(other, context);
    // Check the accounts first, because finding the role takes time for each of the user's groups.
    if (ownership.state !== "owned" || !hasAccount([...ownership.owners, ...ownership.members])) continue;
    const role = getRole(user, ownership);
    if ((role !== "owner" && hasAccount(ownership.owners)) || (role === "stranger" && hasAccount(ownership.members))) {
      return (
        `its service accounts would have more access to namespace ${quoteName(ownership.name)} than you have. ` +
        "Choose another name, or ask an administrator to create it for you"
      );
    }
  }
  return undefined;
}

function listAll(namespace: NamespaceObject): string[] {
  const { owners, members } = listTenants(namespace);
  return [...owners, ...members];
}

/**
 * Returns a problem if a tenant adds a service account of a deleted namespace that only strangers can recreate. Their
 * creation can't be denied instead, because a CI account's namespace may come and go while it's listed.
 */
export async function findAddedAccountProblems(write: Write, { cluster, config }: Context): Promise<Problem[]> {
  const { object, oldObject, userInfo: user } = write;
  const isPlatform = isListed(user, [...config.administrators, ...config.provisioners]);
  if (!object?.metadata?.creationTimestamp || isPlatform) return [];
  const tenants = listAll(object);
  const former = oldObject ? listAll(oldObject) : [];
  const names = tenants.filter((tenant) => !former.includes(tenant)).flatMap((added) => ACCOUNT.exec(added)?.[1] ?? []);
  for (const name of new Set(names)) {
    if (name === object.metadata.name || (await cluster.get("v1/namespaces", name)) !== undefined) continue;
    const record = await getNameRecord(cluster, name);
    // Without a record or owners, no tenant has a claim to the name.
    if (record === undefined || record.last.owners.length === 0) continue;
    const isClaimant = (id: string) => record.first.owners.includes(id) && record.last.owners.includes(id);
    if ([user.username ?? "", ...tenants].map(toId).some(isClaimant)) continue;
    const message =
      `cannot add a service account of namespace ${quoteName(name)}: it doesn't exist, and others can create it again. ` +
      "Try again when it exists, if you trust its owners";
    return [{ message }];
  }
  return [];
}
