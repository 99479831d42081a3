import type { DeepReadonly, KubernetesObject, ReconcileContext } from "@gatewright/core";
import { type Config, matchesName, USER_LISTS } from "./config.ts";
import type { State } from "./state.ts";
import { isListed, isServiceAccountOf, quoteName, type User } from "./users.ts";

/** Prefix of the annotations that store the owners and members of a namespace. */
export const PREFIX = "tenancy.gatewright.dev/";
/** Annotation of a Namespace with its owners, such as `["alice","group:developers"]`. */
export const OWNERS = `${PREFIX}owners` as const;
/** Annotation of a Namespace with its members, who can write in it, but not change its owners. */
export const MEMBERS = `${PREFIX}members` as const;
/** Annotation of a Namespace with the user who created it. */
export const CREATOR = `${PREFIX}creator` as const;
/** Annotation with the user who requested an OpenShift project, whose namespace a service account then creates. */
export const REQUESTER = "openshift.io/requester";

/** Maximum length of the annotation with owners, and of the one with members, in characters. */
const MAX_ANNOTATION_LENGTH = 8_192;
const MAX_NAMES = 100;
/** Control characters that JSON doesn't escape, unassigned code points and lone surrogates. */
const INVALID_CHARACTER = /[\u007f-\u009f\p{Cn}\p{Cs}]/u;
/** OpenShift rejects project requests for these names, and gives some of these namespaces extra privileges. */
const SYSTEM_NAMESPACE = /^(kube|kubernetes|openshift)(-|$)/;

export interface OwnedNamespace {
  readonly state: "owned";
  readonly name: string;
  readonly owners: readonly string[];
  readonly members: readonly string[];
}

export type Ownership =
  | OwnedNamespace
  | { readonly state: "unowned" }
  /** Only administrators and controllers can write in the namespace. */
  | { readonly state: "closed"; readonly why: string };

export type NamespaceObject = DeepReadonly<Pick<KubernetesObject, "metadata">>;

/** Parses a namespace's annotations, without checking that they're approved. Invalid ones close the namespace. */
export function getOwnership({ metadata }: NamespaceObject): Ownership {
  const { name = "", annotations } = metadata ?? {};
  const owners = annotations?.[OWNERS];
  const members = annotations?.[MEMBERS];
  // Treat empty as absent: the server blanks these, because server-side apply can't delete another manager's keys.
  if (!owners && !members) return { state: "unowned" };
  try {
    const owned = { name, owners: parseNames(OWNERS, owners), members: parseNames(MEMBERS, members || "[]") };
    if (owned.owners.length === 0) return { state: "closed", why: "it belongs to nobody" };
    // Members can create Pods with any service account of the namespace, and would become owners.
    if (owned.owners.some((owner) => isAccountOrGroupOf(owner, name))) {
      throw new Error(`annotation ${OWNERS} is invalid: service accounts of the namespace cannot own it`);
    }
    return { state: "owned", ...owned };
  } catch (error) {
    return { state: "closed", why: (error as Error).message };
  }
}

/** Returns the owners and members in a namespace's annotations, or none if it isn't owned. */
export function listTenants(namespace: NamespaceObject): Pick<OwnedNamespace, "owners" | "members"> {
  const ownership = getOwnership(namespace);
  return ownership.state === "owned" ? ownership : { owners: [], members: [] };
}

/** Returns the names in the annotation with owners or members, or undefined if it's invalid. */
export function tryParseNames(text: string): readonly string[] | undefined {
  try {
    return parseNames(OWNERS, text || "[]");
  } catch {
    return undefined;
  }
}

function parseNames(annotation: string, text: string | undefined): readonly string[] {
  const toError = (problem: string) => new Error(`annotation ${annotation} is invalid: ${problem}`);
  if (text === undefined) throw toError("it is missing");
  // Limit the size, because every replica caches these annotations for all namespaces, and parses them in each review.
  if (text.length > MAX_ANNOTATION_LENGTH) {
    throw toError(`it has ${text.length} characters, but at most ${MAX_ANNOTATION_LENGTH} are allowed`);
  }
  let names: unknown;
  try {
    names = JSON.parse(text);
  } catch {
    throw toError('it is not valid JSON, such as ["alice","group:developers"]');
  }
  if (!Array.isArray(names) || !names.every((name) => typeof name === "string" && name !== "")) {
    throw toError('it must be a list of names, such as ["alice","group:developers"]');
  }
  // RBAC does not accept such names in a RoleBinding.
  const invalidName = names.find((name) => name === "group:" || INVALID_CHARACTER.test(name));
  if (invalidName !== undefined) throw toError(`${quoteName(invalidName)} is not a valid user or group`);
  if (names.length > MAX_NAMES) {
    throw toError(`it has ${names.length} names, but at most ${MAX_NAMES} are allowed`);
  }
  return names as string[];
}

/** Returns whether a name is a service account of a namespace, or the group of all of them. */
export function isAccountOrGroupOf(name: string, namespace: string): boolean {
  return isServiceAccountOf(name, namespace) || name === `group:system:serviceaccounts:${namespace}`;
}

/** Returns the relation of a user to a namespace. The namespace's service accounts are members. */
export function getRole(user: User, { name, owners, members }: OwnedNamespace): "owner" | "member" | "stranger" {
  if (isListed(user, owners)) return "owner";
  return isListed(user, members) || isServiceAccountOf(user.username ?? "", name) ? "member" : "stranger";
}

type Context = Pick<ReconcileContext<Config, State>, "config" | "cluster" | "state">;

/**
 * Returns whether only administrators can manage a namespace, for example `kube-system`. Such a namespace has no
 * owners, because these could use its service accounts.
 */
export async function isReserved(name: string, context: Context): Promise<boolean> {
  return (await findReservedReason(name, context)) !== undefined;
}

/** Returns a warning if a namespace has owners, but a reserved name. */
export async function findIgnoredOwnersWarning(
  namespace: NamespaceObject,
  context: Context,
): Promise<string | undefined> {
  const ownership = getOwnership(namespace);
  if (ownership.state !== "owned") return undefined;
  const reason = await findReservedReason(ownership.name, context);
  if (reason === undefined) return undefined;
  const writers =
    context.config.unowned === "open" ? "anyone with RBAC permission" : "only administrators and controllers";
  return (
    `the owners and members of namespace ${quoteName(ownership.name)} are ignored, because ${reason}; ` +
    `its name is reserved, and ${writers} can write to it`
  );
}

async function findReservedReason(name: string, { config, cluster, state }: Context): Promise<string | undefined> {
  if (name === "default" || SYSTEM_NAMESPACE.test(name)) return "it is a system namespace";
  if (name === cluster.namespace) return "it is the server's namespace";
  for (const list of USER_LISTS) {
    const account = config[list].find((user) => isAccountOrGroupOf(user, name));
    if (account !== undefined) return `${quoteName(account)} is in ${list}`;
  }
  if (matchesName(config.reservedNames, name)) return "it matches reservedNames";
  if (isServiceAccountOf(await cluster.username().catch(() => ""), name)) return "it is the server's namespace";
  // The webhook doesn't see changes to an excluded Namespace, so anybody who can patch it could forge its owners.
  return state.excludedNamespaces.includes(name) ? "the webhook's namespaceSelector excludes it" : undefined;
}
