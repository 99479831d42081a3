import type { ClusterError, DeepReadonly, Kinds, ReconcileContext } from "@gatewright/core";
import type { Config } from "./config.ts";
import { getOwnership, isReserved, type Ownership } from "./ownership.ts";
import { BINDING_NAMES, FINALIZER, type Kept, ROLE_BINDINGS } from "./reads.ts";
import type { State } from "./state.ts";

const API_GROUP = "rbac.authorization.k8s.io";

/** Statuses with which the API server may reject a change to an oversized RoleBinding. */
const OVERSIZED_STATUSES = [403, 413, 422, 500];

export type RoleBinding = DeepReadonly<Kinds[typeof ROLE_BINDINGS]>;
type Subject = NonNullable<RoleBinding["subjects"]>[number];
type Namespace = DeepReadonly<Kept["v1/namespaces"]>;
type KeptBinding = DeepReadonly<Kept[typeof ROLE_BINDINGS]>;
type Context = ReconcileContext<Config, State, Kept>;
type TenantType = keyof typeof BINDING_NAMES;

interface DesiredBinding {
  readonly tenantType: TenantType;
  /** The users and groups that get access. */
  readonly names: readonly string[];
  readonly needsFinalizer: boolean;
}

/**
 * Writes the RoleBindings that give owners and members access to a namespace. This covers reads, which no webhook sees.
 *
 * @param annotations - the approved annotations of the namespace
 */
export async function reconcileRoleBindings(
  namespace: Namespace,
  annotations: Readonly<Record<string, string>>,
  context: Context,
): Promise<void> {
  const { cluster, log } = context;
  const { name } = namespace.metadata;
  const ownership = getOwnership({ metadata: { name, annotations } });
  const isOwned = ownership.state === "owned" && !(await isReserved(name, context));
  if (ownership.state === "closed") log.warn(`namespace ${name} is closed: ${ownership.why}`);
  const bindings = await cluster.list(ROLE_BINDINGS, { namespace: name });
  const finalizerCount = bindings.filter(({ hasFinalizer }) => hasFinalizer).length;
  const mustKeepAccess = namespace.isTerminating && mayNeedTenants(namespace, finalizerCount);
  const reconcile = (tenantType: TenantType) => {
    const existing = bindings.find((binding) => binding.name === BINDING_NAMES[tenantType]);
    const names = isOwned ? ownership[tenantType] : [];
    const needsFinalizer = mustKeepAccess && names.length > 0;
    return reconcileBinding(namespace, existing, { tenantType, names, needsFinalizer }, context);
  };
  // Finish both even if one fails, so that removed users still lose the other RoleBinding.
  const results = await Promise.allSettled([reconcile("members"), reconcile("owners")]);
  const failed = results.find((result) => result.status === "rejected");
  if (failed !== undefined) throw failed.reason;
}

/** Creates, updates or deletes one of the two managed RoleBindings. */
async function reconcileBinding(
  namespace: Namespace,
  existing: KeptBinding | undefined,
  desired: DesiredBinding,
  context: Context,
): Promise<void> {
  const { cluster, config } = context;
  const { tenantType, names, needsFinalizer } = desired;
  const hasCorrectRole = existing !== undefined && grantsConfiguredRole(existing, tenantType, config);
  if (existing?.terminating !== undefined) {
    // Remove unneeded finalizers, even those of users, because a deleted RoleBinding grants access until it's gone.
    const keepsFinalizer = needsFinalizer && hasCorrectRole;
    const finalizers = keepsFinalizer && existing.hasFinalizer ? [FINALIZER] : [];
    if (finalizers.length !== existing.finalizerCount) {
      const binding = JSON.parse(existing.terminating) as RoleBinding;
      await cluster.update(ROLE_BINDINGS, { ...binding, metadata: { ...binding.metadata, finalizers } });
      return;
    }
  }
  const hasFinalizer = existing?.hasFinalizer ?? false;
  if (hasCorrectRole && hasSubjects(existing, names) && hasFinalizer === needsFinalizer) return;
  if (namespace.isTerminating) {
    // Only update in place, because the API server creates nothing in a terminating namespace.
    if (hasCorrectRole) await applyBinding(namespace, existing, desired, context);
    return;
  }
  // Delete a RoleBinding that is no longer needed, or that has to be recreated because its roleRef is immutable.
  if (existing !== undefined && (names.length === 0 || !hasCorrectRole)) {
    await cluster.delete(ROLE_BINDINGS, BINDING_NAMES[tenantType], { namespace: namespace.metadata.name });
    // The deletion triggers another reconcile, which removes the finalizers.
    if (existing.finalizerCount > 0) return;
  }
  if (names.length > 0) await applyBinding(namespace, existing, desired, context);
}

