import { readOwnership, recordApproval } from "../approvals.ts";
import { matchesName } from "../config.ts";
import {
  type Context,
  denyUnlessSelf,
  formatUser,
  type Problem,
  toClosedProblem,
  toNotMemberProblem,
  toOwnersOnlyProblem,
  type Write,
} from "../messages.ts";
import {
  CREATOR,
  findIgnoredOwnersWarning,
  getOwnership,
  getRole,
  isReserved,
  listTenants,
  MEMBERS,
  type NamespaceObject,
  OWNERS,
  PREFIX,
  REQUESTER,
} from "../ownership.ts";
import { listWebhooks } from "../state.ts";
import { canOwn, EVERYBODY, formatNames, isController, isListed, quoteName, type User } from "../users.ts";
import { assertNamespace } from "./assert-namespace.ts";
import { findAddedAccountProblems } from "./listed-accounts.ts";
import { findReuseProblems, recordBeforeChange } from "./name-reuse.ts";
import { BUILT_IN_PROTECTED_KEYS, findAllowedFields, findChanges, type NamespaceChanges } from "./namespace-changes.ts";
import { reserveNamespace } from "./namespace-limit.ts";

/** The only tenancy fields that owners can change. */
const OWNER_EDITABLE_FIELDS = [OWNERS, MEMBERS].map(toAnnotationPath);

/** Pods search `svc.cluster.local` first, so the namespace `com` could answer their lookups of `api.example.com`. */
const DNS_SUFFIXES = ["svc", "internal", "com", "net", "org", "io"];

/** The request shows neither kubectl's flags, nor whether another plugin denies the deletion. */
const WAIT_WARNING =
  "if kubectl hangs after the deletion, press Ctrl-C: without --wait=false, it needs permission to list Namespaces";

/** A field path that is safe to show without quotes. */
const PLAIN_FIELD_PATH = /^[A-Za-z0-9._/[\]-]{1,400}$/;

/** The server shows 100 denials, and whether there are more. A request can change a million fields. */
const MAX_FIELD_PROBLEMS = 101;

/** A write of a Namespace, with the results of the checks that apply to every user. */
interface AnalyzedWrite extends NamespaceChanges {
  readonly write: Write;
  readonly name: string;
  /** Why the new owners or members are invalid. */
  readonly annotationProblems: readonly Problem[];
}

/**
 * Checks whether a user can create, change or delete a Namespace, based on its approved owners. If an allowed write
 * changes the owners or members, records an approval for it.
 */
export async function reviewNamespace(write: Write, context: Context): Promise<void> {
  const { object, oldObject, userInfo: user } = write;
  assertNamespace(object);
  assertNamespace(oldObject);
  const name = (oldObject ?? object)?.metadata?.name ?? "";
  const selectedLabels = context.state.labelRequirements.map(({ key }) => key);
  const protectedKeys = [...BUILT_IN_PROTECTED_KEYS, ...context.config.protectedKeys, ...selectedLabels];
  const changes = findChanges(oldObject, object, protectedKeys);
  const isAdministrator = isListed(user, context.config.administrators);
  const after = object === null ? undefined : getOwnership(object);
  const annotationProblems: Problem[] = [];
  if (after?.state === "closed") {
    if (changes.tenancyFields.length > 0) {
      // Set only the code, because with the reason "Invalid", kubectl would omit the name of the webhook.
      const message = `cannot set the owners of namespace ${quoteName(name)}: ${after.why}`;
      annotationProblems.push({ message, code: 422 });
    } else if (isAdministrator) {
      context.warn(toClosedProblem(name, after.why).message);
    }
  }
  const request: AnalyzedWrite = { write, name, annotationProblems, ...changes };
  if (
    isAdministrator &&
    dropsOwnersByOmission(write) &&
    !completesDeletion(write) &&
    !(await isReserved(name, context))
  ) {
    // Don't restore the annotations instead, because a removal through GitOps would then seem to have worked.
    context.deny(
      `namespace ${quoteName(name)} would lose its owners, because the update omits their annotation. ` +
        `To remove them on purpose, run: kubectl annotate namespace ${name} --overwrite ${OWNERS}= ${MEMBERS}= ` +
        `(otherwise, your tool or manifest must keep the ${PREFIX} annotations)`,
    );
    // In warn and audit mode, the write succeeds, so it still needs its approval.
    if (context.state.isEnforced) return;
  }
  if (isAdministrator && object !== null && changes.tenancyFields.length > 0) {
    const warning = await findIgnoredOwnersWarning(object, context);
    if (warning !== undefined) context.warn(warning);
  }
  const review = oldObject === null ? reviewCreation : reviewUpdateOrDeletion;
  let problems = isAdministrator ? annotationProblems : await review(request, context);
  if (problems.length === 0 && oldObject === null) problems = await findReuseProblems(write, context);
  if (problems.length === 0) problems = await findAddedAccountProblems(write, context);
  if (problems.length === 0 && oldObject === null) problems = await reserveNamespace(name, write, context);
  if (problems.length === 0) problems = await recordApproval(write, context);
  if (problems.length === 0) await recordBeforeChange(write, context);
  if (problems.length === 0) warnOfRemovedTenants(request, context);
  await denyUnlessSelf(problems, user, context);
}

