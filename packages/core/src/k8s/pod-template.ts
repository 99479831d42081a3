import { isEqualData, isRecord } from "../json/values.ts";
import type { AdmissionObject, AdmissionRequest } from "./admission-review.ts";
import { createRequest } from "./create-request.ts";
import { parseQuantity, toQuantity } from "./quantity.ts";
import { matchesAnyRule, type RequestAttributes, type Rule } from "./rule.ts";

const operations = ["CREATE", "UPDATE"] as const;

export const POD_CREATION: RequestAttributes = {
  operation: "CREATE",
  group: "",
  version: "v1",
  resource: "pods",
  subresource: "",
  isNamespaced: true,
};

/**
 * Webhook rules that match the creation and update of all workloads with a Pod template, such as Deployments.
 * Subresources such as `deployments/scale` do not match.
 */
export const workloadRules: readonly Rule[] = [
  {
    apiGroups: ["apps"],
    apiVersions: ["v1"],
    resources: ["deployments", "statefulsets", "daemonsets", "replicasets"],
    operations,
  },
  { apiGroups: [""], apiVersions: ["v1"], resources: ["replicationcontrollers"], operations },
  { apiGroups: ["batch"], apiVersions: ["v1"], resources: ["jobs", "cronjobs"], operations },
];

/**
 * The service account that creates the Pods of each kind of workload (kubernetes/cmd/kube-controller-manager/names).
 */
const CONTROLLER_ACCOUNTS: Readonly<Record<string, string>> = {
  cronjobs: "job-controller",
  daemonsets: "daemon-set-controller",
  deployments: "replicaset-controller",
  jobs: "job-controller",
  replicasets: "replicaset-controller",
  replicationcontrollers: "replication-controller",
  statefulsets: "statefulset-controller",
};

/** The users who create the Pods of workloads, both real and simulated. */
export const POD_CONTROLLERS: readonly string[] = Object.values(CONTROLLER_ACCOUNTS).map(
  (account) => `system:serviceaccount:kube-system:${account}`,
);

// Placeholders have the format of the real values. They are constant, so that results don't change between runs.
const TEMPLATE_HASH = "5d4f8c7b96";
const SCHEDULED_MINUTE = "29000000";

/** The API server truncates `generateName` to this length, so that a name has at most 63 characters. */
const MAX_PREFIX_LENGTH = 58;
/** The name of a StatefulSet's Pod is also its hostname. */
const MAX_HOSTNAME_LENGTH = 63;
const REVISION_LABEL = "controller-revision-hash";

/** A Pod template in a workload: its path, and a simulated request that creates a Pod from this template. @internal */
export interface PodTemplate {
  /** The path in the workload: `spec.template`. */
  readonly path: string;
  readonly request: AdmissionRequest;
}

/**
 * Returns the Pod template that a request creates or changes, for example in a Deployment. Ignores a Deployment's
 * ReplicaSets and a CronJob's Jobs, because their Pod templates are only copies.
 * @internal
 */
export function findNewPodTemplate(request: AdmissionRequest): PodTemplate | undefined {
  const { object, oldObject } = request;
  if (object === null || !matchesAnyRule(workloadRules, request)) return undefined;
  const template = getPodTemplate(object);
  if (template === undefined || isControlledByWorkload(object)) return undefined;
  const oldTemplate = oldObject === null ? undefined : getPodTemplate(oldObject);
  // The templates can be compared, because the API server has added the same defaults to both.
  if (isEqualData(template, oldTemplate)) return undefined;
  const path = object.kind === "CronJob" ? "spec.jobTemplate.spec.template" : "spec.template";
  return { path, request: createPodRequest(request, createPod(object)) };
}

function getPodTemplate(workload: AdmissionObject): Record<string, unknown> | undefined {
  const { template } = getWorkloadSpec(workload);
  return isRecord(template) ? template : undefined;
}

/** Returns the `spec` that holds the Pod template. For a CronJob, that's the `spec` of its Job template. */
function getWorkloadSpec({ kind, spec }: AdmissionObject): Record<string, unknown> {
  const { jobTemplate } = asRecord(spec);
  return asRecord(kind === "CronJob" ? asRecord(jobTemplate)["spec"] : spec);
}

/** Returns whether a Deployment or a CronJob controls the workload, according to the workload's owner references. */
function isControlledByWorkload({ metadata }: AdmissionObject): boolean {
  // Trusting the reference is safe: a forged one skips only this early review, and each Pod is reviewed again.
  return listRecords(metadata?.["ownerReferences"]).some(
    ({ apiVersion, kind, controller }) =>
      (apiVersion === "apps/v1" && kind === "Deployment" && controller === true) ||
      // Older versions of `kubectl create job --from=cronjob/x` do not set `controller`.
      (apiVersion === "batch/v1" && kind === "CronJob"),
  );
}

function createPodRequest(
  { uid, namespace = "", resource: workload }: AdmissionRequest,
  object: AdmissionObject,
): AdmissionRequest {
  const userInfo = {
    username: `system:serviceaccount:kube-system:${CONTROLLER_ACCOUNTS[workload.resource]}`,
    groups: ["system:serviceaccounts", "system:serviceaccounts:kube-system", "system:authenticated"],
  };
  return createRequest({ uid, operation: "CREATE", resource: "v1/pods", namespace, userInfo, object, oldObject: null });
}

