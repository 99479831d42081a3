/**
 * The changes that the API server makes between the mutating and the validating webhooks.
 *
 * Source: `PrepareForCreate` and `PrepareForUpdate` in kubernetes/pkg/registry/GROUP/KIND/strategy.go
 */

import { type AdmissionObject, type AdmissionRequest, clone } from "@gatewright/core";
import {
  asArray,
  asObject,
  asString,
  asStringMap,
  asStrings,
  getPath,
  isEqualData,
  isRecord,
  NAME_LABEL,
} from "@gatewright/core/k8s";
import { setStoredVersions, TEMPLATE_GENERATION_ANNOTATION } from "../defaults/defaults.ts";
import { OBJECTS } from "../defaults/defaults-table.ts";
import { addMetadata, asRecords, type Fields, getContainers, sortKeys } from "../defaults/fields.ts";
import { findCrdVersion } from "../defaults/schema-defaults.ts";
import { addEmptyFields, getShapes } from "../defaults/shapes.ts";
import type { ClusterObjects } from "../objects/cluster-objects.ts";
import { setPodLevelResources } from "./pod-level-resources.ts";
import { getQosClass } from "./qos-class.ts";
import { toValidatingRequest } from "./validating-request.ts";

/** The built-in kinds that have a `metadata.generation`. All custom resources have one. */
const KINDS_WITH_GENERATION = new Set([
  "ClusterTrustBundle",
  "CronJob",
  "CustomResourceDefinition",
  "DaemonSet",
  "Deployment",
  "DeviceClass",
  "DeviceTaintRule",
  "EndpointSlice",
  "FlowSchema",
  "HorizontalPodAutoscaler",
  "Ingress",
  "IngressClass",
  "Job",
  "NetworkPolicy",
  "Pod",
  "PodCertificateRequest",
  "PodDisruptionBudget",
  "PodTemplate",
  "PriorityClass",
  "PriorityLevelConfiguration",
  "ReplicaSet",
  "ReplicationController",
  "ResourceSlice",
  "StatefulSet",
]);

const SCHEDULING_GATED_CONDITION = {
  type: "PodScheduled",
  status: "False",
  lastProbeTime: null,
  reason: "SchedulingGated",
  message: "Scheduling is blocked due to non-empty scheduling gates",
};

/** Returns the request that validating webhooks get after the mutating webhooks. */
export function prepareRequest(mutated: AdmissionRequest, objects: ClusterObjects): AdmissionRequest {
  const request = toValidatingRequest(mutated);
  const { resource, subResource, oldObject } = request;
  if (request.object === null || subResource !== undefined) return request;
  const { apiVersion, kind = "" } = request.object;
  const type = `${apiVersion} ${kind}`;
  const definition = objects.getDefinition(resource);
  // Reset the status if only the status subresource may write it. Without the CRD, this is unknown, so keep it.
  const hasBuiltinStatus = type in OBJECTS && getShapes(type)?.has("status");
  const hasCustomStatus = getPath(findCrdVersion(definition, resource.version), "subresources", "status") !== undefined;
  const object: Fields = clone(request.object);
  if (hasBuiltinStatus || hasCustomStatus) {
    object["status"] = clone(oldObject === null ? OBJECTS[type]?.["status"] : oldObject["status"]);
    if (object["status"] === undefined) delete object["status"];
  }
  if (oldObject === null) {
    // An unknown type is a custom resource if its group is a domain name, as CRDs require.
    const isBuiltin = getShapes(type) !== undefined;
    const hasGeneration = isBuiltin ? KINDS_WITH_GENERATION.has(kind) : resource.group.includes(".");
    if (hasGeneration && isRecord(object["metadata"])) object["metadata"]["generation"] = 1;
    PREPARE_FOR_CREATE[type]?.(object, asObject(object["spec"]));
  } else {
    setNextGeneration(object, oldObject);
  }
  return { ...request, object };
}

