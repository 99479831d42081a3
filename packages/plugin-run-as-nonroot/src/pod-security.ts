import type { DeepReadonly, Kinds, ObjectMeta } from "@gatewright/core";

export type PodSpec = NonNullable<Kinds["v1/pods"]["spec"]>;

type PartialPodSpec = DeepReadonly<Partial<PodSpec>>;

/**
 * Security settings of a pod or a container that determine whether it runs as root. Containers inherit missing settings
 * from their pod.
 */
export interface SecurityContext {
  readonly runAsNonRoot?: boolean | null;
  readonly runAsUser?: number | null;
  /** Containers only. */
  readonly capabilities?: { readonly add?: readonly string[] | null } | null;
  /** Containers only. */
  readonly privileged?: boolean | null;
}

/** Container of a pod with its path in the pod, such as `spec.initContainers[1]`. */
export interface ContainerWithPath {
  readonly path: string;
  readonly name: string;
  /** The container's own settings, without those that it inherits from the pod. */
  readonly ownContext: SecurityContext;
}

/** One of the `matchExpressions` in a node affinity. */
interface NodeRequirement {
  readonly key: string;
  readonly operator: string;
  readonly values?: readonly string[];
}

/** The fields that an entry of `managedFields` owns, as a tree. */
interface FieldSet {
  readonly [key: string]: FieldSet | undefined;
}

const CONTAINER_LISTS = ["initContainers", "containers", "ephemeralContainers"] as const;

// Kubernetes sets both labels on each node, with the same value (`pkg/controller/nodelifecycle`, labelReconcileInfo).
const OS_LABELS = ["kubernetes.io/os", "beta.kubernetes.io/os"];
/** Label of all Windows nodes. Nodes with Linux do not have it. */
const WINDOWS_BUILD_LABEL = "node.kubernetes.io/windows-build";

/** Returns all containers of a pod, including init containers, sidecars and ephemeral containers. */
export function listContainers(spec: PartialPodSpec): ContainerWithPath[] {
  return CONTAINER_LISTS.flatMap((list) =>
    (spec[list] ?? []).map(({ name, securityContext }, index) => ({
      path: `spec.${list}[${index}]`,
      name,
      ownContext: securityContext ?? {},
    })),
  );
}

/** Returns the ephemeral containers that an update adds to a pod, or whose user settings it changes. */
export function listNewEphemeralContainers(spec: PartialPodSpec, oldSpec: PartialPodSpec): ContainerWithPath[] {
  // Skip existing ephemeral containers. They can't be removed, so denying them would block all further debugging.
  const containers = listContainers({ ephemeralContainers: spec.ephemeralContainers ?? [] });
  const names = new Set(containers.map(({ name }) => name));
  // Collect only those names, because an old object can be much larger than a new one.
  const oldContexts = new Map<string, SecurityContext | undefined>();
  for (const { name, securityContext } of oldSpec.ephemeralContainers ?? []) {
    if (names.has(name)) oldContexts.set(name, securityContext);
  }
  return containers.filter(
    ({ name, ownContext }) => !oldContexts.has(name) || !hasSameUserSettings(oldContexts.get(name) ?? {}, ownContext),
  );
}

/** Returns the security settings that apply to a container: its own settings, or else the settings of the pod. */
export function mergeSecurityContext(podContext: SecurityContext, ownContext: SecurityContext): SecurityContext {
  // The kubelet does the same (`pkg/securitycontext/util.go`, DetermineEffectiveSecurityContext).
  return {
    runAsNonRoot: ownContext.runAsNonRoot ?? podContext.runAsNonRoot ?? null,
    runAsUser: ownContext.runAsUser ?? podContext.runAsUser ?? null,
  };
}

/** Returns whether a container neither prevents root nor chooses its uid. As for a Pod, uid 0 asks for root. */
export function needsDefaults({ runAsNonRoot, runAsUser }: SecurityContext): boolean {
  return runAsNonRoot !== true && typeof runAsUser !== "number";
}

/**
 * Returns whether the creator of a new Pod has set a field of its `securityContext`. The API server records the
 * creator's fields in `managedFields` before it calls webhooks. Without that record, this is true.
 */
export function isSetByCreator(
  { managedFields = [] }: DeepReadonly<ObjectMeta>,
  field: keyof SecurityContext,
): boolean {
  const ownsField = ({ fieldsV1 }: { readonly fieldsV1?: unknown }): boolean =>
    (fieldsV1 as FieldSet | undefined)?.["f:spec"]?.["f:securityContext"]?.[`f:${field}`] !== undefined;
  return managedFields.length === 0 || managedFields.some(ownsField);
}

/** Formats the requested privileges that usually only root can use, such as `NET_ADMIN, SYS_TIME`, or returns "". */
export function formatRootPrivileges({ privileged, capabilities }: SecurityContext): string {
  if (privileged === true) return "privileged";
  // Ignore NET_BIND_SERVICE, which Pod Security admission also allows for non-root users.
  return (capabilities?.add ?? []).filter((name) => typeof name === "string" && name !== "NET_BIND_SERVICE").join(", ");
}

/** Returns whether a pod can run only on Windows nodes, according to its field `os` or the nodes that it selects. */
export function isForWindows({ os, nodeSelector, affinity }: PartialPodSpec): boolean {
  // `os` can be trusted, because a Linux kubelet rejects a Pod that claims to be for Windows.
  if (os) return os.name === "windows";
  if (nodeSelector?.[WINDOWS_BUILD_LABEL] !== undefined) return true;
  if (OS_LABELS.some((label) => nodeSelector?.[label] === "windows")) return true;
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  const terms = required?.nodeSelectorTerms ?? [];
  // The terms are ORed, so each of them has to exclude Linux.
  return terms.length > 0 && terms.every(({ matchExpressions = [] }) => matchExpressions.some(excludesLinux));
}

function excludesLinux({ key, operator, values = [] }: NodeRequirement): boolean {
  if (key === WINDOWS_BUILD_LABEL) return operator !== "NotIn" && operator !== "DoesNotExist";
  if (!OS_LABELS.includes(key)) return false;
  const hasLinux = values.includes("linux");
  return operator === "In" ? !hasLinux : operator === "NotIn" && hasLinux;
}

function hasSameUserSettings(a: SecurityContext, b: SecurityContext): boolean {
  return a.runAsNonRoot === b.runAsNonRoot && a.runAsUser === b.runAsUser;
}
