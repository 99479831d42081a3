import type { KubernetesObject } from "@gatewright/core";
import { isCustomGroup, isEqualData, isRecord, setDefaultRequests, toQuantity } from "@gatewright/core/k8s";
import { asArray, asObject, getPath } from "../objects/unstructured.ts";
import { CONTAINER, type Defaults, OBJECTS, POD_SPEC } from "./defaults-table.ts";

type Fields = Record<string, unknown>;

/**
 * Returns a copy of an object with the default values that the API server sets before it calls mutating webhooks.
 * Leaves out defaults that differ between clusters, such as the default StorageClass.
 */
export function applyDefaults(object: KubernetesObject): KubernetesObject {
  const type = `${object.apiVersion} ${object.kind}`;
  const table = OBJECTS[type];
  const copy = decode(object);
  // The defaults of custom resources are not known.
  if (table === undefined) return copy as unknown as KubernetesObject;
  const template = asObject(getPath(copy, ...getTemplatePath(type)));
  if (isRecord(template["spec"])) setPodSpecDefaults(template["spec"]);
  COMPUTED[type]?.(copy, asObject(copy["spec"]));
  setDefaults(copy, table);
  return copy as unknown as KubernetesObject;
}

/** Returns whether the API server decodes two objects to the same value. For example, `labels: {}` is no label. */
export function isSameWhenDecoded(a: KubernetesObject, b: KubernetesObject): boolean {
  return isEqualData(decode(a), decode(b));
}

/** Returns a copy of an object as the API server has it after decoding. Custom resources stay as they are written. */
function decode(object: KubernetesObject): Fields {
  // The object of a recorded review can lack any field.
  const { apiVersion = "", kind, metadata } = object as Partial<KubernetesObject>;
  if (`${apiVersion} ${kind}` in OBJECTS) return normalize(object) as Fields;
  const isBuiltIn = metadata !== undefined && !isCustomGroup(apiVersion.split("/")[0] ?? "");
  return { ...structuredClone(object), ...(isBuiltIn && { metadata: normalize(metadata) }) };
}

/** Path of the Pod template in an object, for kinds where this path is not `spec.template`. */
const TEMPLATES: Readonly<Record<string, readonly string[]>> = {
  "v1 Pod": [],
  "v1 PodTemplate": ["template"],
  "batch/v1 CronJob": ["spec", "jobTemplate", "spec", "template"],
};

/** Returns the path of the Pod template for a type such as `batch/v1 CronJob`. */
export const getTemplatePath = (type: string) => TEMPLATES[type] ?? ["spec", "template"];

/** Names of fields that contain Kubernetes quantities, such as `500m` or `1Gi`. */
const QUANTITIES = new Set(["limits", "requests", "hard", "capacity", "overhead"]);
/**
 * Names of fields with keys that users choose, such as `labels`. The API server sorts these keys, and removes the field
 * if it is empty.
 */
const MAPS = new Set(["labels", "annotations", "nodeSelector", "matchLabels", "data", "stringData", "parameters"]);
/** Names of fields that the API server keeps if they are `""`. It removes all other empty texts. */
const KEPT = new Set([
  "appProtocol",
  "default",
  "ingressClassName",
  "loadBalancerClass",
  "runtimeClassName",
  "storageClassName",
  "value",
  "volumeAttributesClassName",
]);
/** Names of fields that the API server removes if they are `false` or 0. */
const OPTIONAL = new Set([
  "hostNetwork",
  "hostPID",
  "hostIPC",
  "stdin",
  "stdinOnce",
  "tty",
  "readOnly",
  "paused",
  "publishNotReadyAddresses",
  "globalDefault",
  "preserveUnknownFields",
  "minReadySeconds",
  "initialDelaySeconds",
  "timeoutSeconds",
  "periodSeconds",
  "successThreshold",
  "failureThreshold",
  "hostPort",
  "nodePort",
  "targetPort",
]);

const sortKeys = (map: Fields): Fields =>
  Object.fromEntries(Object.entries(map).toSorted(([a], [b]) => (a < b ? -1 : 1)));

/**
 * Returns a value in the form in which the API server stores it. Removes nulls and most empty fields, and writes
 * quantities in their canonical form.
 */
