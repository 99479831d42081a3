import { type Cluster, type DeepReadonly, type KeptOf, type Kinds, matchesLabelSelector } from "@gatewright/core";

export const BUDGETS = "policy/v1/poddisruptionbudgets";
export const WORKLOADS = ["apps/v1/deployments", "apps/v1/statefulsets"] as const;

/** Longer selectors are ignored, because matching 1 MB against thousands of workloads would block the event loop. */
const MAX_SELECTOR_LENGTH = 10_000;

const NEW_WORKLOAD_MAX_AGE_MS = 60_000;

export function toBudget({ metadata, spec, status }: DeepReadonly<Kinds[typeof BUDGETS]>) {
  const { selector, minAvailable = "100%", maxUnavailable } = spec ?? {};
  const { currentHealthy = 0 } = status ?? {};
  return { name: metadata.name, selector, minAvailable, maxUnavailable, currentHealthy };
}

export function toWorkload({ kind, metadata, spec }: DeepReadonly<Kinds[(typeof WORKLOADS)[number]]>) {
  const { name, namespace, creationTimestamp } = metadata;
  const { replicas = 1, template } = spec ?? {};
  return { kind, name, namespace, creationTimestamp, replicas, labels: template?.metadata?.labels };
}

export const reads = {
  [BUDGETS]: toBudget,
  "apps/v1/deployments": toWorkload,
  "apps/v1/statefulsets": toWorkload,
};

type Budget = ReturnType<typeof toBudget>;
type Workload = ReturnType<typeof toWorkload>;
type Kept = KeptOf<typeof reads>;

export async function listWorkloads(cluster: Cluster<Kept>, namespace?: string): Promise<Workload[]> {
  const lists = await Promise.all(WORKLOADS.map((resource) => cluster.list(resource, { namespace })));
  return lists.flat();
}

/** Returns a function that tells whether a PodDisruptionBudget selects the Pods of a workload. */
function createWorkloadMatcher(budget: Budget | null): (workload: Workload | undefined) => boolean {
  const { selector } = budget ?? {};
  if (JSON.stringify(selector ?? {}).length > MAX_SELECTOR_LENGTH) return () => false;
  return (workload) => matchesLabelSelector(selector, workload?.labels);
}

/**
 * Returns a function that tells whether a PodDisruptionBudget blocks the evictions of a workload's Pods, even if all
 * Pods of the budget are healthy.
 *
 * @param workloads - all workloads of the namespace. Several can share a budget, as in a blue-green deployment
 * @param removedPodCount - the number of Pods that are healthy in the budget's status, but will be deleted. It's -1 if
 * a workload scales up from zero
 */
export function createEvictionBlockCheck(
  budget: Budget | null,
  workloads: readonly Workload[],
  removedPodCount = 0,
): (workload: Workload | undefined) => boolean {
  const { minAvailable = "100%", maxUnavailable } = budget ?? {};
  const isSelected = createWorkloadMatcher(budget);
  const replicas = workloads.filter(isSelected).map((workload) => workload.replicas);
  const podCount = Math.max(
    replicas.reduce((sum, count) => sum + count, 0),
    // The budget can also select Pods of other workloads, such as those of operators.
    (budget?.currentHealthy ?? 0) - removedPodCount,
  );
  // Kubernetes rounds percentages up.
  const toNumber = (limit: number | string) =>
    typeof limit === "number" ? limit : Math.ceil((parseInt(limit) * podCount) / 100);
  const allowedDisruptions =
    maxUnavailable === undefined ? podCount - toNumber(minAvailable) : toNumber(maxUnavailable);
  return allowedDisruptions > 0 ? () => false : isSelected;
}

/** Returns what a user can do about a budget that blocks node drains: relax it, or else "use 2" replicas. */
export function getAdvice({ minAvailable, maxUnavailable }: Budget): string {
  const blocksAtAnyScale = maxUnavailable === undefined ? minAvailable === "100%" : parseInt(`${maxUnavailable}`) === 0;
  return blocksAtAnyScale ? "set its maxUnavailable to 1" : "use 2";
}

/** Returns the PodDisruptionBudget that blocks node drains after a workload is scaled to 1 replica. */
export async function findBlockingBudget(
  cluster: Cluster<Kept>,
  scaled: Workload | undefined,
  replicasBefore = 0,
): Promise<Budget | undefined> {
  const { name, namespace } = scaled ?? {};
  const budgets = await cluster.list(BUDGETS, { namespace });
  // Check only the first match. Kubernetes never evicts a Pod with several budgets, whatever the replica count.
  const budget = budgets.find((candidate) => createWorkloadMatcher(candidate)(scaled));
  if (budget === undefined || scaled === undefined) return undefined;
  const others = (await listWorkloads(cluster, namespace)).filter(
    (workload) => workload.kind !== scaled.kind || workload.name !== name,
  );
  const scaledToOne = { ...scaled, replicas: 1 };
  const isBlocked = createEvictionBlockCheck(budget, [...others, scaledToOne], replicasBefore - 1);
  return isBlocked(scaled) ? budget : undefined;
}

/** Returns whether a workload is so new that an autoscaler from the same Helm release or kustomization may follow. */
export function isNewWorkload({ creationTimestamp }: Workload): boolean {
  return !creationTimestamp || Date.now() - Date.parse(creationTimestamp) < NEW_WORKLOAD_MAX_AGE_MS;
}
