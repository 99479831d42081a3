import type { DeepReadonly, KubernetesObject, ReviewContext } from "@gatewright/core";
import { approve, findApproved, readOwnership } from "./approvals.ts";
import type { Config } from "./config.ts";
import {
  type Context,
  denyUnlessSelf,
  formatUser,
  isClosed,
  notMember,
  onlyOwners,
  type Problem,
  type Write,
} from "./messages.ts";
import {
  CREATOR,
  getOwnership,
  getRole,
  isReserved,
  MEMBERS,
  type NamespaceObject,
  OWNERS,
  PREFIX,
} from "./ownership.ts";
import type { State } from "./state.ts";
import { formatNames, getHash, isController, isNamed, quoteName, type User } from "./users.ts";

/** Users and groups that tenants cannot make owners or members, because they include everybody. */
const EVERYBODY = [
  "system:anonymous",
  "group:system:unauthenticated",
  "group:system:authenticated",
  "group:system:serviceaccounts",
];

const FIELD_MANAGER = "gatewright-namespace-tenancy";

/** The user who asked OpenShift for a project. OpenShift creates its namespace as a service account. */
const REQUESTER = "openshift.io/requester";

/** Annotations that only describe an OpenShift project, and that the prefix `openshift.io/` doesn't protect. */
const DESCRIPTIONS = ["openshift.io/display-name", "openshift.io/description"];

/** Makes the creator of a new namespace its owner. Administrators and controllers do not become owners. */
export function setOwner(
  { object, userInfo: user }: { object: KubernetesObject; userInfo: User },
  { config, warn }: Pick<ReviewContext<Config, State>, "config" | "warn">,
): void {
  const { username = "" } = user;
  const { name, annotations } = (object.metadata ??= {});
  if (isNamed(user, config.administrators)) {
    if (annotations?.[OWNERS] !== undefined) return;
    const what = name === undefined ? "this namespace" : `namespace ${quoteName(name)}`;
    warn(
      `${what} has no owner, because an administrator created it; to add an owner: kubectl annotate namespace ${name ?? "<name>"} '${OWNERS}=["<user>"]'`,
    );
    return;
  }
  const isProvisioner = isNamed(user, config.provisioners);
  const requester = isProvisioner ? annotations?.[REQUESTER] : undefined;
  const owner = requester ?? (isController(user, config) ? undefined : username);
  if (!(isProvisioner || owner) || username === "" || username.startsWith("group:")) return;
  object.metadata.annotations = {
    ...(owner !== undefined && { [OWNERS]: JSON.stringify([owner]) }),
    [CREATOR]: username,
    ...annotations,
  };
}

/** Restores the plugin's annotations if an update omits them, as `kubectl replace` and Terraform do. */
export function keepOwners(
  { object, oldObject, userInfo }: { object: KubernetesObject; oldObject: NamespaceObject; userInfo: User },
  { config, warn }: Pick<ReviewContext<Config, State>, "config" | "warn">,
): void {
  if (isNamed(userInfo, config.administrators)) return;
  const before = oldObject.metadata?.annotations ?? {};
  const annotations = { ...object.metadata?.annotations };
  // A user who keeps the owners can remove all members.
  const keys = annotations[OWNERS] === undefined ? [OWNERS, MEMBERS, CREATOR] : [CREATOR];
  const omitted = keys.filter((key) => annotations[key] === undefined && before[key] !== undefined);
  if (omitted.length === 0) return;
  for (const key of omitted) annotations[key] = before[key] ?? "";
  (object.metadata ??= {}).annotations = annotations;
  if (!omitted.includes(OWNERS) || before[OWNERS] === "") return;
  const name = quoteName(oldObject.metadata?.name);
  warn(`namespace ${name} keeps its owners and members, although the update omits their annotations`);
}

