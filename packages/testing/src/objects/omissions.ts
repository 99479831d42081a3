import type { AdmissionObject } from "@gatewright/core";
import { getPath, isEqualData, isRecord } from "@gatewright/core/k8s";
import { applyChanges, type Change, omit, type Path, toFieldName } from "./changes.ts";
import { getShapes, isKnownKind, listParts, type Part, toDefaulted } from "./shapes.ts";
import { createValidator, listIssues } from "./validation.ts";

const OPTIONAL_CONTAINER_FIELDS = [
  "args",
  "command",
  "env",
  "envFrom",
  "lifecycle",
  "livenessProbe",
  "ports",
  "readinessProbe",
  "resources",
  "securityContext",
  "startupProbe",
  "volumeMounts",
];

/**
 * The fields without which an object stays valid, by type. `*` stands for all fields that are not required. The OpenAPI
 * is not enough: it calls a container's image optional, for example. `validation.ts` has the exceptions.
 */
const OPTIONAL_FIELDS: Readonly<Record<string, readonly string[]>> = {
  "rbac.authorization.k8s.io/v1 ClusterRole": ["rules"],
  "rbac.authorization.k8s.io/v1 ClusterRoleBinding": ["subjects"],
  "rbac.authorization.k8s.io/v1 Role": ["rules"],
  "rbac.authorization.k8s.io/v1 RoleBinding": ["subjects"],
  "discovery.k8s.io/v1 EndpointSlice": ["endpoints", "ports"],
  "storage.k8s.io/v1 StorageClass": ["parameters", "allowVolumeExpansion"],
  "v1 ConfigMap": ["data", "binaryData"],
  "v1 Secret": ["data", "stringData"],
  "v1 ServiceAccount": ["automountServiceAccountToken", "imagePullSecrets", "secrets"],
  Affinity: ["*"],
  Capabilities: ["*"],
  Container: OPTIONAL_CONTAINER_FIELDS,
  ContainerPort: ["name", "hostPort"],
  CronJobSpec: ["*"],
  DeploymentSpec: ["*"],
  EnvVar: ["*"],
  HorizontalPodAutoscalerSpec: ["behavior"],
  IngressRule: ["*"],
  IngressSpec: ["*"],
  IngressTLS: ["*"],
  JobSpec: ["activeDeadlineSeconds", "ttlSecondsAfterFinished"],
  Lifecycle: ["*"],
  NetworkPolicyEgressRule: ["*"],
  NetworkPolicyIngressRule: ["*"],
  NetworkPolicySpec: ["ingress", "egress"],
  ObjectMeta: ["labels", "annotations", "finalizers", "ownerReferences"],
  PersistentVolumeClaimSpec: ["storageClassName", "selector"],
  PodDisruptionBudgetSpec: ["*"],
  PodSecurityContext: ["*"],
  PodSpec: [
    "affinity",
    "automountServiceAccountToken",
    "hostAliases",
    "imagePullSecrets",
    "initContainers",
    "nodeName",
    "nodeSelector",
    "priorityClassName",
    "runtimeClassName",
    "securityContext",
    "tolerations",
    "topologySpreadConstraints",
    "volumes",
  ],
  ResourceQuotaSpec: ["hard"],
  ResourceRequirements: ["limits", "requests"],
  ScaleSpec: ["replicas"],
  SecurityContext: ["*"],
  ServicePort: ["name"],
  ServiceSpec: ["externalIPs", "loadBalancerClass", "loadBalancerSourceRanges", "ports", "selector"],
  StatefulSetSpec: ["volumeClaimTemplates"],
  Volume: ["*"],
};

/** Maps in which each key is optional, too. */
const MAP_FIELDS = new Set(["annotations", "data", "labels", "limits", "nodeSelector", "requests", "stringData"]);

/** Paths that are never removed here, because the API server sets them or a separate variant covers them. */
const KEPT_PATHS = /^(?:apiVersion|kind|status|metadata\.(?!labels|annotations|finalizers|ownerReferences).*)$/;

/** An object without one of its fields. */
export interface Omission {
  readonly path: Path;
  readonly object: AdmissionObject;
  /** Whether validators are known to get such an object. If not, the tester sends it only to mutators. */
  readonly isValid: boolean;
}

/** Returns the variants of an object that lack one optional field. */
export function listOmissions(object: AdmissionObject, isWanted: (path: Path) => boolean = () => true): Omission[] {
  const isValid = createValidator(object);
  const defaulted = toDefaulted(object);
  // If the object lacks required fields, only vary its metadata. Other variants could reach code that rightly relies
  // on those fields.
  const isComplete = isKnownKind(object) && !listIssues(object).some(({ reason }) => reason === "missing");
  const omissions: Omission[] = [];
  for (const part of listParts(object)) {
    if (!isComplete && part.type !== "ObjectMeta") continue;
    // Secrets of other types require certain keys.
    const isTypedSecret = part.type === "v1 Secret" && defaulted["type"] !== "Opaque";
    const optionalFields = isTypedSecret ? [] : (OPTIONAL_FIELDS[part.type] ?? []);
    for (const { path, isOptional } of listRemovableFields(part, optionalFields)) {
      if (!isWanted(path)) continue;
      const variant = applyChanges(omit(object, path), listSubstitutes(object, path));
      // Skip a field that defaulting restores.
      if (isEqualData(toDefaulted(variant), defaulted)) continue;
      // Validators never get a Job without labels, because the API server adds some after the mutators.
      const isAddedByServer = object.kind === "Job" && path.at(-1) === "labels";
      omissions.push({ path, object: variant, isValid: isOptional && !isAddedByServer && isValid(variant) });
    }
  }
  return omissions;
}

/** Yields the fields and map keys of a part that are worth removing, and whether each is known to be optional. */
function* listRemovableFields(
  part: Part,
  optionalFields: readonly string[],
): Generator<{ path: Path; isOptional: boolean }> {
  for (const [field, value] of Object.entries(part.fields)) {
    const path = [...part.path, field];
    if (KEPT_PATHS.test(path.join("."))) continue;
    const { isRequired, empty } = getShapes(part.type).get(field) ?? {};
    const isOptional = (optionalFields.includes("*") || optionalFields.includes(field)) && !isRequired;
    // Go serializes some omitted fields as an empty value. That can only break a plugin if the value is `null`.
    const isAlwaysSent = isRequired || (empty !== undefined && !isOptional);
    if (isAlwaysSent && empty !== null) continue;
    yield { path, isOptional };
    if (!MAP_FIELDS.has(field) || !isRecord(value)) continue;
    for (const key of Object.keys(value)) yield { path: [...path, key], isOptional };
  }
}

/** Returns the other changes that are needed to omit a field, such as making a Service without ports headless. */
function listSubstitutes(object: AdmissionObject, path: Path): Change[] {
  const setIfMissing = (field: string, value: unknown) =>
    getPath(object, "spec", field) === undefined ? [{ path: ["spec", field], value }] : [];
  switch (`${object.kind} ${toFieldName(path)}`) {
    case "Service spec.ports":
      return getPath(object, "spec", "type") === "ExternalName" ? [] : setIfMissing("clusterIP", "None");
    case "Ingress spec.rules":
      return setIfMissing("defaultBackend", { service: { name: "default", port: { number: 80 } } });
    case "Pod spec.volumes":
    case "Pod spec.containers.volumeMounts":
      // Otherwise, the API server adds a volume and a mount for the service account token.
      return setIfMissing("automountServiceAccountToken", false);
    default:
      return [];
  }
}
