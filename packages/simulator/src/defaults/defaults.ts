import { type AdmissionObject, clone } from "@gatewright/core";
import {
  asObject,
  getPath,
  isCustomGroup,
  isEqualData,
  isRecord,
  NAME_LABEL,
  setPodOnlyDefaults,
} from "@gatewright/core/k8s";
import { encodeBase64 } from "../objects/base64.ts";
import { type ListObjects, runAdmissionPlugins } from "./admission-plugins.ts";
import { CONTAINER, type Defaults, OBJECTS, POD_SPEC } from "./defaults-table.ts";
import { addMetadata, asRecords, type Fields, getContainers, sortKeys } from "./fields.ts";
import { addEmptyFields, decode, getShapes } from "./shapes.ts";

export const TEMPLATE_GENERATION_ANNOTATION = "deprecated.daemonset.template.generation";
const DEFAULT_BACKOFF_LIMIT = 6;
const MAX_INT32 = 2 ** 31 - 1;

// The generated table lacks the default of `fileKeyRef`.
const CONTAINER_DEFAULTS = { ...CONTAINER, "env[*].valueFrom.fileKeyRef.optional": false };

/** Path of the Pod template in an object, for kinds where this path is not `spec.template`. */
const TEMPLATE_PATHS: Readonly<Record<string, readonly string[]>> = {
  "v1 Pod": [],
  "v1 PodTemplate": ["template"],
  "batch/v1 CronJob": ["spec", "jobTemplate", "spec", "template"],
};

/**
 * Matches a valid image reference, such as `registry.example.com:5000/team/web:1.2@sha256:…`, but not a bare image ID.
 *
 * Source: github.com/distribution/reference/regexp.go
 */
const IMAGE = (() => {
  const part = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*";
  const registry = "(?:(?=[^/]*[.:A-Z]|localhost/)[\\w.:-]+/)?";
  const tag = "(?::(?<tag>\\w[\\w.-]{0,127}))?";
  return new RegExp(`^(?![\\da-f]{64}$)${registry}${part}(?:/${part})*${tag}(?<digest>@[\\w.+-]+:[\\da-fA-F]{32,})?$`);
})();

/**
 * Returns a copy of an object as mutating webhooks get it: with default values, with the empty fields that Go writes,
 * and without unknown fields. Leaves out defaults that differ between clusters, such as those of a LimitRange.
 * @internal
 */
export function applyDefaults(object: AdmissionObject): AdmissionObject {
  return applyClusterDefaults(object, () => new Map());
}

/** Like `applyDefaults`, but also with the values from ServiceAccounts and from classes, such as StorageClasses. */
export function applyClusterDefaults(object: AdmissionObject, list: ListObjects): AdmissionObject {
  const copy = applyFieldDefaults(object);
  runAdmissionPlugins(copy, list);
  return copy;
}

/**
 * Like `applyDefaults`, but without the built-in admission plugins. The API server does this after each patch.
 * @internal
 */
export function applyFieldDefaults(object: AdmissionObject): AdmissionObject {
  const type = `${object.apiVersion} ${object.kind}`;
  const table = OBJECTS[type];
  const copy = decodeObject(object);
  if (table !== undefined) {
    const template = asObject(getPath(copy, ...getTemplatePath(type)));
    if (isRecord(template["spec"])) setPodSpecDefaults(template["spec"]);
    COMPUTED_DEFAULTS[type]?.(copy, asObject(copy["spec"]));
    setDefaults(copy, table);
  }
  addEmptyFields(copy, type);
  return copy;
}

/** Returns whether the API server decodes two objects to the same value. For example, `labels: {}` equals no labels. */
export function isSameWhenDecoded(a: AdmissionObject, b: AdmissionObject): boolean {
  return isEqualData(decodeObject(a), decodeObject(b));
}

/** Returns a copy of an object as the API server has it after decoding. Custom resources stay as they are written. */
function decodeObject(object: AdmissionObject): Fields {
  // The object of a recorded review can lack any field.
  const { apiVersion = "", kind, metadata } = object;
  const type = `${apiVersion} ${kind}`;
  if (getShapes(type) !== undefined) return decode(object, type) as Fields;
  const isBuiltIn = metadata !== undefined && !isCustomGroup(apiVersion.split("/")[0] ?? "");
  return { ...clone(object), ...(isBuiltIn && { metadata: decode(metadata, "ObjectMeta") }) };
}

/** Returns the path of the Pod template for a type such as `batch/v1 CronJob`. */
export const getTemplatePath = (type: string): readonly string[] => TEMPLATE_PATHS[type] ?? ["spec", "template"];

