import type { DeepReadonly, Kinds, ReconcileContext } from "@gatewright/core";
import type { Config } from "./config.ts";
import { getOwnership, isReserved, type Ownership, PREFIX } from "./ownership.ts";
import { type Kept, MANAGED, ROLE_BINDINGS } from "./reads.ts";
import type { State } from "./state.ts";

const API_GROUP = "rbac.authorization.k8s.io";

export type RoleBinding = DeepReadonly<Kinds[typeof ROLE_BINDINGS]>;
type Subject = NonNullable<RoleBinding["subjects"]>[number];

/** Keeps the RoleBindings of a terminating namespace while other finalizers may need its owners and members. */
const FINALIZER = `${PREFIX}access`;

type Namespace = DeepReadonly<Kept["v1/namespaces"]>;
type KeptBinding = DeepReadonly<Kept[typeof ROLE_BINDINGS]>;
type Context = ReconcileContext<Config, State, Kept>;

/**
 * Writes the RoleBindings of a namespace, so that its owners and members have access. No webhook receives reads.
 *
 * @param annotations - the approved annotations of the namespace
 */
export async function reconcileRoleBindings(
  namespace: Namespace,
  annotations: Readonly<Record<string, string>>,
  context: Context,
): Promise<void> {
  const { cluster, config, log } = context;
  const { isEnding } = namespace;
  const { name } = namespace.metadata;
  const ownership = getOwnership({ metadata: { name, annotations } });
  const isOwned = ownership.state === "owned" && !(await isReserved(name, context));
  if (ownership.state === "closed") log.warn(`namespace ${name} is closed: ${ownership.why}`);
  const found = await cluster.list(ROLE_BINDINGS, { namespace: name });
  const held = found.filter(({ finalizers }) => finalizers.includes(FINALIZER));
  const write = async (who: keyof typeof MANAGED): Promise<void> => {
    const before = found.find((binding) => binding.name === MANAGED[who]);
    const names = isOwned ? ownership[who] : [];
    const isRole = before !== undefined && isManaged(before, who, config);
    const isSame = hasSubjects(before, names);
    const isHeld = isEnding && names.length > 0 && mayNeedTenants(namespace, held.length);
    const wasHeld = before !== undefined && held.includes(before);
    // A deleted RoleBinding gives access until its last finalizer is gone, and users could add finalizers.
    const finalizers = before?.finalizers.filter((finalizer) => finalizer === FINALIZER && isHeld && isRole);
    if (before?.terminating !== undefined && finalizers?.length !== before.finalizers.length) {
      const metadata = { ...before.terminating.metadata, finalizers };
      await cluster.update(ROLE_BINDINGS, { ...before.terminating, metadata });
      return;
    }
    if (isRole && isSame && isHeld === wasHeld) return;
    // In a terminating namespace, the API server creates nothing.
    if (isEnding && !isRole) return;
    // The roleRef of a RoleBinding cannot change.
    if (!isEnding && before !== undefined && (names.length === 0 || !isRole)) {
      await cluster.delete(ROLE_BINDINGS, MANAGED[who], { namespace: name });
      // The deletion starts the next call, which removes the finalizers.
      if (before.finalizers.length > 0) return;
    }
    if (!isEnding && names.length === 0) return;
    const labels = { "app.kubernetes.io/managed-by": "gatewright" };
    const written = cluster.apply(ROLE_BINDINGS, {
      apiVersion: `${API_GROUP}/v1`,
      kind: "RoleBinding",
      metadata: {
        name: MANAGED[who],
        namespace: name,
        labels,
        finalizers: isHeld ? [FINALIZER] : [],
      },
      roleRef: { apiGroup: API_GROUP, kind: "ClusterRole", name: config.clusterRoles[who] },
      subjects: names.map(toSubject),
    });
    await written.catch(async (error: { status?: number }) => {
      // Users could make a RoleBinding too large for a change, to keep their access. The next call creates a new one.
      const hasRemoved = before?.subjects.some((subject) => !names.includes(toName(subject)));
      if (hasRemoved && !isEnding && [403, 413, 422, 500].includes(error.status ?? 0)) {
        await cluster.delete(ROLE_BINDINGS, MANAGED[who], { namespace: name });
      }
      throw error;
    });
    log.info({ roleBinding: MANAGED[who], subjects: names.length }, "wrote a RoleBinding");
  };
  // If the API server rejects one of them, the other must still lose removed users.
  const results = await Promise.allSettled([write("members"), write("owners")]);
  const failed = results.find((result) => result.status === "rejected");
  if (failed !== undefined) throw failed.reason;
}

/**
 * Returns whether objects in a terminating namespace may still have finalizers of others.
 *
 * @param held - number of RoleBindings with the finalizer of this plugin
 */
function mayNeedTenants({ remainingFinalizers }: Namespace, held: number): boolean {
  // The namespace controller writes: "Some content in the namespace has finalizers remaining: example.com/held in 1
  // resource instances, …". Before it has deleted the RoleBindings, their finalizer is not in this list.
  const matches = [...remainingFinalizers.matchAll(/(\S+) in (\d+) resource instances/g)];
  const [, finalizer, count] = matches[0] ?? [];
  // Members can create other objects with the finalizer of this plugin.
  return matches.length !== 1 || finalizer !== FINALIZER || Number(count) > held;
}

function hasSubjects(binding: KeptBinding | undefined, names: readonly string[]): boolean {
  return JSON.stringify((binding?.subjects ?? []).map(toName)) === JSON.stringify(names);
}

/**
 * Returns whether the RoleBindings of a namespace give access to exactly these owners and members. The API server lets
 * only users with the permissions of a role give it to others.
 */
export function hasRoleBindings(ownership: Ownership, bindings: readonly KeptBinding[], config: Config): boolean {
  if (ownership.state !== "owned") return false;
  return (["owners", "members"] as const).every((who) => {
    // A finalizer can keep a forged RoleBinding that an administrator has deleted.
    const found = bindings.find((binding) => isManaged(binding, who, config) && !binding.terminating);
    return hasSubjects(found, ownership[who]);
  });
}

/** Returns whether a RoleBinding gives the owners or members of a namespace their ClusterRole. */
function isManaged({ name, roleRef }: KeptBinding, who: keyof typeof MANAGED, { clusterRoles }: Config): boolean {
  // Everybody can create a RoleBinding for a role without permissions, such as an empty Role with the same name.
  const isRole = roleRef.kind === "ClusterRole" && roleRef.name === clusterRoles[who];
  return name === MANAGED[who] && isRole;
}

function toSubject(name: string): Subject {
  return name.startsWith("group:")
    ? { apiGroup: API_GROUP, kind: "Group", name: name.slice("group:".length) }
    : { apiGroup: API_GROUP, kind: "User", name };
}

/** Returns the name of a RoleBinding's subject as in the annotations of a Namespace, such as `group:developers`. */
export function toName({ kind, name, namespace }: Subject): string {
  if (kind === "Group") return `group:${name}`;
  if (kind === "ServiceAccount") return `system:serviceaccount:${namespace}:${name}`;
  // No annotation can name such a user.
  return name.startsWith("group:") ? `user:${name}` : name;
}