function normalize(value: unknown, field = ""): unknown {
  if (Array.isArray(value)) return value.map((item) => normalize(item));
  if (["sizeLimit", "averageValue", "divisor"].includes(field)) return toQuantity(value);
  if (!isRecord(value)) return value;
  if (MAPS.has(field)) {
    const texts = Object.entries(value).map(([key, text]) => [key, text ?? ""]);
    return sortKeys(Object.fromEntries(texts));
  }
  const entries = Object.entries(value).filter(([name, content]) => !isRemoved(name, content));
  const copy = Object.fromEntries(
    entries.map(([name, content]) => [name, QUANTITIES.has(field) ? toQuantity(content) : normalize(content, name)]),
  );
  return QUANTITIES.has(field) ? sortKeys(copy) : copy;
}

function isRemoved(name: string, content: unknown): boolean {
  if (Array.isArray(content)) return content.length === 0 && name !== "rules";
  if (content === "") return !KEPT.has(name);
  if (content === false || content === 0) return OPTIONAL.has(name);
  const isEmpty = isRecord(content) && Object.keys(content).length === 0;
  return content === null || (isEmpty && MAPS.has(name));
}

/** Sets missing fields to their default values. A field stays missing if its parent is missing. */
function setDefaults(object: unknown, defaults: Defaults): void {
  for (const [path, value] of Object.entries(defaults)) setDefault(object, path.split("."), value);
}

function setDefault(parent: unknown, [field = "", ...rest]: string[], value: unknown): void {
  if (!isRecord(parent)) return;
  const [name = "", isList] = field.split("[*]");
  if (rest.length === 0) parent[name] ??= structuredClone(value);
  else if (isList === undefined) setDefault(parent[name], rest, value);
  else for (const item of asArray(parent[name])) setDefault(item, rest, value);
}

const listFields = (list: unknown): Fields[] => asArray(list).filter(isRecord);

const getContainers = (spec: Fields): Fields[] => [
  ...listFields(spec["initContainers"]),
  ...listFields(spec["containers"]),
];

/** Sets the default values that Pods and Pod templates have in common. */
function setPodSpecDefaults(spec: Fields): void {
  for (const container of getContainers(spec)) {
    container["imagePullPolicy"] ??= getPullPolicy(container["image"]);
    for (const variable of listFields(container["env"])) {
      if (variable["value"] === "") delete variable["value"];
    }
    setDefaults(container, CONTAINER);
  }
  for (const volume of listFields(spec["volumes"])) {
    if (Object.keys(volume).length === 1) volume["emptyDir"] = {};
    const { image } = volume;
    if (isRecord(image)) image["pullPolicy"] ??= getPullPolicy(image["reference"]);
  }
  const account = spec["serviceAccountName"] ?? spec["serviceAccount"];
  if (account !== undefined) spec["serviceAccountName"] = spec["serviceAccount"] = account;
  setDefaults(spec, POD_SPEC);
}

/** Matches a valid image reference. Source: github.com/distribution/reference/regexp.go */
const IMAGE = (() => {
  const part = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*";
  const registry = "(?:(?=[^/]*[.:A-Z]|localhost/)[\\w.:-]+/)?";
  const tag = "(?::(?<tag>\\w[\\w.-]{0,127}))?";
  return new RegExp(`^(?![\\da-f]{64}$)${registry}${part}(?:/${part})*${tag}(?<digest>@[\\w.+-]+:[\\da-fA-F]{32,})?$`);
})();

/** Images with the tag `latest` are always pulled. An image without a tag and a digest, such as `nginx`, has this tag. */
function getPullPolicy(image: unknown): string {
  // The API server ignores an invalid reference here.
  const { tag, digest } = IMAGE.exec(typeof image === "string" ? image : "")?.groups ?? { tag: "" };
  return (tag ?? (digest === undefined ? "latest" : "")) === "latest" ? "Always" : "IfNotPresent";
}

const TOKEN_PATH = "/var/run/secrets/kubernetes.io/serviceaccount";
// In a real cluster, the last five characters are random.
const TOKEN_VOLUME = "kube-api-access-x7k2p";

