import type { AdmissionObject, AdmissionRequest } from "./admission-review.ts";

/** The object that manages another one, such as the Deployment of a Pod. @internal */
export interface Workload {
  readonly apiVersion?: string;
  readonly kind: string;
  readonly name: string;
  /** Undefined if the workload was inferred from the name of a ReplicaSet or Job. */
  readonly uid?: string;
}

interface OwnerReference {
  readonly apiVersion?: unknown;
  readonly uid?: unknown;
  readonly kind?: unknown;
  readonly name?: unknown;
  readonly controller?: unknown;
}

// The plausible formats of the fields of an owner reference.
const KIND = /^[A-Za-z0-9]{1,63}$/;
const NAME = /^[a-z0-9][a-z0-9.-]{0,252}$/;
const API_VERSION = /^[\w./-]{1,300}$/;
const UID = /^[\w-]{1,64}$/;

const MINUTES_PER_YEAR = 365 * 24 * 60;

/** A ReplicaSet's name ends with the value of one of these labels (kubernetes/pkg/controller/deployment/sync.go). */
const HASH_LABELS = [
  { label: "pod-template-hash", apiVersion: "apps/v1", kind: "Deployment" },
  { label: "rollouts-pod-template-hash", apiVersion: "argoproj.io/v1alpha1", kind: "Rollout" },
] as const;

/**
 * Returns the workload that created the reviewed object, such as the Deployment of a Pod. Users can write false owner
 * references, so trust the result no more than the object's name. Exceptions match both, which the docs warn about.
 * @internal
 */
export function findWorkload({
  object,
  oldObject,
}: Pick<AdmissionRequest, "object" | "oldObject">): Workload | undefined {
  const { labels, ownerReferences } = (object ?? oldObject)?.metadata ?? {};
  if (!Array.isArray(ownerReferences)) return undefined;
  const references = ownerReferences as (OwnerReference | null)[];
  const owner =
    references.find((reference) => reference?.controller === true) ??
    // Older versions of `kubectl create job --from=cronjob/x` don't set `controller`.
    references.find((reference) => reference?.kind === "CronJob");
  const { apiVersion, kind, name, uid } = owner ?? {};
  // Check each field's format, because admission can run before the API server validates the object.
  if (typeof kind !== "string" || !KIND.test(kind)) return undefined;
  if (typeof name !== "string" || !NAME.test(name)) return undefined;
  const workload = {
    kind,
    name,
    ...(typeof apiVersion === "string" && API_VERSION.test(apiVersion) && { apiVersion }),
    ...(typeof uid === "string" && UID.test(uid) && { uid }),
  };
  if (kind === "ReplicaSet") return inferDeployment(name, labels) ?? workload;
  if (kind === "Job") return inferCronJob(name) ?? workload;
  return workload;
}

/** Returns the Deployment or Rollout that created a ReplicaSet: `web` for the ReplicaSet `web-5d4f8c7b9`. */
function inferDeployment(
  replicaSet: string,
  labels: NonNullable<AdmissionObject["metadata"]>["labels"],
): Workload | undefined {
  for (const { label, apiVersion, kind } of HASH_LABELS) {
    const hash = labels?.[label];
    if (typeof hash !== "string") continue;
    const suffix = `-${hash}`;
    if (!replicaSet.endsWith(suffix) || replicaSet === suffix) continue;
    return { apiVersion, kind, name: replicaSet.slice(0, -suffix.length) };
  }
  return undefined;
}

/** Returns the CronJob that created a Job, such as `backup` for the Job `backup-<time>`. */
function inferCronJob(job: string): Workload | undefined {
  // The Job's name ends with the scheduled time in minutes since 1970 (kubernetes/pkg/controller/cronjob/utils.go).
  const [, name, minutes] = /^(.+)-(\d{8})$/.exec(job) ?? [];
  // Require a recent time, to rule out a date suffix such as 20270131, which would be many years ago in minutes.
  const isRecent = Math.abs(Date.now() / 60_000 - Number(minutes)) < MINUTES_PER_YEAR;
  return name !== undefined && isRecent ? { apiVersion: "batch/v1", kind: "CronJob", name } : undefined;
}

/**
 * Returns whether a request is a kubelet's creation of a mirror Pod. A mirror Pod shows a static Pod, which already
 * runs from a file on the node.
 */
export function isMirrorPod(request: AdmissionRequest): boolean {
  const { operation, resource, subResource = "", userInfo, object } = request;
  if (operation !== "CREATE" || resource.resource !== "pods" || subResource !== "") return false;
  // Check the user too, so that nobody else can bypass plugins by setting the annotation.
  const isKubelet = userInfo.username?.startsWith("system:node:") && userInfo.groups?.includes("system:nodes");
  const { annotations } = object?.metadata ?? {};
  return isKubelet === true && annotations?.["kubernetes.io/config.mirror"] !== undefined;
}

/** Returns the workload that created the reviewed object, as text for messages and log lines: `Deployment shop/web`. */
export function formatWorkload(request: AdmissionRequest): string | undefined {
  const workload = findWorkload(request);
  if (workload === undefined) return undefined;
  const { namespace = "" } = request;
  const qualifiedName = namespace === "" ? workload.name : `${namespace}/${workload.name}`;
  return `${workload.kind} ${qualifiedName}`;
}
