import type { KubernetesObject } from "@gatewright/core";
import type { DaemonSetStatus, DeploymentStatus } from "@gatewright/kubernetes-types/apps/v1";
import type { Pod } from "@gatewright/kubernetes-types/core/v1";

/** The resources with a Pod template. */
export const WORKLOADS = [
  "apps/v1/deployments",
  "apps/v1/statefulsets",
  "apps/v1/daemonsets",
  "apps/v1/replicasets",
  "batch/v1/cronjobs",
  "batch/v1/jobs",
  "v1/replicationcontrollers",
];

type TypeMeta = Pick<KubernetesObject, "apiVersion" | "kind">;

interface Workload extends KubernetesObject {
  readonly spec?: { readonly replicas?: number };
  readonly status?: DeploymentStatus & Partial<DaemonSetStatus>;
}

/**
 * Returns whether a workload's template is the source of future Pods. That isn't the case for a finished Job, for an
 * old revision, or for a ReplicaSet or Job whose Deployment or CronJob has the current template.
 */
export function createsPods(workload: KubernetesObject): boolean {
  const { kind, metadata, spec, status } = workload as Workload;
  const owner = metadata?.ownerReferences?.find(({ controller }) => controller === true);
  if (kind === "ReplicaSet" && owner !== undefined) {
    return owner.kind !== "Deployment" && spec?.replicas !== 0;
  }
  if (kind !== "Job") return true;
  const isFinished = status?.conditions?.some(
    (condition) => ["Complete", "Failed"].includes(condition.type) && condition.status === "True",
  );
  return !isFinished && owner?.kind !== "CronJob";
}

/** Tracks the workloads whose templates were reviewed, to decide which existing Pods still need their own review. */
export class TemplateIndex {
  readonly #templates = new Map<string, { containers: readonly string[]; isRolledOut: boolean }>();

  /** @param pod - the Pod that the workload would create */
  add(workload: KubernetesObject, pod: KubernetesObject): void {
    const { namespace, name } = workload.metadata ?? {};
    this.#templates.set(getWorkloadId(namespace, workload, name), {
      containers: listContainerNames(pod),
      isRolledOut: isRolledOut(workload),
    });
  }

  /** Returns false for a finished Pod, and for a Pod that the review of its workload's template covers. */
  needsReview(pod: KubernetesObject, owner: TypeMeta & { readonly name: string }): boolean {
    const { phase } = (pod as Pod).status ?? {};
    if (phase === "Succeeded" || phase === "Failed") return false;
    const template = this.#templates.get(getWorkloadId(pod.metadata?.namespace, owner, owner.name));
    if (template === undefined) return true;
    // After a rollout, a container that isn't in the template was injected by another webhook. Review this Pod,
    // because future Pods will get the container too.
    const hasSidecar = listContainerNames(pod).some((name) => !template.containers.includes(name));
    return template.isRolledOut && hasSidecar;
  }
}

function getWorkloadId(namespace: string | undefined, { apiVersion, kind }: TypeMeta, name = ""): string {
  return `${namespace} ${apiVersion} ${kind} ${name}`;
}

/** Returns whether all Pods of a workload are known to have its current template. */
function isRolledOut(workload: KubernetesObject): boolean {
  const { kind, metadata, status = {} } = workload as Workload;
  // The template of a Job is immutable.
  if (kind === "Job") return true;
  const updated = status.updatedReplicas ?? status.updatedNumberScheduled;
  return (
    updated !== undefined &&
    updated === (status.replicas ?? status.currentNumberScheduled) &&
    status.observedGeneration === metadata?.generation
  );
}

function listContainerNames(pod: KubernetesObject): string[] {
  const { initContainers = [], containers } = (pod as Partial<Pod>).spec ?? {};
  return [...initContainers, ...(containers ?? [])].map(({ name }) => name);
}