async function applyBinding(
  namespace: Namespace,
  existing: KeptBinding | undefined,
  { tenantType, names, needsFinalizer }: DesiredBinding,
  { cluster, config, log }: Context,
): Promise<void> {
  const { name } = namespace.metadata;
  try {
    await cluster.apply(ROLE_BINDINGS, {
      apiVersion: `${API_GROUP}/v1`,
      kind: "RoleBinding",
      metadata: {
        name: BINDING_NAMES[tenantType],
        namespace: name,
        labels: { "app.kubernetes.io/managed-by": "gatewright" },
        finalizers: needsFinalizer ? [FINALIZER] : [],
      },
      roleRef: { apiGroup: API_GROUP, kind: "ClusterRole", name: config.clusterRoles[tenantType] },
      subjects: names.map(toSubject),
    });
  } catch (error) {
    // Users could keep their access by making the RoleBinding too large to change. Delete it, so that it's recreated.
    const revokesAccess =
      existing && (existing.subjects?.some((subject) => !names.includes(getSubjectName(subject, name))) ?? true);
    if (revokesAccess && !namespace.isTerminating && OVERSIZED_STATUSES.includes((error as ClusterError).status)) {
      await cluster.delete(ROLE_BINDINGS, BINDING_NAMES[tenantType], { namespace: name });
    }
    throw error;
  }
  log.info({ roleBinding: BINDING_NAMES[tenantType], subjects: names.length }, "wrote a RoleBinding");
}

/**
 * Returns whether a terminating namespace may still contain objects with finalizers, besides the managed RoleBindings.
 *
 * @param finalizerCount - number of RoleBindings with the finalizer of this plugin
 */
function mayNeedTenants({ remainingFinalizers }: Namespace, finalizerCount: number): boolean {
  // The namespace controller writes: "Some content in the namespace has finalizers remaining: example.com/held in 1
  // resource instances, …". Before it has deleted the RoleBindings, their finalizer is not in this list.
  const matches = [...remainingFinalizers.matchAll(/(\S+) in (\d+) resource instances/g)];
  const [, finalizer, count] = matches[0] ?? [];
  // Compare the count too, because members can put this plugin's finalizer on other objects.
  const areOnlyBindingsLeft = matches.length === 1 && finalizer === FINALIZER && Number(count) <= finalizerCount;
  return !areOnlyBindingsLeft;
}

function hasSubjects(binding: KeptBinding | undefined, names: readonly string[]): boolean {
  if (binding === undefined) return names.length === 0;
  const subjectNames = binding.subjects?.map((subject) => getSubjectName(subject, binding.namespace));
  return JSON.stringify(subjectNames) === JSON.stringify(names);
}

/**
 * Returns whether the RoleBindings of a namespace give access to exactly these owners and members. This vouches for
 * them, because the API server lets only users with the permissions of a role give it to others.
 */
export function hasRoleBindings(ownership: Ownership, bindings: readonly KeptBinding[], config: Config): boolean {
  if (ownership.state !== "owned") return false;
  return (["owners", "members"] as const).every((tenantType) => {
    // Skip deleted RoleBindings, because a finalizer can keep a forged one around after an administrator deletes it.
    const managedBinding = bindings.find(
      (binding) => grantsConfiguredRole(binding, tenantType, config) && !binding.terminating,
    );
    return hasSubjects(managedBinding, ownership[tenantType]);
  });
}

/** Returns whether a RoleBinding gives the owners or members of a namespace their ClusterRole. */
function grantsConfiguredRole(
  { name, roleRef }: KeptBinding,
  tenantType: TenantType,
  { clusterRoles }: Config,
): boolean {
  // Check the kind too, because anybody can bind an empty Role with the same name.
  return (
    name === BINDING_NAMES[tenantType] && roleRef?.kind === "ClusterRole" && roleRef.name === clusterRoles[tenantType]
  );
}

function toSubject(name: string): Subject {
  return name.startsWith("group:")
    ? { apiGroup: API_GROUP, kind: "Group", name: name.slice("group:".length) }
    : { apiGroup: API_GROUP, kind: "User", name };
}

/**
 * Returns the name of a RoleBinding's subject as in the annotations of a Namespace, such as `group:developers`.
 *
 * @param bindingNamespace - RBAC uses it for a ServiceAccount without a namespace (`appliesToUser` in
 *   pkg/registry/rbac/validation/rule.go). A ClusterRoleBinding has none, and can't have such a subject
 */
export function getSubjectName({ kind, name, namespace }: Subject, bindingNamespace = ""): string {
  // Converting nested lists from a forged review to text would copy their content once for each level.
  if (Array.isArray(name) || Array.isArray(namespace)) throw new TypeError("a subject's names must be strings");
  if (kind === "Group") return `group:${name}`;
  if (kind === "ServiceAccount") return `system:serviceaccount:${namespace || bindingNamespace}:${name}`;
  // Add a prefix, so that a user named `group:x` isn't mistaken for that group.
  return name.startsWith("group:") ? `user:${name}` : name;
}
