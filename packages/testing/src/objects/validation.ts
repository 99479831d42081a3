import { type AdmissionObject, parseQuantity } from "@gatewright/core";
import { getPath, isEqualData, isRecord } from "@gatewright/core/k8s";
import { getQosClass, withPodLevelResources } from "@gatewright/simulator";
import { CONTAINER_LISTS, type Fields, listAt, type Path } from "./changes.ts";
import { getShapes, listParts, type Part, toDefaulted } from "./shapes.ts";

/** Returns, for each rule of the API server, whether the fields of a `Part` break it: `true` means invalid. */
type Rules = (fields: Fields) => Record<string, boolean>;

const countSetFields = (fields: Fields, names: string[]) => names.filter((name) => fields[name] != null).length;
const hasDuplicates = (values: unknown[]) => new Set(values).size < values.length;
const listValues = (list: Fields[], field: string) => list.flatMap((item) => item[field] ?? []);
const listEntries = (map: unknown) => Object.entries(isRecord(map) ? map : {});
const toNumber = (quantity: unknown) => parseQuantity(quantity) ?? 0;

const containerRules: Rules = (fields) => ({
  image: fields["image"] === undefined,
  ports: hasDuplicates(listValues(listAt(fields, ["ports"]), "name")),
  mounts: hasDuplicates(listValues(listAt(fields, ["volumeMounts"]), "mountPath")),
});

const templateLacksLabels = (fields: Fields, labels: unknown) =>
  listEntries(labels).some(([key, value]) => getPath(fields, "template", "metadata", "labels", key) !== value);

const workloadRules: Rules = (fields) => ({
  selector: templateLacksLabels(fields, getPath(fields, "selector", "matchLabels")),
  expressions: listAt(fields, ["selector", "matchExpressions"]).some(
    ({ key }) => getPath(fields, "template", "metadata", "labels", String(key)) === undefined,
  ),
  restartPolicy: getPath(fields, "template", "spec", "restartPolicy") !== "Always",
  replicas: Number(fields["replicas"]) < 0,
});

const handlerRules: Rules = (fields) => ({
  handler: countSetFields(fields, ["exec", "httpGet", "tcpSocket", "grpc", "sleep"]) !== 1,
});

const profileRules: Rules = ({ type, localhostProfile }) => ({
  profile: (type === "Localhost") !== (localhostProfile !== undefined),
});

/**
 * The cross-field validation rules, by type. A mix of two valid objects can break them.
 * Source: kubernetes/pkg/apis/{core,apps,batch,networking,policy}/validation
 */