/** The defaults of a table by their first field, so that a missing field skips all of its defaults at once. */
type DefaultsTree = Map<string, { value: unknown; readonly children: DefaultsTree }>;

const trees = new WeakMap<Defaults, DefaultsTree>();

function toTree(defaults: Defaults): DefaultsTree {
  const root: DefaultsTree = new Map();
  for (const [path, value] of Object.entries(defaults)) {
    let tree = root;
    const names = path.replaceAll("[*]", "").split(".");
    for (const [index, name] of names.entries()) {
      const node = tree.get(name) ?? { value: undefined, children: new Map() };
      tree.set(name, node);
      if (index === names.length - 1) node.value = value;
      tree = node.children;
    }
  }
  trees.set(defaults, root);
  return root;
}

/** Sets missing fields to their default values. A field stays missing if its parent is missing. */
function setDefaults(object: unknown, defaults: Defaults): void {
  applyTree(object, trees.get(defaults) ?? toTree(defaults));
}

function applyTree(parent: unknown, tree: DefaultsTree): void {
  if (!isRecord(parent)) return;
  for (const [name, { value, children }] of tree) {
    // A decoded object always has a status, so merge the defaults into it.
    if (name === "status" && isRecord(value)) parent[name] = { ...clone(value), ...asObject(parent[name]) };
    // A volume gets its protection finalizer when it's created, and doesn't get it back while it's terminating.
    else if (value !== undefined && !(name === "finalizers" && parent["deletionTimestamp"]))
      parent[name] ??= clone(value);
    if (children.size === 0) continue;
    const content = parent[name];
    if (Array.isArray(content)) for (const item of content) applyTree(item, children);
    else applyTree(content, children);
  }
}

/** Sets the default values that Pods and Pod templates have in common. */
function setPodSpecDefaults(spec: Fields): void {
  for (const container of [...getContainers(spec), ...asRecords(spec["ephemeralContainers"])]) {
    container["imagePullPolicy"] ??= getPullPolicy(container["image"]);
    setDefaults(container, CONTAINER_DEFAULTS);
  }
  for (const volume of asRecords(spec["volumes"])) {
    // A volume without a source is an `emptyDir`.
    if (Object.keys(volume).every((field) => field === "name")) volume["emptyDir"] = {};
    const { image } = volume;
    if (isRecord(image)) image["pullPolicy"] ??= getPullPolicy(image["reference"]);
  }
  // `serviceAccount` is a deprecated alias, which the API server keeps in sync with `serviceAccountName`.
  const account = spec["serviceAccountName"] ?? spec["serviceAccount"];
  if (account !== undefined) spec["serviceAccountName"] = spec["serviceAccount"] = account;
  setDefaults(spec, POD_SPEC);
}

/** Returns `Always` for the tag `latest`, which is implied if an image has neither a tag nor a digest. */
function getPullPolicy(image: unknown): string {
  const reference = IMAGE.exec(typeof image === "string" ? image : "")?.groups;
  // The API server doesn't reject an invalid reference during defaulting.
  if (reference === undefined) return "IfNotPresent";
  const { tag, digest } = reference;
  const isLatest = tag === "latest" || (tag === undefined && digest === undefined);
  return isLatest ? "Always" : "IfNotPresent";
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
  if (labels !== undefined && isRecord(metadata)) metadata["labels"] ??= clone(labels);
}

