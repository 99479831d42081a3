import { findApprovedTenants } from "../approvals.ts";
import { type Context, formatUser, type Problem, toAlreadyExistsProblem, type Write } from "../messages.ts";
import { CREATOR, getOwnership } from "../ownership.ts";
import { formatNames, getHash, isListed, quoteName } from "../users.ts";

/** How long an allowed namespace counts toward the limit without being in the cache. */
const RESERVATION_TTL_MS = 5_000;

// These limits keep forged reviews from filling the memory with reservations.
const MAX_RESERVATIONS = 10_000;
const MAX_NAME_LENGTH = 63;

/** Counts a new namespace toward its creator's `maxNamespacesPerOwner`, or returns a problem if that is reached. */
export async function reserveNamespace(
  name: string,
  { object, userInfo: user, dryRun }: Write,
  context: Context,
): Promise<Problem[]> {
  const { reservations } = context.state;
  const { maxNamespacesPerOwner: limit, administrators, provisioners } = context.config;
  const isOwned = object !== null && getOwnership(object).state === "owned";
  if (!isOwned || isListed(user, [...administrators, ...provisioners])) return [];
  const { username = "" } = user;
  const names = await listCreatedNamespaces(username, context);
  const alreadyExists = (await context.cluster.list("v1/namespaces")).some(({ metadata }) => metadata.name === name);

  // Don't await from here on, so that concurrent requests see each other's reservations.
  const now = Date.now();
  const creatorHash = getHash(username);
  for (const [reservedName, reservation] of reservations) {
    const isExpired = reservation.time < now - RESERVATION_TTL_MS;
    if (isExpired || reservations.size > MAX_RESERVATIONS) reservations.delete(reservedName);
    else if (reservation.creatorHash === creatorHash) names.add(reservedName);
  }
  // Don't count the namespace against itself if the request is repeated.
  names.delete(name);
  if (names.size >= limit) {
    if (alreadyExists) return [toAlreadyExistsProblem(name)];
    const message =
      `cannot create namespace ${quoteName(name)}: ${formatUser(user)} already has ${names.size} ` +
      `of at most ${limit} namespaces (${formatNames([...names].sort())})`;
    return [{ message }];
  }
  if (!dryRun && !alreadyExists && name.length <= MAX_NAME_LENGTH) reservations.set(name, { creatorHash, time: now });
  return [];
}

/** Returns the names of the namespaces that a user has created, and that still have owners. */
async function listCreatedNamespaces(username: string, context: Context): Promise<Set<string>> {
  const namespaces = await context.cluster.list("v1/namespaces");
  const names = new Set<string>();
  for (const namespace of namespaces.filter(({ metadata }) => metadata.annotations[CREATOR] === username)) {
    // Prefer the approved annotations, because the creator can be forged while the webhooks aren't registered.
    const annotations = (await findApprovedTenants(namespace, context)) ?? namespace.metadata.annotations;
    const isOwned = getOwnership({ metadata: { ...namespace.metadata, annotations } }).state === "owned";
    if (isOwned && annotations[CREATOR] === username) names.add(namespace.metadata.name);
  }
  return names;
}
