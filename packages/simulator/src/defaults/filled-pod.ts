/**
 * What a cluster can add to the Pods of a workload, although its manifests don't say so. The values are placeholders.
 *
 * Source: kubernetes/plugin/pkg/admission/{limitranger,priority,runtimeclass,serviceaccount} and kubernetes/pkg/controller
 */
import { type AdmissionObject, clone } from "@gatewright/core";
import { asArray, asObject, asString, getPath, isEqualData } from "@gatewright/core/k8s";
import { getValue, toPointer } from "../objects/field-paths.ts";
import { removeToken } from "./admission-plugins.ts";
import { addMetadata, asRecords, type Fields, getContainers } from "./fields.ts";

const PLACEHOLDER = "placeholder";
const TEMPLATE_HASH = "5d4f8c7b96";
const DEFAULT_RESOURCES = { cpu: "100m", memory: "128Mi", "ephemeral-storage": "1Gi" };

/** Matches the start of a JSON pointer into a field that `fillPod` can add to. */
const FILLED_FIELD =
  /^\/spec\/(?:(?:initContainers|containers)\/[^/]+\/resources|imagePullSecrets|priority|priorityClassName|preemptionPolicy|overhead|nodeSelector|tolerations|affinity|hostname|subdomain)(?=\/|$)/;

/** Returns a workload's Pod as it can be in a cluster with a LimitRange, a default PriorityClass and so on. */
export function fillPod(original: AdmissionObject, workload: AdmissionObject): AdmissionObject {
  const pod = clone(original);
  const spec = asObject(pod["spec"]) as Fields;
  for (const container of getContainers(spec)) {
    const resources = asObject(container["resources"]);
    const limits = { ...DEFAULT_RESOURCES, ...asObject(resources["requests"]), ...asObject(resources["limits"]) };
    container["resources"] = { ...resources, limits, requests: { ...limits, ...asObject(resources["requests"]) } };
  }
  spec["imagePullSecrets"] ??= [{ name: PLACEHOLDER }];
  // The ServiceAccount can turn off the token.
  if (spec["automountServiceAccountToken"] === undefined) removeToken(spec);
  if (spec["priorityClassName"] === undefined || spec["priority"] === undefined) {
    spec["priorityClassName"] ??= PLACEHOLDER;
    Object.assign(spec, { priority: 1000, preemptionPolicy: "Never" });
  }
  if (spec["runtimeClassName"] !== undefined) {
    spec["overhead"] ??= { cpu: DEFAULT_RESOURCES.cpu, memory: DEFAULT_RESOURCES.memory };
    spec["nodeSelector"] = { ...asObject(spec["nodeSelector"]), [PLACEHOLDER]: PLACEHOLDER };
    addToleration(spec, PLACEHOLDER);
  }
  addControllerFields(pod, spec, workload);
  return pod;
}

/** Returns whether a field of a workload's Pod can have another value in a cluster. */
export function mayBeFilled(pod: AdmissionObject, workload: AdmissionObject, field: string): boolean {
  const pointer = toPointer(field);
  const [root] = FILLED_FIELD.exec(pointer) ?? [];
  if (root === undefined) return false;
  const filled = fillPod(pod, workload);
  const differs = (at: string) => !isEqualData(getValue(pod, at), getValue(filled, at));
  if (getValue(pod, pointer) !== undefined) return differs(pointer);
  // A missing key can be any, such as an extended resource or a RuntimeClass's node label.
  return root.endsWith("/resources") || differs(root);
}

function addToleration(spec: Fields, key: string): void {
  spec["tolerations"] = [...asArray(spec["tolerations"]), { key, operator: "Exists", effect: "NoSchedule" }];
}

function addControllerFields(pod: AdmissionObject, spec: Fields, workload: AdmissionObject): void {
  const { kind } = workload;
  const { name = "", generateName = "" } = pod.metadata ?? {};
  const addLabels = (labels: Fields) => addMetadata(pod, "labels", { ...labels, ...pod.metadata?.labels });
  // The Pods of a Deployment or a CronJob belong to the ReplicaSet or Job in between, after which they're named.
  const [owner = {}] = asRecords(getPath(pod, "metadata", "ownerReferences"));
  if (kind === "Deployment" || kind === "CronJob") {
    Object.assign(owner, { kind: kind === "Deployment" ? "ReplicaSet" : "Job", name: generateName.slice(0, -1) });
  }
  if (kind === "Deployment") {
    addLabels({ "pod-template-hash": TEMPLATE_HASH });
  } else if (kind === "StatefulSet") {
    addLabels({ "statefulset.kubernetes.io/pod-name": name, "apps.kubernetes.io/pod-index": "0" });
    Object.assign(spec, { hostname: name, subdomain: getPath(workload, "spec", "serviceName") ?? PLACEHOLDER });
  } else if (kind === "DaemonSet") {
    addLabels({ "controller-revision-hash": TEMPLATE_HASH, "pod-template-generation": "1" });
    addToleration(spec, "node.kubernetes.io/unschedulable");
    const nodeSelectorTerms = [{ matchFields: [{ key: "metadata.name", operator: "In", values: [PLACEHOLDER] }] }];
    const nodeAffinity = { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } };
    spec["affinity"] = { nodeAffinity, ...asObject(spec["affinity"]) };
  } else if (kind === "Job" || kind === "CronJob") {
    for (const prefix of ["", "batch.kubernetes.io/"]) {
      addLabels({ [`${prefix}job-name`]: asString(owner["name"]), [`${prefix}controller-uid`]: PLACEHOLDER });
    }
  }
}