/** Checks whether a user can create, change or delete a Namespace. Its stored owners decide, and not those in the request. */
export async function reviewNamespace(write: Write, context: Context): Promise<void> {
  const { object, oldObject, userInfo: user } = write;
  const name = (oldObject ?? object)?.metadata?.name ?? "";
  const protectedKeys = [...context.config.protectedKeys, ...context.state.selectedLabels];
  const { ownership, guarded } = findChanges(oldObject, object, protectedKeys);
  const after = object === null ? undefined : getOwnership(object);
  const isWrong = after?.state === "closed" && ownership.length > 0;
  // There is no reason "Invalid", because kubectl would then omit the name of the webhook.
  const message = `cannot set the owners of namespace ${quoteName(name)}`;
  const wrong = isWrong ? [{ message: `${message}: ${after.why}`, code: 422 }] : [];
  const isAdministrator = isNamed(user, context.config.administrators);
  if (isAdministrator && after?.state === "closed" && !isWrong) {
    context.warn(isClosed(name, after.why).message);
  }
  const request: NamespaceWrite = { write, name, ownership, guarded, wrong };
  const find = oldObject === null ? findCreationProblems : findUpdateProblems;
  const problems = isAdministrator ? wrong : await find(request, context);
  await denyUnlessSelf(problems.length > 0 ? problems : await approve(write, context), user, context);
}

interface NamespaceWrite {
  readonly write: Write;
  readonly name: string;
  /** Changed labels and annotations of this plugin, as paths of fields. */
  readonly ownership: readonly string[];
  /** Other changed fields that tenants cannot set. */
  readonly guarded: readonly string[];
  /** Why the new owners or members are invalid. */
  readonly wrong: readonly Problem[];
}

async function findCreationProblems(
  { write: { object, userInfo: user, dryRun }, name, ownership, guarded, wrong }: NamespaceWrite,
  context: Context,
): Promise<Problem[]> {
  const { config, state, cluster } = context;
  if (object === null) return [];
  const { username = "" } = user;
  const { [OWNERS]: text, [CREATOR]: creator } = object.metadata?.annotations ?? {};
  const { owners, members } = listTenants(object);
  const own = [OWNERS, MEMBERS, ...(creator === username ? [CREATOR] : [])].map(getField);
  const strange = ownership
    .filter((field) => !own.includes(field))
    .map((field) => onlyAdministrators(user, name, field));
  const isOfController = isController(user, config);
  if (!text && isOfController) return [...wrong, ...strange];
  if (!text) {
    const why =
      username === "" || username.startsWith("group:")
        ? `${formatUser(user)} cannot own a namespace`
        : `cannot create namespace ${quoteName(name)}: annotation ${OWNERS} is missing; check that the mutating webhook is registered`;
    return [{ message: why }];
  }
  if (await isReserved(name, context)) {
    const message = `${formatUser(user)} may not change the owners of namespace ${quoteName(name)}: its name is reserved for administrators`;
    return [{ message }];
  }
  const problems = [...wrong];
  const isProvisioner = isNamed(user, config.provisioners);
  const allowed = [...findAllowedFields(null, object, config), ...(isProvisioner ? [getField(REQUESTER)] : [])];
  if (!isOfController) problems.push(...findProtected(user, name, guarded, allowed));
  const others = owners.filter((owner) => !isNamed(user, [owner]));
  if (others.length > 0 && !isProvisioner) {
    const message = `${formatUser(user)} may not create namespace ${quoteName(name)} for other owners (${formatNames(others)})`;
    problems.push({ message, field: getField(OWNERS) });
  }
  problems.push(...strange, ...findEverybody([...owners, ...members], []));
  const limit = config.maxNamespacesPerOwner;
  if (problems.length > 0 || isProvisioner) return problems;

  const all = await cluster.list("v1/namespaces");
  const names = new Set<string>();
  for (const owned of all.filter(({ metadata }) => metadata.annotations[CREATOR] === username)) {
    // While the webhooks are not registered, somebody else can write this user's name into the annotation.
    const annotations = (await findApproved(owned, context)) ?? owned.metadata.annotations;
    const isOwned = getOwnership({ metadata: { ...owned.metadata, annotations } }).state === "owned";
    if (isOwned && annotations[CREATOR] === username) names.add(owned.metadata.name);
  }
  const now = Date.now();
  const creatorHash = getHash(username);
  for (const [recentName, { creatorHash: by, at }] of state.recent) {
    // The cache has the namespace after a moment. Forged reviews could otherwise fill the memory.
    if (at < now - 5_000 || state.recent.size > 10_000) state.recent.delete(recentName);
    else if (by === creatorHash) names.add(recentName);
  }
  names.delete(name);
  if (names.size >= limit) {
    const message = `cannot create namespace ${quoteName(name)}: ${formatUser(user)} already has ${names.size} of at most ${limit} namespaces (${formatNames([...names].sort())})`;
    return [{ message }];
  }
  // Only a forged review can have a longer name, which could fill the memory.
  if (!dryRun && name.length <= 63) state.recent.set(name, { creatorHash, at: now });
  return [];
}