const RULES: Readonly<Record<string, Rules>> = {
  AppArmorProfile: profileRules,
  Container: containerRules,
  DaemonSetSpec: workloadRules,
  DeploymentSpec: workloadRules,
  DeploymentStrategy: ({ type, rollingUpdate }) => ({ recreate: type === "Recreate" && rollingUpdate !== undefined }),
  EphemeralContainer: (fields) => ({
    ...containerRules(fields),
    subPath: listAt(fields, ["volumeMounts"]).some((mount) => countSetFields(mount, ["subPath", "subPathExpr"]) > 0),
  }),
  HorizontalPodAutoscalerSpec: ({ minReplicas, maxReplicas }) => ({ range: Number(minReplicas) > Number(maxReplicas) }),
  IngressBackend: (fields) => ({ target: countSetFields(fields, ["service", "resource"]) !== 1 }),
  IngressSpec: (fields) => ({ backend: countSetFields(fields, ["rules", "defaultBackend"]) === 0 }),
  JobSpec: (fields) => ({
    ...workloadRules(fields),
    restartPolicy: getPath(fields, "template", "spec", "restartPolicy") === "Always",
  }),
  LifecycleHandler: handlerRules,
  PodDisruptionBudgetSpec: (fields) => ({ both: countSetFields(fields, ["minAvailable", "maxUnavailable"]) > 1 }),
  PodSpec(fields) {
    const containers = CONTAINER_LISTS.flatMap((list) => listAt(fields, [list]));
    const listFromContainers = (field: string) => containers.flatMap((item) => listAt(item, [field]));
    const volumes = listValues(listAt(fields, ["volumes"]), "name");
    const ports = listFromContainers("ports");
    const appPorts = listAt(fields, ["containers"]).flatMap((container) => listAt(container, ["ports"]));
    return {
      names: hasDuplicates(listValues(containers, "name")) || hasDuplicates(volumes),
      mounts: [...listFromContainers("volumeMounts"), ...listFromContainers("volumeDevices")].some(
        ({ name }) => !volumes.includes(name as string),
      ),
      hostPorts: hasDuplicates(listValues(appPorts, "hostPort")),
      hostNetwork:
        fields["hostNetwork"] === true &&
        ports.some(({ containerPort, hostPort = containerPort }) => hostPort !== containerPort),
      dnsConfig: fields["dnsPolicy"] === "None" && fields["dnsConfig"] === undefined,
      hostPID: fields["hostPID"] === true && fields["shareProcessNamespace"] === true,
      hostUsers: fields["hostUsers"] === false && countSetFields(fields, ["hostNetwork", "hostPID", "hostIPC"]) > 0,
    };
  },
  Probe: handlerRules,
  ReplicaSetSpec: workloadRules,
  ReplicationControllerSpec: (fields) => ({
    ...workloadRules(fields),
    selector: fields["selector"] === undefined || templateLacksLabels(fields, fields["selector"]),
  }),
  ResourceRequirements: ({ requests, limits }) => ({
    limits: listEntries(requests).some(([name, request]) => {
      const limit = getPath(limits, name);
      // Only these resources can be overcommitted.
      if (!["cpu", "memory", "ephemeral-storage"].includes(name)) return toNumber(request) !== toNumber(limit);
      return limit !== undefined && toNumber(request) > toNumber(limit);
    }),
  }),
  SeccompProfile: profileRules,
  SecurityContext: (fields) => ({
    escalation:
      fields["allowPrivilegeEscalation"] === false &&
      (fields["privileged"] === true || listAt(fields, ["capabilities", "add"]).map(String).includes("CAP_SYS_ADMIN")),
  }),
  ServiceSpec(fields) {
    const { type, clusterIP, externalName, externalIPs, externalTrafficPolicy } = fields;
    const ports = listAt(fields, ["ports"]);
    const hasNodePorts = type === "NodePort" || type === "LoadBalancer";
    return {
      externalName: type === "ExternalName" && externalName === undefined,
      headless: hasNodePorts && clusterIP === "None",
      noPorts: ports.length === 0 && type !== "ExternalName" && clusterIP !== "None",
      portNames: ports.length > 1 && new Set(listValues(ports, "name")).size < ports.length,
      portNumbers: hasDuplicates(ports.map(({ port, protocol }) => `${String(port)}/${String(protocol)}`)),
      nodePorts:
        hasDuplicates(listValues(ports, "nodePort")) || (!hasNodePorts && listValues(ports, "nodePort").length > 0),
      loadBalancer:
        type !== "LoadBalancer" && countSetFields(fields, ["loadBalancerSourceRanges", "loadBalancerClass"]) > 0,
      trafficPolicy: !hasNodePorts && externalIPs === undefined && externalTrafficPolicy === "Local",
    };
  },
  StatefulSetSpec: workloadRules,
  "v1 Secret"({ type, data, metadata }) {
    const lacks = (key: string) => getPath(data, key) === undefined;
    return {
      basicAuth: type === "kubernetes.io/basic-auth" && lacks("username") && lacks("password"),
      dockercfg: type === "kubernetes.io/dockercfg" && lacks(".dockercfg"),
      dockerconfigjson: type === "kubernetes.io/dockerconfigjson" && lacks(".dockerconfigjson"),
      ssh: type === "kubernetes.io/ssh-auth" && lacks("ssh-privatekey"),
      tls: type === "kubernetes.io/tls" && (lacks("tls.crt") || lacks("tls.key")),
      token:
        type === "kubernetes.io/service-account-token" &&
        !getPath(metadata, "annotations", "kubernetes.io/service-account.name"),
    };
  },
};

/** A reason why the API server rejects an object. */
export interface Issue {
  /** The type of the invalid part, such as `Container`. */
  readonly type: string;
  /** A required field is missing or is sent as null, or one of the `RULES` is broken. */
  readonly reason: "missing" | "null" | "rule";
  /** The name of the field or the rule. */
  readonly name: string;
}

const issueCache = new WeakMap<AdmissionObject, Issue[]>();

/** Returns the known reasons why the API server rejects an object. */
export function listIssues(object: AdmissionObject): Issue[] {
  const defaulted = toDefaulted(object);
  const issues = issueCache.get(defaulted) ?? [...listParts(defaulted)].flatMap(listPartIssues);
  issueCache.set(defaulted, issues);
  return issues;
}