/** Returns whether an update makes a namespace unowned by omitting its owners, as Terraform and `kubectl replace` do. */
function dropsOwnersByOmission({ object, oldObject }: Write): boolean {
  if (object === null || oldObject === null || object.metadata?.annotations?.[OWNERS] !== undefined) return false;
  return getOwnership(oldObject).state !== "unowned" && getOwnership(object).state === "unowned";
}

/** Returns whether a write to `/finalize` leaves a terminating namespace without finalizers, which deletes it. */
function completesDeletion({ subResource, object, oldObject }: Write): boolean {
  if (subResource !== "finalize" || !oldObject?.metadata?.deletionTimestamp) return false;
  const spec = object?.["spec"] as { readonly finalizers?: readonly string[] } | undefined;
  return !spec?.finalizers?.length && !object?.metadata?.finalizers?.length;
}

/** Warns that removing an owner or a member, or making an owner a member, revokes only our RoleBindings. */
function warnOfRemovedTenants({ write: { object, oldObject }, name }: AnalyzedWrite, { warn }: Context): void {
  if (object === null || oldObject === null) return;
  const before = listTenants(oldObject);
  const { owners, members } = listTenants(object);
  const removed = new Set([
    ...before.owners.filter((owner) => !owners.includes(owner)),
    ...before.members.filter((member) => !owners.includes(member) && !members.includes(member)),
  ]);
  if (removed.size === 0) return;
  // The names come last, because a long warning can be truncated.
  warn(
    `access to namespace ${quoteName(name)} can outlast this change: check the RoleBindings, service account tokens ` +
      `and workloads that were created by or for ${formatNames([...removed])}`,
  );
}

async function reviewCreation(request: AnalyzedWrite, context: Context): Promise<Problem[]> {
  const { write, name, tenancyFields, annotationProblems } = request;
  const { object, userInfo: user } = write;
  const { config } = context;
  if (object === null) return [];
  const { username = "" } = user;
  const { [OWNERS]: ownersJson, [CREATOR]: creator } = object.metadata?.annotations ?? {};
  const { owners, members } = listTenants(object);
  // Users can name only themselves as the creator, as `setOwner` does.
  const editableFields =
    creator === username ? [...OWNER_EDITABLE_FIELDS, toAnnotationPath(CREATOR)] : OWNER_EDITABLE_FIELDS;
  const fieldProblems = tenancyFields
    .filter((field) => !editableFields.includes(field))
    .slice(0, MAX_FIELD_PROBLEMS)
    .map((field) => toAdminsOnlyProblem(user, name, field));
  // `setOwner` adds an owner for every user who can have one, except controllers.
  if (!ownersJson) {
    if (isController(user, config)) return [...annotationProblems, ...fieldProblems];
    if (!canOwn(user)) return [{ message: `${formatUser(user)} cannot own a namespace` }];
    return [toMissingAnnotationProblem(name, OWNERS)];
  }
  // DNS suffixes and another webhook's exclusions only restrict creation. An administrator may assign such a namespace,
  // or exclude a tenant's existing one from a policy, which must not remove its owners.
  const isRestricted = DNS_SUFFIXES.includes(name) || context.state.excludedByAnyWebhook.includes(name);
  if (isRestricted || (await isReserved(name, context))) {
    const message = `${formatUser(user)} may not create namespace ${quoteName(name)}: its name is reserved for administrators`;
    return [{ message }];
  }
  const nameProblem = await findNameProblem(request, context);
  if (nameProblem !== undefined) return [nameProblem];
  const isProvisioner = isListed(user, config.provisioners);
  const allowedFields = findAllowedFields(null, object, context);
  // OpenShift's provisioner sets the requester, although its prefix is protected.
  if (isProvisioner) allowedFields.push(toAnnotationPath(REQUESTER));
  const keyProblems = isController(user, config) ? [] : checkProtectedFields(request, allowedFields, context);
  const problems = [...annotationProblems, ...keyProblems];
  const otherOwners = owners.filter((owner) => !isListed(user, [owner]));
  if (otherOwners.length > 0 && !isProvisioner) {
    const ownerList = formatNames(otherOwners);
    const message = `${formatUser(user)} may not create namespace ${quoteName(name)} for other owners (${ownerList})`;
    problems.push({ message, field: toAnnotationPath(OWNERS) });
  }
  problems.push(...fieldProblems, ...checkCatchAllTenants([...owners, ...members], []));
  if (problems.length > 0 || isProvisioner) return problems;
  // The limit counts namespaces by their creator. A user can skip `setOwner` if its webhook excludes a namespace, by
  // forging the name label of a Namespace that has only a `generateName`.
  return creator === undefined && !isController(user, config) ? [toMissingAnnotationProblem(name, CREATOR)] : [];
}