/** Finds problems of an update or a deletion. */
async function findUpdateProblems(
  { write, name, ownership, guarded, wrong }: NamespaceWrite,
  context: Context,
): Promise<Problem[]> {
  const { config } = context;
  const { userInfo: user, object } = write;
  const before = write.oldObject as NamespaceObject;
  const [changed] = ownership;
  const isProvisioner = isNamed(user, config.provisioners) && before.metadata?.annotations?.[CREATOR] === user.username;
  if (isController(user, config) && !isProvisioner) {
    return changed === undefined ? [] : [onlyAdministrators(user, name, changed)];
  }
  const isTheirs = !(await isReserved(name, context));
  const now = isTheirs ? await readOwnership(before, context) : ({ state: "unowned" } as const);
  let role: "owner" | "member" | "outsider" = isProvisioner ? "owner" : "outsider";
  if (role !== "owner" && now.state === "owned") {
    const found = getRole(user, now);
    if (found === "stranger") return [notMember(user, now)];
    role = found;
  } else if (role !== "owner" && now.state === "closed") {
    return [isClosed(name, now.why)];
  } else if (role !== "owner" && config.unowned === "closed") {
    return [isClosed(name, "it has no owner")];
  }
  if (object === null) {
    if (role === "member" && now.state === "owned") return [onlyOwners(user, now, "delete it")];
    if (isTheirs) return [];
    const message = `${formatUser(user)} may not delete namespace ${quoteName(name)}: its name is reserved for the administrators in the namespace-tenancy configuration`;
    return [{ message }];
  }
  // Even a strict value does harm in another namespace: `restricted` would block the Pods of kube-system.
  const allowed = role === "outsider" ? [] : findAllowedFields(before, object, config);
  // An owner reference to a missing object makes the garbage collector delete the namespace. The labels of Pod Security
  // decide who can use a node as root, also in a namespace without an owner.
  const problems = isController(user, config) ? [] : findProtected(user, name, guarded, allowed);
  if (changed === undefined) return problems;
  if (role === "member" && now.state === "owned") {
    return [...problems, onlyOwners(user, now, "change its owners and members")];
  }
  const strange = ownership.find((field) => role !== "owner" || ![OWNERS, MEMBERS].map(getField).includes(field));
  if (strange !== undefined) return [...problems, onlyAdministrators(user, name, strange)];
  const text = object.metadata?.annotations?.[OWNERS];
  if (!text || text.trim() === "[]") {
    const message = `cannot remove the last owner of namespace ${quoteName(name)}`;
    return [...problems, { message, field: getField(OWNERS) }];
  }
  const [had, has] = [listTenants(before), listTenants(object)];
  return [...problems, ...wrong, ...findEverybody([...has.owners, ...has.members], [...had.owners, ...had.members])];
}

function listTenants(namespace: NamespaceObject) {
  const ownership = getOwnership(namespace);
  return ownership.state === "owned" ? ownership : { owners: [], members: [] };
}

function findEverybody(has: readonly string[], had: readonly string[]): Problem[] {
  const wrong = has.filter((name) => EVERYBODY.includes(name) && !had.includes(name));
  if (wrong.length === 0) return [];
  return [{ message: `${formatNames(wrong)} cannot be an owner or a member of a namespace` }];
}

const getField = (annotation: string) => `metadata.annotations[${annotation}]`;

function findProtected(user: User, name: string, guarded: readonly string[], allowed: readonly string[]): Problem[] {
  return guarded
    .filter((field) => !allowed.includes(field))
    .map((field) => mayNotChange(user, name, field, "this key is protected"));
}