function listPartIssues({ type, fields }: Part): Issue[] {
  const issues: Issue[] = [];
  for (const [name, { isRequired, empty }] of getShapes(type)) {
    const isUnset = fields[name] == null || fields[name] === empty;
    if (isRequired && isUnset) issues.push({ type, reason: empty === null ? "null" : "missing", name });
  }
  for (const [name, isBroken] of Object.entries(RULES[type]?.(fields) ?? {})) {
    if (isBroken) issues.push({ type, reason: "rule", name });
  }
  return issues;
}

/**
 * Returns a function that validates variants of an object. Test objects are often incomplete, so only new issues count.
 */
export function createValidator(original: AdmissionObject): (variant: AdmissionObject) => boolean {
  const isInOriginal = (issue: Issue) => listIssues(original).some((other) => isEqualData(other, issue));
  return (variant) => listIssues(variant).every(isInOriginal);
}

/** Annotations of Pods that no update can change: AppArmor profiles, and the marker of a mirror Pod. */
const IMMUTABLE_ANNOTATIONS =
  /^(?:container\.apparmor\.security\.beta\.kubernetes\.io\/|kubernetes\.io\/config\.mirror$)/;

/** Returns whether an update meets the conditions under which the fields in `FIELDS` can change. */
export function isValidUpdate(oldObject: AdmissionObject, object: AdmissionObject): boolean {
  const isSame = (...path: string[]) =>
    isEqualData(getPath(oldObject, ...path) ?? null, getPath(object, ...path) ?? null);
  if (oldObject["immutable"] === true) return isSame("data") && isSame("binaryData");
  if (object.apiVersion !== "v1" || object.kind !== "Pod") return true;
  const annotations = Object.keys({ ...oldObject.metadata?.annotations, ...object.metadata?.annotations });
  const keepsImmutableAnnotations = annotations
    .filter((key) => IMMUTABLE_ANNOTATIONS.test(key))
    .every((key) => isSame("metadata", "annotations", key));
  const tolerations = listAt(object, ["spec", "tolerations"]);
  const keepsTolerations = listAt(oldObject, ["spec", "tolerations"]).every((old) =>
    tolerations.some((kept) => isEqualData(old, kept)),
  );
  return keepsImmutableAnnotations && keepsTolerations && isValidResize(toDefaulted(oldObject), toDefaulted(object));
}

/**
 * Returns whether a resize changes only CPU, memory and volumes in memory, removes no resource, and keeps the QoS
 * class. It also must not add or lower a memory limit, which Kubernetes 1.33 rejects.
 */
function isValidResize(oldPod: AdmissionObject, pod: AdmissionObject): boolean {
  const isPermitted = [["spec"], ...listContainerPaths(oldPod)].every((parent) =>
    ["requests", "limits"].every((bound) => {
      const path = [...parent, "resources", bound];
      const [before, after] = [
        getPath(oldPod, ...path) as Fields | undefined,
        getPath(pod, ...path) as Fields | undefined,
      ];
      return Object.keys({ ...before, ...after }).every((name) => {
        if (before?.[name] === after?.[name]) return true;
        if (after?.[name] === undefined || !["cpu", "memory"].includes(name)) return false;
        const isMemoryLimit = bound === "limits" && name === "memory";
        return !isMemoryLimit || (before?.[name] !== undefined && toNumber(after[name]) > toNumber(before[name]));
      });
    }),
  );
  const resizesOnlyMemory = listAt(oldPod, ["spec", "volumes"]).every(
    (volume, index) =>
      getPath(volume, "emptyDir", "medium") === "Memory" ||
      getPath(volume, "emptyDir", "sizeLimit") === getPath(pod, "spec", "volumes", index, "emptyDir", "sizeLimit"),
  );
  const keepsQosClass = getQosClass(withPodLevelResources(oldPod)) === getQosClass(withPodLevelResources(pod));
  return isPermitted && resizesOnlyMemory && keepsQosClass && !exceedsPodLimits(pod);
}

/** Returns whether a container asks for more than the Pod-level limits allow. */
function exceedsPodLimits(pod: AdmissionObject): boolean {
  const limits = (getPath(pod, "spec", "resources", "limits") ?? {}) as Fields;
  return listContainerPaths(pod).some((parent) =>
    Object.entries(limits).some(([name, limit]) =>
      ["requests", "limits"].some(
        (bound) => toNumber(getPath(pod, ...parent, "resources", bound, name)) > toNumber(limit),
      ),
    ),
  );
}

function listContainerPaths(pod: AdmissionObject): Path[] {
  return ["containers", "initContainers"].flatMap((list) =>
    listAt(pod, ["spec", list]).map((_, index) => ["spec", list, index]),
  );
}
