import type { ClusterError, DeepReadonly, ReconcileContext } from "@gatewright/core";
import {
  type Approval,
  findApproved,
  getApprovalName,
  getTenants,
  isSameTenants,
  KEYS,
  listApprovals,
  markStored,
  NOBODY,
  type Tenants,
} from "./approvals.ts";
import type { Config } from "./config.ts";
import { getOwnership, type NamespaceObject, OWNERS } from "./ownership.ts";
import { type Kept, ROLES } from "./reads.ts";
import { reconcileRoleBindings } from "./role-bindings.ts";
import type { State } from "./state.ts";

/** Seconds after which the approval of a write that was not stored is deleted. API servers end a request after 60. */
const PENDING_SECONDS = 120;

type Context = ReconcileContext<Config, State, Kept>;
type Namespace = DeepReadonly<Kept["v1/namespaces"]>;

/** Makes the RoleBindings and the annotations of one namespace agree with its approved owners and members. */
export async function reconcileNamespace(
  { name }: { name: string },
  context: Context,
): Promise<{ requeueAfterSeconds: number } | undefined> {
  const { cluster } = context;
  const namespace = await cluster.get("v1/namespaces", name);
  const approvals = (await listApprovals(cluster)).filter((approval) => approval.of === name);
  if (namespace === undefined) return deleteOutdated(approvals, undefined, context);
  const approved = (await findApproved(namespace, context)) ?? NOBODY;
  const isApproved = isSameTenants(approved, getTenants(namespace));
  // Only the approvals stay up to date. Otherwise, they would fill their limits, and removed members could use old ones.
  if (!context.state.isEnforced) {
    return isApproved ? confirm(namespace, approvals, context) : deletePending(approvals, namespace, context);
  }
  // The approval is marked first, so that the server can restore all owners and members who had access.
  try {
    return isApproved
      ? await confirm(namespace, approvals, context)
      : await restore(namespace, approved, approvals, context);
  } finally {
    await reconcileRoleBindings(namespace, approved, context);
  }
}

/**
 * Marks the approval of the current annotations as stored. The server restores only those, because an approved write
 * can fail.
 *
 * Either cache can be behind, and a change back to earlier annotations reuses the name of their approval. So each write
 * has a precondition, and other approvals are deleted only after it has succeeded.
 */
async function confirm(namespace: Namespace, approvals: readonly Approval[], context: Context) {
  const { cluster } = context;
  const { uid, resourceVersion } = namespace.metadata;
  const hasTenants = !isSameTenants(getTenants(namespace), NOBODY);
  if (!hasTenants && approvals.every((approval) => approval.uid !== uid)) {
    return deleteOutdated(approvals, namespace, context);
  }
  const name = getApprovalName(namespace);
  const current = await cluster.get(ROLES, name, { namespace: cluster.namespace });
  const others = approvals.filter((approval) => approval.name !== name);
  if (current?.isStored) {
    const isSuperseded = others.some((other) => other.isStored && other.uid === uid && other.version > current.version);
    // The annotations were either forged or approved again. In the second case, the precondition fails.
    if (isSuperseded) return deleteApproval(current, context);
  } else if (current !== undefined && current.version >= Number(resourceVersion) && !isExpired(current)) {
    // This approval is for a later write, which the Namespace cache doesn't have yet.
    await deletePending(others, namespace, context);
    return { requeueAfterSeconds: PENDING_SECONDS };
  } else if (current !== undefined || hasTenants) {
    try {
      await markStored(cluster, namespace, current);
    } catch (error) {
      return ignoreOutdated(error as ClusterError);
    }
  }
  return deleteOutdated(others, namespace, context);
}

const isExpired = ({ isStored, time }: Approval) => !isStored && time < Date.now() - PENDING_SECONDS * 1_000;

/** Deletes approvals that no write can use any more. Otherwise, a removed member could write old annotations again. */
async function deleteOutdated(approvals: readonly Approval[], namespace: Namespace | undefined, context: Context) {
  let isPending = false;
  for (const approval of approvals) {
    const { uid, version, isStored } = approval;
    const isOlder = version < Number(namespace?.metadata.resourceVersion ?? Infinity);
    // The API server reviews a write again if the Namespace has changed since the review.
    const isReplaced = isOlder && (isStored || uid === namespace?.metadata.uid);
    if (isReplaced || isExpired(approval)) await deleteApproval(approval, context);
    else isPending = true;
  }
  return isPending ? { requeueAfterSeconds: PENDING_SECONDS } : undefined;
}

async function deleteApproval({ name, preconditions }: Approval, { cluster }: Context): Promise<undefined> {
  const { resourceVersion } = preconditions;
  await cluster.delete(ROLES, name, { namespace: cluster.namespace, resourceVersion }).catch(ignoreOutdated);
}

/** Deletes the outdated approvals of a namespace with forged annotations. The server needs the stored one to restore them. */
function deletePending(approvals: readonly Approval[], namespace: Namespace, context: Context) {
  const pending = approvals.filter(({ isStored }) => !isStored);
  return deleteOutdated(pending, namespace, context);
}

/** Ignores that an object was changed or deleted meanwhile, because this starts the next call. */
function ignoreOutdated(error: { status?: number }): undefined {
  if (error.status !== 404 && error.status !== 409) throw error;
}

/** Replaces annotations that the webhook has not approved. */
async function restore(namespace: Namespace, approved: Tenants, approvals: readonly Approval[], context: Context) {
  const { cluster, log } = context;
  const { name, uid, resourceVersion, annotations: before } = namespace.metadata;
  const keys = KEYS.filter((key) => approved[key] !== "" || before[key] !== undefined);
  const annotations = Object.fromEntries(keys.map((key) => [key, approved[key]]));
  await deletePending(approvals, namespace, context);
  try {
    await cluster.apply("v1/namespaces", {
      apiVersion: "v1",
      kind: "Namespace",
      metadata: { name, uid, resourceVersion, annotations },
    });
  } catch (err) {
    if ((err as { status?: number }).status === 409) return undefined;
    throw new Error(
      "failed to restore the namespace's annotations. Its approved owners and members keep their access. If this error persists, fix its cause, such as large annotations",
      { cause: err },
    );
  }
  if (approved[OWNERS] !== "") {
    log.warn(
      { namespace: name, owners: approved[OWNERS] },
      "restored the owners, members and creator of a namespace, because they were changed without a review",
    );
  } else if (before[OWNERS]) {
    const command = getCommand(namespace);
    const hint = command === undefined ? "" : ". If they are correct, run the command";
    log.warn(
      { namespace: name, command },
      `removed the owners of a namespace, because they were written without a review${hint}`,
    );
  }
  return undefined;
}

/** Returns the command that adds the former owners of a namespace again. */
function getCommand(namespace: NamespaceObject): string | undefined {
  const ownership = getOwnership(namespace);
  if (ownership.state !== "owned") return undefined;
  const escape = (unit: string) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;
  // Users chose these names, which could otherwise end the quotes or look like another name.
  const owners = JSON.stringify(ownership.owners).replace(/[^\x20-\x7e]|'/g, escape);
  return `kubectl annotate namespace ${ownership.name} --overwrite '${OWNERS}=${owners}'`;
}