/**
 * Returns the labels and annotations that a write adds with one of their `allowedValues`. A validating webhook can't tell
 * whether the user or a mutating webhook added them.
 */
function findAllowedFields(before: NamespaceObject | null, after: NamespaceObject, config: Config): string[] {
  return (["annotations", "labels"] as const).flatMap((map) =>
    Object.entries(config.allowedValues)
      .filter(([key]) => !Object.hasOwn(before?.metadata?.[map] ?? {}, key))
      .filter(([key, values]) => values.some((value) => value === after.metadata?.[map]?.[key]))
      .map(([key]) => `metadata.${map}[${key}]`),
  );
}

const onlyAdministrators = (user: User, name: string, field: string) =>
  mayNotChange(user, name, field, "only an administrator can");

function mayNotChange(user: User, name: string, field: string, why: string): Problem {
  const text = /^[A-Za-z0-9._/[\]-]{1,400}$/.test(field) ? field : quoteName(field);
  const what = `${text} of namespace ${quoteName(name)}`;
  return { message: `${formatUser(user)} may not change ${what}: ${why}`, field };
}

type Namespace = DeepReadonly<KubernetesObject> | null;

/** Returns the changed fields of a Namespace that only some users can change. */
function findChanges(before: Namespace, after: Namespace, protectedKeys: readonly string[]) {
  const ownership: string[] = [];
  const guarded: string[] = [];
  if (after === null) return { ownership, guarded };
  for (const map of ["annotations", "labels"] as const) {
    const [old, now] = [before?.metadata?.[map], after.metadata?.[map]];
    for (const key of new Set([...Object.keys(old ?? {}), ...Object.keys(now ?? {})])) {
      if (old?.[key] === now?.[key]) continue;
      if (key.startsWith(PREFIX)) ownership.push(`metadata.${map}[${key}]`);
      else if (
        protectedKeys.some((protectedKey) =>
          protectedKey.endsWith("/")
            ? key.startsWith(protectedKey) && !DESCRIPTIONS.includes(key)
            : key === protectedKey,
        )
      )
        guarded.push(`metadata.${map}[${key}]`);
    }
  }
  for (const field of ["ownerReferences", "finalizers"] as const) {
    if (!isSame(before?.metadata?.[field], after.metadata?.[field])) {
      guarded.push(`metadata.${field}`);
    }
  }
  // With a forged entry, the next server-side apply by this plugin would remove fields that others have set. The API
  // server removes a field from the entry when a user changes this field.
  const [had, has] = [getOwnFields(before), getOwnFields(after)];
  if (!has.every((fields) => had.some((all) => isWithin(fields, all)))) {
    guarded.push("metadata.managedFields");
  }
  // The API server adds its own finalizer to a new Namespace. Later, only `namespaces/finalize` changes the spec.
  const finalizers = (after.spec as { finalizers?: string[] } | undefined)?.finalizers ?? [];
  const isChanged =
    before === null ? finalizers.some((finalizer) => finalizer !== "kubernetes") : !isSame(before.spec, after.spec);
  if (isChanged) guarded.push("spec.finalizers");
  return { ownership, guarded };
}

interface FieldTree {
  readonly [key: string]: FieldTree;
}

/** Returns the fields that `managedFields` assigns to this plugin, one tree for each entry. */
function getOwnFields(namespace: Namespace): FieldTree[] {
  return (namespace?.metadata?.managedFields ?? [])
    .filter(({ manager }) => manager === FIELD_MANAGER)
    .map(({ fieldsV1 }) => (fieldsV1 ?? {}) as FieldTree);
}

function isWithin(fields: FieldTree, all: FieldTree): boolean {
  const entries = Object.entries(fields);
  // An empty object stands for the field itself, and so does the key `.` beside the fields in it.
  if (entries.length === 0) return all["."] !== undefined || Object.keys(all).length === 0;
  return entries.every(([key, value]) => Object.hasOwn(all, key) && isWithin(value, all[key] as FieldTree));
}

function isSame(before: unknown, after: unknown): boolean {
  return JSON.stringify(before ?? []) === JSON.stringify(after ?? []);
}