/** Sets the default values that Pods have, but Pod templates do not. */
function setPodDefaults(_pod: Fields, spec: Fields): void {
  for (const container of getContainers(spec)) {
    for (const port of listFields(container["ports"])) {
      if (spec["hostNetwork"] === true) port["hostPort"] ??= port["containerPort"];
    }
  }
  setDefaultRequests(spec);
  // Only the API server sets this field. A webhook can have removed what admission plugins added before.
  if (spec["priority"] !== undefined) return;
  const tolerations = listFields(spec["tolerations"]);
  const missing = ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"].filter(
    (taint) => !tolerations.some(({ key = taint, effect = "NoExecute" }) => key === taint && effect === "NoExecute"),
  );
  spec["tolerations"] = [
    ...tolerations,
    ...missing.map((key) => ({
      key,
      operator: "Exists",
      effect: "NoExecute",
      tolerationSeconds: 300,
    })),
  ];
  const { priorityClassName } = spec;
  if (priorityClassName === undefined) spec["priority"] = 0;
  if (priorityClassName === "system-cluster-critical") spec["priority"] = 2_000_000_000;
  if (priorityClassName === "system-node-critical") spec["priority"] = 2_000_001_000;
  if (spec["automountServiceAccountToken"] !== false) mountToken(spec);
}

/**
 * Returns a new Pod after the second run of the admission plugin ServiceAccount, which mounts the token into the
 * containers that webhooks have added. Returns other objects unchanged.
 */
export function mountTokenAgain(object: KubernetesObject): KubernetesObject {
  if (object.apiVersion !== "v1" || object.kind !== "Pod" || findTokenVolume(asObject(object.spec)) === undefined)
    return object;
  const pod = structuredClone(object);
  const spec = asObject(pod.spec);
  if (spec["automountServiceAccountToken"] !== false) mountToken(spec);
  return pod;
}

function findTokenVolume(spec: Fields): string | undefined {
  return listFields(spec["volumes"])
    .map(({ name }) => String(name))
    .find((name) => name.startsWith("kube-api-access-"));
}

/** Source: `mountServiceAccountToken` in kubernetes/plugin/pkg/admission/serviceaccount/admission.go */
function mountToken(spec: Fields): void {
  const existing = findTokenVolume(spec);
  const without = getContainers(spec).filter(
    ({ volumeMounts }) => !listFields(volumeMounts).some(({ mountPath }) => mountPath === TOKEN_PATH),
  );
  if (without.length === 0) return;
  for (const container of without) {
    container["volumeMounts"] = [
      ...asArray(container["volumeMounts"]),
      { name: existing ?? TOKEN_VOLUME, readOnly: true, mountPath: TOKEN_PATH },
    ];
  }
  if (existing !== undefined) return;
  const fieldRef = { apiVersion: "v1", fieldPath: "metadata.namespace" };
  const sources = [
    { serviceAccountToken: { expirationSeconds: 3607, path: "token" } },
    { configMap: { name: "kube-root-ca.crt", items: [{ key: "ca.crt", path: "ca.crt" }] } },
    { downwardAPI: { items: [{ path: "namespace", fieldRef }] } },
  ];
  spec["volumes"] = [...asArray(spec["volumes"]), { name: TOKEN_VOLUME, projected: { sources, defaultMode: 420 } }];
}

/** Adds an empty `rollingUpdate` to the update strategy of a workload, so that `setDefaults` can add its fields. */
function setRollingUpdate(strategy: unknown): void {
  if (isRecord(strategy) && (strategy["type"] ?? "RollingUpdate") === "RollingUpdate") {
    strategy["rollingUpdate"] ??= {};
  }
}

/** Copies the labels of a workload's Pod template to the workload itself, if the workload has no labels. */
function copyLabels(object: Fields, spec: Fields): void {
  const labels = getPath(spec, "template", "metadata", "labels");
  const metadata = object["metadata"];
  if (labels !== undefined && isRecord(metadata)) metadata["labels"] ??= structuredClone(labels);
}

function addMetadata(object: Fields, field: string, added: Fields): void {
  const metadata = object["metadata"];
  if (isRecord(metadata)) metadata[field] = sortKeys({ ...asObject(metadata[field]), ...added });
}