/** Completes `generateName` with a placeholder for the five random characters that the API server adds. */
function toGeneratedName(generateName: string): string {
  return `${generateName.slice(0, MAX_PREFIX_LENGTH)}xxxxx`;
}

/**
 * Returns the name that a workload's controller gives to its first Pod.
 *
 * Source: `newStatefulSetPod`, `generateReplicaSetName`, `getJobName` and `podGenerateNameWithIndex` in
 * kubernetes/pkg/controller
 */
function getPodName(workload: AdmissionObject, workloadName: string): { name: string; generateName: string } {
  const { kind } = workload;
  const { ordinals, completionMode } = getWorkloadSpec(workload);
  if (kind === "StatefulSet") {
    const { start } = asRecord(ordinals);
    return { name: `${workloadName}-${typeof start === "number" ? start : 0}`, generateName: `${workloadName}-` };
  }
  // The Pods of a Deployment or a CronJob are named after the ReplicaSet or Job in between.
  let ownerName = workloadName;
  if (kind === "Deployment") ownerName += `-${TEMPLATE_HASH}`;
  if (kind === "CronJob") ownerName += `-${SCHEDULED_MINUTE}`;
  // An Indexed Job adds the completion index, and truncates its own name so that the index is never cut off.
  const indexSuffix = "-0-";
  const generateName =
    completionMode === "Indexed"
      ? `${ownerName.slice(0, MAX_PREFIX_LENGTH - indexSuffix.length)}${indexSuffix}`
      : `${ownerName}-`;
  return { name: toGeneratedName(generateName), generateName };
}

/**
 * Returns whether the request's Pod was synthesized from a workload's Pod template. The real Pod is reviewed later,
 * including mutations from other webhooks such as Istio's. Always false for a request that persists a Pod.
 */
export function isFromPodTemplate(request: {
  readonly dryRun?: boolean | undefined;
  readonly object: {
    readonly metadata?: {
      readonly name?: string;
      readonly generateName?: string;
      readonly labels?: Readonly<Record<string, string>>;
    };
  } | null;
}): boolean {
  const { name, generateName, labels } = request.object?.metadata ?? {};
  if (request.dryRun !== true || typeof generateName !== "string") return false;
  // Recognize a StatefulSet's Pod by the placeholder in its revision label, because its name has none.
  return name === toGeneratedName(generateName) || labels?.[REVISION_LABEL] === `${generateName}${TEMPLATE_HASH}`;
}

/** Returns the Pod that a Kubernetes controller would create from the template of a workload. @internal */
export function createPod(workload: AdmissionObject): AdmissionObject {
  // Like GetPodFromTemplate in kubernetes/pkg/controller/controller_utils.go.
  const { apiVersion, kind, metadata: { name: explicitName, generateName, namespace, uid } = {} } = workload;
  const name = asString(explicitName) || toGeneratedName(asString(generateName));
  const { metadata, spec = {} } = getPodTemplate(workload) ?? {};
  const { finalizers } = asRecord(metadata);
  // Plugins rely on these being maps. Listing a forged string would turn each of its characters into a key.
  const [labels, annotations] = ["labels", "annotations"]
    .map((field) => asRecord(metadata)[field])
    .map((map) => (isRecord(map) ? map : undefined));
  // The owner is the workload itself, because the ReplicaSet of a Deployment does not exist yet.
  const owner = { apiVersion, kind, name, uid, controller: true, blockOwnerDeletion: true };
  const podName = getPodName(workload, name);
  const pod = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      ...podName,
      namespace,
      labels: kind === "StatefulSet" ? { ...labels, [REVISION_LABEL]: `${name}-${TEMPLATE_HASH}` } : labels,
      annotations,
      finalizers,
      ownerReferences: [owner],
    },
    spec: kind === "StatefulSet" ? addClaimVolumes(spec, workload, podName.name) : spec,
    status: {},
  };
  return addPodDefaults(pod);
}

/**
 * Returns a Pod's spec with the volumes of a StatefulSet's `volumeClaimTemplates`. The controller puts them first, but
 * here the template's volumes keep their indexes, so that field paths stay valid for the StatefulSet.
 *
 * Source: `updateStorage` in kubernetes/pkg/controller/statefulset
 */
function addClaimVolumes(spec: unknown, statefulSet: AdmissionObject, podName: string): unknown {
  const templates = listRecords(getWorkloadSpec(statefulSet)["volumeClaimTemplates"]);
  if (templates.length === 0 || !isRecord(spec)) return spec;
  // Truncate the name, or a forged review could fill the memory with a copy for each claim.
  const suffix = podName.slice(0, MAX_HOSTNAME_LENGTH);
  const claims = new Map<unknown, object>();
  for (const { metadata } of templates) {
    const name = asString(asRecord(metadata)["name"]);
    claims.set(name, { name, persistentVolumeClaim: { claimName: `${name}-${suffix}` } });
  }
  const volumes = listRecords(spec["volumes"]).map((volume) => claims.get(volume["name"]) ?? volume);
  return { ...spec, volumes: [...new Set([...volumes, ...claims.values()])] };
}