/** Functions that set default values which depend on other fields, by API version and kind. */
const COMPUTED_DEFAULTS: Readonly<Record<string, (object: Fields, spec: Fields) => void>> = {
  "v1 Pod": (_, spec) => setPodOnlyDefaults(spec),
  "v1 ReplicationController"(object, spec) {
    copyLabels(object, spec);
    const labels = getPath(spec, "template", "metadata", "labels");
    if (labels !== undefined) spec["selector"] ??= clone(labels);
  },
  "apps/v1 Deployment": (_, spec) => setRollingUpdate(spec["strategy"]),
  "apps/v1 StatefulSet"(_, { updateStrategy: strategy }) {
    // Unlike in other workloads, `rollingUpdate` has a default only together with `type`.
    if (isRecord(strategy) && strategy["type"] === undefined) strategy["rollingUpdate"] ??= {};
  },
  "apps/v1 DaemonSet"(object, spec) {
    setRollingUpdate(spec["updateStrategy"]);
    const generation = getPath(object, "metadata", "annotations", TEMPLATE_GENERATION_ANNOTATION) ?? "0";
    addMetadata(object, "annotations", { [TEMPLATE_GENERATION_ANNOTATION]: generation });
  },
  "batch/v1 Job"(object, spec) {
    copyLabels(object, spec);
    if (spec["parallelism"] === undefined) spec["completions"] ??= 1;
    spec["backoffLimit"] ??= spec["backoffLimitPerIndex"] === undefined ? DEFAULT_BACKOFF_LIMIT : MAX_INT32;
    spec["podReplacementPolicy"] ??= spec["podFailurePolicy"] === undefined ? "TerminatingOrFailed" : "Failed";
  },
  "batch/v1 CronJob": (_, { jobTemplate }) =>
    setDefaults(jobTemplate, { "spec.podFailurePolicy.rules[*].onPodConditions[*].status": "True" }),
  // Reuse the defaults of a Pod's volumes, because a PersistentVolume has the same sources.
  "v1 PersistentVolume": (_, spec) => setDefaults({ volumes: [spec] }, POD_SPEC),
  "v1 LimitRange"(_, spec) {
    for (const limit of asRecords(spec["limits"])) {
      if (limit["type"] !== "Container") continue;
      const { min, max, default: limits, defaultRequest } = limit;
      const defaultLimits = { ...asObject(max), ...asObject(limits) };
      if (Object.keys(defaultLimits).length > 0) limit["default"] = defaultLimits;
      const requests = { ...asObject(min), ...defaultLimits, ...asObject(defaultRequest) };
      if (Object.keys(requests).length > 0) limit["defaultRequest"] = requests;
    }
  },
  "v1 Service"(_, spec) {
    const { type = "ClusterIP", sessionAffinity = "None" } = spec;
    for (const port of asRecords(spec["ports"])) port["targetPort"] ??= port["port"];
    if (type !== "ExternalName") spec["internalTrafficPolicy"] ??= "Cluster";
    const isExternal = type === "NodePort" || type === "LoadBalancer" || "externalIPs" in spec;
    if (isExternal) spec["externalTrafficPolicy"] ??= "Cluster";
    if (type === "LoadBalancer") spec["allocateLoadBalancerNodePorts"] ??= true;
    if (sessionAffinity === "None") delete spec["sessionAffinityConfig"];
    if (sessionAffinity === "ClientIP" && getPath(spec, "sessionAffinityConfig", "clientIP") === undefined) {
      spec["sessionAffinityConfig"] = { clientIP: {} };
    }
  },
  "v1 Namespace"(object) {
    const name = getPath(object, "metadata", "name");
    if (name !== undefined) addMetadata(object, "labels", { [NAME_LABEL]: name });
  },
  "v1 Secret"(object) {
    const entries = Object.entries(asObject(object["stringData"]));
    if (entries.length === 0) return;
    const encoded = entries.map(([key, text]) => [key, encodeBase64(String(text))]);
    object["data"] = sortKeys({ ...asObject(object["data"]), ...Object.fromEntries(encoded) });
    delete object["stringData"];
  },
  "networking.k8s.io/v1 NetworkPolicy"(_, spec) {
    spec["policyTypes"] ??= spec["egress"] === undefined ? ["Ingress"] : ["Ingress", "Egress"];
  },
  "rbac.authorization.k8s.io/v1 RoleBinding": setSubjectDefaults,
  "rbac.authorization.k8s.io/v1 ClusterRoleBinding": setSubjectDefaults,
  "apiextensions.k8s.io/v1 CustomResourceDefinition"(object, spec) {
    setStoredVersions(object, spec);
    const service = getPath(spec, "conversion", "webhook", "clientConfig", "service");
    if (isRecord(service)) service["port"] ??= 443;
    const { names } = spec;
    if (!isRecord(names) || typeof names["kind"] !== "string") return;
    names["singular"] ??= names["kind"].toLowerCase();
    names["listKind"] ??= `${names["kind"]}List`;
  },
};

/** Defaults a CustomResourceDefinition's `status.storedVersions` to its storage version. */
export function setStoredVersions({ status }: Fields, spec: Fields): void {
  const stored = asRecords(spec["versions"]).filter(({ storage }) => storage === true);
  if (isRecord(status)) status["storedVersions"] ??= stored.map(({ name }) => name);
}

function setSubjectDefaults(object: Fields): void {
  for (const subject of asRecords(object["subjects"])) {
    if (subject["kind"] !== "User" && subject["kind"] !== "Group") continue;
    subject["apiGroup"] ??= "rbac.authorization.k8s.io";
  }
}