/** Checks the name of a new namespace against `allowedNames`, if a tenant chose it. */
async function findNameProblem(
  { write: { object, userInfo }, name }: AnalyzedWrite,
  { config, cluster }: Context,
): Promise<Problem | undefined> {
  const { allowedNames, administrators, provisioners } = config;
  // OpenShift's provisioner creates whichever name its requester asks for.
  const requester = isListed(userInfo, provisioners) ? object?.metadata?.annotations?.[REQUESTER] : undefined;
  const user = requester ? { username: requester } : userInfo;
  if (matchesName(allowedNames, name) || isListed(user, [...administrators, ...provisioners])) return undefined;
  const rule =
    allowedNames.length === 0
      ? "tenants can't create any namespaces, because allowedNames is empty"
      : `tenants can only create names that match allowedNames (${allowedNames.join(", ")})`;
  // The lookup only selects the response, so its failure must not turn the denial into an error.
  const existing = await cluster.get("v1/namespaces", name).catch(() => undefined);
  if (existing === undefined) {
    return { message: `${formatUser(user)} may not create namespace ${quoteName(name)}: ${rule}` };
  }
  // `helm install --create-namespace` expects this response. Leaving it to the API server would race with a deletion.
  return { message: `namespaces ${quoteName(name)} already exists; ${rule}`, reason: "AlreadyExists", code: 409 };
}

async function reviewUpdateOrDeletion(request: AnalyzedWrite, context: Context): Promise<Problem[]> {
  const { write, name, tenancyFields } = request;
  const { config } = context;
  const { userInfo: user, object } = write;
  const before = write.oldObject as NamespaceObject;
  const [changedTenancyField] = tenancyFields;
  // A provisioner acts as an owner of the namespaces that it created.
  const isItsProvisioner =
    isListed(user, config.provisioners) && before.metadata?.annotations?.[CREATOR] === user.username;
  if (isController(user, config) && !isItsProvisioner) {
    return changedTenancyField === undefined ? [] : [toAdminsOnlyProblem(user, name, changedTenancyField)];
  }

  const hasReservedName = await isReserved(name, context);
  const ownership = hasReservedName ? ({ state: "unowned" } as const) : await readOwnership(before, context);
  const isOwned = ownership.state === "owned";
  const role = isOwned ? getRole(user, ownership) : "stranger";
  const isOwner = isItsProvisioner || role === "owner";
  const isMember = isOwned && !isOwner && role === "member";
  const isTenant = isOwner || isMember;
  if (!isTenant) {
    if (isOwned) return [toNotMemberProblem(user, ownership)];
    if (ownership.state === "closed") return [toClosedProblem(name, ownership.why)];
    if (config.unowned === "closed") return [toClosedProblem(name, "it has no owner")];
  }

  if (object === null) {
    if (isMember) return [toOwnersOnlyProblem(user, ownership, "delete it")];
    if (role === "owner") context.warn(WAIT_WARNING);
    const toProblem = (why: string) => ({
      message: `${formatUser(user)} may not delete namespace ${quoteName(name)}: ${why}`,
    });
    if (hasReservedName) {
      return [toProblem("its name is reserved for the administrators in the namespace-tenancy configuration")];
    }
    // The role that lets owners delete their namespace also reaches everybody with `admin` in an unowned one.
    if (isOwner || (await context.can({ verb: "delete", resource: "v1/namespaces", name }))) return [];
    return [toProblem("it has no owner, so deleting it requires permission from a ClusterRoleBinding")];
  }

  // Only tenants may use `allowedValues`, because even a strict value does harm: `restricted` would break kube-system.
  const allowedFields = isTenant ? findAllowedFields(before, object, context) : [];
  // Check protected fields in unowned namespaces too: a dangling owner reference gets the namespace garbage-collected,
  // and the Pod Security labels decide who can become root on a node.
  const problems = isController(user, config) ? [] : checkProtectedFields(request, allowedFields, context);
  if (changedTenancyField === undefined) return problems;
  if (isMember) return [...problems, toOwnersOnlyProblem(user, ownership, "change its owners and members")];
  if (!isOwner) return [...problems, toAdminsOnlyProblem(user, name, changedTenancyField)];
  return [...problems, ...checkChangeByOwner(request, before, object)];
}