function setNextGeneration(object: Fields, oldObject: AdmissionObject): void {
  const generation = getPath(oldObject, "metadata", "generation");
  if (typeof generation !== "number" || !isRecord(object["metadata"])) return;
  // A Deployment's annotations count as a change too, because it copies them to its ReplicaSets.
  const isDeployment = oldObject.apiVersion === "apps/v1" && oldObject.kind === "Deployment";
  const getTrackedFields = ({ metadata, ...content }: Fields) => ({
    content,
    annotations: isDeployment ? asObject(getPath(metadata, "annotations")) : {},
  });
  const isChanged = !isEqualData(getTrackedFields(object), getTrackedFields(oldObject));
  object["metadata"]["generation"] = isChanged ? generation + 1 : generation;
}

/** Functions that make the API server's changes to a new object, by API version and kind. */
const PREPARE_FOR_CREATE: Readonly<Record<string, (object: Fields, spec: Fields) => void>> = {
  "v1 Pod"(pod, spec) {
    setPodLevelResources(spec);
    pod["status"] = {
      phase: "Pending",
      ...("schedulingGates" in spec && {
        conditions: [
          { ...SCHEDULING_GATED_CONDITION, lastTransitionTime: getPath(pod, "metadata", "creationTimestamp") },
        ],
      }),
      qosClass: getQosClass(pod),
    };
    addLabelKeys(spec, asStringMap(getPath(pod, "metadata", "labels")));
    if (getPath(spec, "os", "name") !== "windows") setAppArmorProfiles(pod, spec);
  },
  "batch/v1 Job": setJobSelector,
  "apps/v1 DaemonSet"(object) {
    const generation = getPath(object, "metadata", "annotations", TEMPLATE_GENERATION_ANNOTATION);
    if (generation === "0") addMetadata(object, "annotations", { [TEMPLATE_GENERATION_ANNOTATION]: "1" });
  },
  "v1 PersistentVolumeClaim"(claim, spec) {
    claim["status"] = {};
    setDataSources(spec);
  },
  "v1 PersistentVolume"(volume) {
    volume["status"] = { phase: "Pending", lastPhaseTransitionTime: getPath(volume, "metadata", "creationTimestamp") };
  },
  "v1 Namespace"(namespace, spec) {
    spec["finalizers"] = [...new Set([...asArray(spec["finalizers"]), "kubernetes"])];
    // Set the name label again, because a generated name wasn't known during defaulting.
    const name = getPath(namespace, "metadata", "name");
    if (name !== undefined) addMetadata(namespace, "labels", { [NAME_LABEL]: name });
  },
  "v1 Service"(_, spec) {
    if (spec["type"] === "ExternalName") return;
    if (spec["clusterIP"] !== undefined) spec["clusterIPs"] ??= [spec["clusterIP"]];
    const isHeadlessWithoutSelector = spec["clusterIP"] === "None" && spec["selector"] === undefined;
    spec["ipFamilyPolicy"] ??= isHeadlessWithoutSelector ? "RequireDualStack" : "SingleStack";
  },
  "v1 ServiceAccount"(account) {
    // The API server keeps only the names of the referenced Secrets.
    if ("secrets" in account) account["secrets"] = asRecords(account["secrets"]).map(({ name }) => ({ name }));
  },
  "apiextensions.k8s.io/v1 CustomResourceDefinition"(definition, spec) {
    definition["status"] = {};
    setStoredVersions(definition, spec);
    addEmptyFields(definition["status"], "CustomResourceDefinitionStatus");
  },
};