/** Functions that set default values which depend on other fields, by API version and kind. */
const COMPUTED: Readonly<Record<string, (object: Fields, spec: Fields) => void>> = {
  "v1 Pod": setPodDefaults,
  "v1 ReplicationController"(object, spec) {
    copyLabels(object, spec);
    const labels = getPath(spec, "template", "metadata", "labels");
    if (labels !== undefined) spec["selector"] ??= structuredClone(labels);
  },
  "apps/v1 Deployment": (_, spec) => setRollingUpdate(spec["strategy"]),
  "apps/v1 StatefulSet"(_, { updateStrategy: strategy }) {
    // Unlike in other workloads, `rollingUpdate` has a default only together with `type`.
    if (isRecord(strategy) && strategy["type"] === undefined) strategy["rollingUpdate"] ??= {};
  },
  "apps/v1 DaemonSet"(object, spec) {
    setRollingUpdate(spec["updateStrategy"]);
    const key = "deprecated.daemonset.template.generation";
    addMetadata(object, "annotations", {
      [key]: getPath(object, "metadata", "annotations", key) ?? "0",
    });
  },
  "batch/v1 Job"(object, spec) {
    copyLabels(object, spec);
    if (spec["parallelism"] === undefined) spec["completions"] ??= 1;
    spec["backoffLimit"] ??= spec["backoffLimitPerIndex"] === undefined ? 6 : 2_147_483_647;
    spec["podReplacementPolicy"] ??= spec["podFailurePolicy"] === undefined ? "TerminatingOrFailed" : "Failed";
  },
  "v1 LimitRange"(_, spec) {
    for (const limit of listFields(spec["limits"])) {
      if (limit["type"] !== "Container") continue;
      const { min, max, default: limits, defaultRequest } = limit;
      const all = { ...asObject(max), ...asObject(limits) };
      if (Object.keys(all).length > 0) limit["default"] = all;
      const requests = { ...asObject(min), ...all, ...asObject(defaultRequest) };
      if (Object.keys(requests).length > 0) limit["defaultRequest"] = requests;
    }
  },
  "v1 Service"(_, spec) {
    const { type = "ClusterIP", sessionAffinity } = spec;
    for (const port of listFields(spec["ports"])) port["targetPort"] ??= port["port"];
    if (type !== "ExternalName") spec["internalTrafficPolicy"] ??= "Cluster";
    const isExternal = type === "NodePort" || type === "LoadBalancer" || "externalIPs" in spec;
    if (isExternal) spec["externalTrafficPolicy"] ??= "Cluster";
    if (type === "LoadBalancer") spec["allocateLoadBalancerNodePorts"] ??= true;
    if (sessionAffinity === "ClientIP") {
      spec["sessionAffinityConfig"] ??= { clientIP: { timeoutSeconds: 10_800 } };
    }
  },
  "v1 Namespace"(object) {
    const name = getPath(object, "metadata", "name");
    if (name !== undefined) addMetadata(object, "labels", { "kubernetes.io/metadata.name": name });
  },
  "v1 Secret"(object) {
    const entries = Object.entries(asObject(object["stringData"]));
    if (entries.length === 0) return;
    const encoded = entries.map(([key, text]) => [key, Buffer.from(String(text)).toString("base64")]);
    object["data"] = sortKeys({ ...asObject(object["data"]), ...Object.fromEntries(encoded) });
    delete object["stringData"];
  },
  "networking.k8s.io/v1 NetworkPolicy"(_, spec) {
    spec["policyTypes"] ??= spec["egress"] === undefined ? ["Ingress"] : ["Ingress", "Egress"];
  },
  "rbac.authorization.k8s.io/v1 RoleBinding": setSubjects,
  "rbac.authorization.k8s.io/v1 ClusterRoleBinding": setSubjects,
  "apiextensions.k8s.io/v1 CustomResourceDefinition"(_, spec) {
    const { names } = spec;
    if (!isRecord(names) || typeof names["kind"] !== "string") return;
    names["singular"] ??= names["kind"].toLowerCase();
    names["listKind"] ??= `${names["kind"]}List`;
  },
};

function setSubjects(object: Fields): void {
  for (const subject of listFields(object["subjects"])) {
    if (subject["kind"] === "ServiceAccount") continue;
    subject["apiGroup"] ??= "rbac.authorization.k8s.io";
  }
}