/** Checks an owner's change to the tenancy fields. */
function checkChangeByOwner(request: AnalyzedWrite, before: NamespaceObject, after: NamespaceObject): Problem[] {
  const { write, name, tenancyFields, annotationProblems } = request;
  const forbiddenField = tenancyFields.find((field) => !OWNER_EDITABLE_FIELDS.includes(field));
  if (forbiddenField !== undefined) return [toAdminsOnlyProblem(write.userInfo, name, forbiddenField)];
  const ownersJson = after.metadata?.annotations?.[OWNERS];
  if (!ownersJson || ownersJson.trim() === "[]") {
    const message = `cannot remove the last owner of namespace ${quoteName(name)}`;
    return [{ message, field: toAnnotationPath(OWNERS) }];
  }
  const { owners, members } = listTenants(after);
  const oldTenants = listTenants(before);
  return [
    ...annotationProblems,
    ...checkCatchAllTenants([...owners, ...members], [...oldTenants.owners, ...oldTenants.members]),
  ];
}

/** Rejects newly added owners and members that include everybody. */
function checkCatchAllTenants(tenants: readonly string[], oldTenants: readonly string[]): Problem[] {
  const added = tenants.filter((name) => EVERYBODY.includes(name) && !oldTenants.includes(name));
  if (added.length === 0) return [];
  return [{ message: `${formatNames(added)} cannot be an owner or a member of a namespace` }];
}

function toAnnotationPath(annotation: string): string {
  return `metadata.annotations[${annotation}]`;
}

function checkProtectedFields(request: AnalyzedWrite, allowedFields: readonly string[], context: Context): Problem[] {
  const { write, name, protectedFields } = request;
  return protectedFields
    .filter((field) => !allowedFields.includes(field))
    .slice(0, MAX_FIELD_PROBLEMS)
    .map((field) => toFieldProblem(write.userInfo, name, field, explainProtection(field, write, context)));
}

/** Returns why a field can't be changed, with the webhooks whose `namespaceSelector` depends on it. */
function explainProtection(field: string, { object }: Write, { state }: Context): string {
  const reason = "this key is protected";
  const isField = (label: string) => field === `metadata.labels[${label}]`;
  const unusable = state.unusableValues.find(
    ({ label, value }) => isField(label) && object?.metadata?.labels?.[label] === value,
  );
  if (unusable !== undefined) {
    const bypassed = formatNames(unusable.bypassedWebhooks);
    return `${reason}, and although this value is in allowedValues, it would bypass webhook ${bypassed}`;
  }
  const webhooks = listWebhooks(state.labelRequirements.filter(({ key }) => isField(key)));
  if (webhooks.length === 0) return reason;
  return `${reason}, and is in the namespaceSelector of webhook ${formatNames(webhooks)}`;
}

function toMissingAnnotationProblem(name: string, annotation: string): Problem {
  const message =
    `cannot create namespace ${quoteName(name)}: annotation ${annotation} is missing; ` +
    "check that the mutating webhook is registered";
  return { message };
}

function toAdminsOnlyProblem(user: User, name: string, field: string): Problem {
  return toFieldProblem(user, name, field, "only an administrator can");
}

function toFieldProblem(user: User, name: string, field: string, why: string): Problem {
  // The path contains a user-supplied key, so quote it if it's long or has unusual characters.
  const text = PLAIN_FIELD_PATH.test(field) ? field : quoteName(field);
  const what = `${text} of namespace ${quoteName(name)}`;
  return { message: `${formatUser(user)} may not change ${what}: ${why}`, field };
}