/** Adds the Pod's own labels to the selectors of affinities and spread constraints that have `matchLabelKeys`. */
function addLabelKeys(spec: Fields, labels: Readonly<Record<string, string>>): void {
  const terms = ["podAffinity", "podAntiAffinity"].flatMap((name) => {
    const affinity = asObject(getPath(spec, "affinity", name));
    const preferred = asRecords(affinity["preferredDuringSchedulingIgnoredDuringExecution"]);
    return [
      ...asArray(affinity["requiredDuringSchedulingIgnoredDuringExecution"]),
      ...preferred.map(({ podAffinityTerm }) => podAffinityTerm),
    ];
  });
  for (const term of asRecords([...terms, ...asArray(spec["topologySpreadConstraints"])])) {
    const toExpressions = (keys: unknown, operator: string) =>
      asStrings(keys)
        .filter((key) => Object.hasOwn(labels, key))
        .map((key) => ({ key, operator, values: [labels[key]] }));
    const added = [
      ...toExpressions(term["matchLabelKeys"], "In"),
      ...toExpressions(term["mismatchLabelKeys"], "NotIn"),
    ];
    const { labelSelector } = term;
    if (added.length === 0 || !isRecord(labelSelector)) continue;
    labelSelector["matchExpressions"] = [...asArray(labelSelector["matchExpressions"]), ...added];
  }
}

/** Copies the deprecated AppArmor annotations into the containers that would otherwise have another profile. */
function setAppArmorProfiles(pod: Fields, spec: Fields): void {
  for (const container of getContainers(spec)) {
    const key = `container.apparmor.security.beta.kubernetes.io/${String(container["name"])}`;
    const profile = toAppArmorProfile(asString(getPath(pod, "metadata", "annotations", key)) ?? "");
    if (profile === undefined || isEqualData(profile, getPath(spec, "securityContext", "appArmorProfile"))) continue;
    container["securityContext"] = { appArmorProfile: profile, ...asObject(container["securityContext"]) };
  }
}

function toAppArmorProfile(annotation: string): Fields | undefined {
  if (annotation === "unconfined") return { type: "Unconfined" };
  if (annotation === "runtime/default") return { type: "RuntimeDefault" };
  const localhostProfile = /^localhost\/(.+)$/.exec(annotation)?.[1];
  return localhostProfile === undefined ? undefined : { type: "Localhost", localhostProfile };
}

/** Generates a Job's selector and the matching labels of its Pod template, unless it has `manualSelector`. */
function setJobSelector(job: Fields, spec: Fields): void {
  const { name, uid } = asObject(job["metadata"]);
  const { template } = spec;
  if (spec["manualSelector"] === true || uid === undefined || !isRecord(template)) return;
  const uidLabel = { "batch.kubernetes.io/controller-uid": uid };
  const templateLabels = asObject(getPath(template, "metadata", "labels"));
  const labels = sortKeys({
    ...uidLabel,
    "controller-uid": uid,
    "batch.kubernetes.io/job-name": name,
    "job-name": name,
    ...templateLabels,
  });
  template["metadata"] = { ...asObject(template["metadata"]), labels };
  const selector = asObject(spec["selector"]);
  spec["selector"] = { ...selector, matchLabels: { ...uidLabel, ...asObject(selector["matchLabels"]) } };
}

/**
 * Fills in a claim's `dataSource` from its `dataSourceRef`, or the other way around. A reference with a namespace has
 * no such equivalent, and a lone `dataSource` that is neither a claim nor a snapshot is dropped.
 */
function setDataSources(spec: Fields): void {
  const { dataSource, dataSourceRef } = spec;
  if (isRecord(dataSourceRef)) {
    const { namespace, ...localRef } = dataSourceRef;
    if (!namespace) spec["dataSource"] ??= localRef;
  } else if (isRecord(dataSource)) {
    const source = `${asString(dataSource["apiGroup"]) ?? ""}/${String(dataSource["kind"])}`;
    const isSupported = ["/PersistentVolumeClaim", "snapshot.storage.k8s.io/VolumeSnapshot"].includes(source);
    if (isSupported) spec["dataSourceRef"] = { ...dataSource };
    else delete spec["dataSource"];
  }
}