/** Returns a copy of a Pod with the defaults that a Pod template lacks. */
export function addPodDefaults(pod: object): AdmissionObject {
  // Copy through JSON to drop undefined fields.
  const copy = JSON.parse(JSON.stringify(pod)) as AdmissionObject;
  const spec = asRecord(copy["spec"]);
  setPodOnlyDefaults(spec);
  setPodLevelRequests(spec);
  return copy;
}

/**
 * Sets the defaults that the API server sets in Pods, but not in Pod templates. The simulator uses this function, too.
 *
 * Source: `SetDefaults_Pod` in kubernetes/pkg/apis/core/v1/defaults.go
 * @internal
 */
export function setPodOnlyDefaults(spec: Record<string, unknown>): void {
  spec["enableServiceLinks"] ??= true;
  // The admission plugin ServiceAccount sets this default.
  spec["serviceAccountName"] ??= "default";
  // `serviceAccount` is the old name of the field. The API server sets both fields.
  spec["serviceAccount"] ??= spec["serviceAccountName"];
  for (const { resources } of listContainers(spec)) addMissingRequests(resources);
  if (spec["hostNetwork"] === true) {
    for (const port of listContainers(spec).flatMap(({ ports }) => listRecords(ports))) {
      port["hostPort"] ??= port["containerPort"];
    }
  }
}

/**
 * Defaults Pod-level requests to the sum of the containers' requests, or else to the Pod's limits. Since Kubernetes
 * 1.37, the API server derives more values, but a plugin can't rely on those in every supported cluster.
 */
function setPodLevelRequests(spec: Record<string, unknown>): void {
  if (!isRecord(spec["resources"])) return;
  // Don't sum huge pages, because their requests always equal their limits.
  const sums = ["cpu", "memory"].map((name) => [name, sumContainerResources(spec, "requests", name)] as const);
  addMissingRequests(spec["resources"], Object.fromEntries(sums.filter(([, sum]) => sum !== undefined)));
}

/** Fills in missing requests from `defaults`, or else from the limits. Does nothing if there are no limits. */
function addMissingRequests(resources: unknown, defaults: Record<string, unknown> = {}): void {
  if (!isRecord(resources) || !isRecord(resources["limits"])) return;
  const { limits } = resources;
  if (Object.keys(limits).length === 0) return;
  const requests = asRecord(resources["requests"]);
  for (const [name, request] of [...Object.entries(defaults), ...Object.entries(limits)]) {
    // Skip numeric keys. They aren't valid resource names, and V8 would allocate memory for all lower indexes.
    if (!/^\d+$/.test(name)) requests[name] ??= request;
  }
  resources["requests"] = requests;
}

/**
 * Returns the most that a Pod's containers request, or are limited to, at the same time.
 *
 * Source: `AggregateContainerRequests` and `AggregateContainerLimits` in component-helpers/resource/helpers.go
 * @internal
 */
export function sumContainerResources(
  spec: Record<string, unknown>,
  kind: "requests" | "limits",
  name: string,
): unknown {
  const getAmount = ({ resources }: Record<string, unknown>) => asRecord(asRecord(resources)[kind])[name];
  const [first, ...others] = listContainers(spec).flatMap((container) => getAmount(container) ?? []);
  if (others.length === 0) return first;
  let sidecarTotal = 0;
  let initPeak = 0;
  for (const container of listRecords(spec["initContainers"])) {
    const amount = parseQuantity(getAmount(container)) ?? 0;
    // An init container runs beside the sidecars that are listed before it.
    initPeak = Math.max(initPeak, sidecarTotal + amount);
    if (container["restartPolicy"] === "Always") sidecarTotal += amount;
  }
  const runningTotal = listRecords(spec["containers"]).reduce(
    (sum, container) => sum + (parseQuantity(getAmount(container)) ?? 0),
    sidecarTotal,
  );
  const total = Math.max(initPeak, runningTotal);
  // Amounts are multiples of 1m, so rounding removes only the floating-point error of the sum.
  if (!Number.isInteger(total)) return toQuantity(`${Math.round(total * 1000)}m`);
  // Keep the binary format of the first amount. Ten decimals represent any multiple of 1/1024 exactly.
  const isBinary = typeof first === "string" && first.endsWith("i");
  return toQuantity(isBinary ? `${(total / 1024).toFixed(10)}Ki` : total);
}

function listContainers(spec: Record<string, unknown>): Record<string, unknown>[] {
  return [...listRecords(spec["initContainers"]), ...listRecords(spec["containers"])];
}

function asRecord(value: unknown): Record<string, unknown> {
  return isRecord(value) ? value : {};
}

function asString(value: unknown): string {
  return typeof value === "string" ? value : "";
}

function listRecords(value: unknown): Record<string, unknown>[] {
  return Array.isArray(value) ? value.filter(isRecord) : [];
}
