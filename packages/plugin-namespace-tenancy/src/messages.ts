/** What the validators share: the types of their requests, and the wording and sending of their denials. */
import type { AdmissionRequest, DeepReadonly, DenialDetails, KubernetesObject, ReviewContext } from "@gatewright/core";
import type { Config } from "./config.ts";
import type { OwnedNamespace } from "./ownership.ts";
import type { Kept } from "./reads.ts";
import type { State } from "./state.ts";
import { formatNames, quoteName, type User } from "./users.ts";

/** Admission request for any resource. */
export interface Write extends DeepReadonly<Omit<AdmissionRequest, "object" | "oldObject" | "options">> {
  readonly object: DeepReadonly<KubernetesObject> | null;
  readonly oldObject: DeepReadonly<KubernetesObject> | null;
}

export type Context = ReviewContext<Config, State, Kept>;

/** A reason to deny a request. */
export interface Problem extends DenialDetails {
  readonly message: string;
}

/** Denies a request with the given problems, unless this Gatewright server sent the request itself. */
export async function denyUnlessSelf(
  problems: readonly Problem[],
  { username = "" }: User,
  { cluster, deny }: Context,
): Promise<void> {
  if (problems.length === 0) return;
  // If the server's username is unavailable, exempt nobody.
  const serverUsername = await cluster.username().catch(() => "");
  if (serverUsername !== "" && username === serverUsername) return;
  for (const problem of problems) deny(problem.message, problem);
}

export function formatUser({ username }: User): string {
  return `user ${quoteName(username)}`;
}

export function toNotMemberProblem(user: User, { name, owners }: OwnedNamespace): Problem {
  const hint = user.username?.startsWith("system:serviceaccount:")
    ? ". If it is a cluster controller, an administrator can add it to controllers in the namespace-tenancy " +
      "configuration"
    : "";
  const reason = `${formatUser(user)} is not a member of namespace ${quoteName(name)}`;
  return { message: `${reason} (owners: ${formatNames(owners)})${hint}` };
}

export function toOwnersOnlyProblem(user: User, { name, owners }: OwnedNamespace, action: string): Problem {
  const message =
    `${formatUser(user)} is a member of namespace ${quoteName(name)}, ` +
    `but only owners can ${action} (owners: ${formatNames(owners)})`;
  return { message };
}

export function toClosedProblem(namespace: string, why: string): Problem {
  return { message: `namespace ${quoteName(namespace)} is closed to all but administrators: ${why}` };
}

/** Returns the API server's own response to the creation of an existing namespace, which clients such as Helm expect. */
export function toAlreadyExistsProblem(namespace: string): Problem {
  return { message: `namespaces ${quoteName(namespace)} already exists`, reason: "AlreadyExists", code: 409 };
}
