/** Simulates the API server's built-in admission plugins that mutate new objects. */
import { type AdmissionObject, clone } from "@gatewright/core";
import { asArray, asObject, asString, getPath } from "@gatewright/core/k8s";
import { asRecords, type Fields, getContainers } from "./fields.ts";

const TOKEN_PATH = "/var/run/secrets/kubernetes.io/serviceaccount";
const TOKEN_VOLUME_PREFIX = "kube-api-access-";
// In a real cluster, the last five characters are random.
const TOKEN_VOLUME = `${TOKEN_VOLUME_PREFIX}x7k2p`;
const TOKEN_EXPIRATION_SECONDS = 3607;
const DEFAULT_TOLERATION_SECONDS = 300;
// The values of the two built-in PriorityClasses.
const CLUSTER_CRITICAL_PRIORITY = 2_000_000_000;
const NODE_CRITICAL_PRIORITY = 2_000_001_000;

/** Returns the existing objects of a kind by name, in a namespace if the kind has namespaces. @internal */
export type ListObjects = (kind: string, namespace?: string) => ObjectsByName;
type ObjectsByName = ReadonlyMap<unknown, Fields>;

/**
 * Applies the admission plugins DefaultTolerationSeconds, Priority, ServiceAccount, DefaultStorageClass and
 * DefaultIngressClass to a new object.
 *
 * Source: kubernetes/plugin/pkg/admission
 */
export function runAdmissionPlugins(object: AdmissionObject, list: ListObjects): void {
  const type = `${object.apiVersion} ${object.kind}`;
  const spec = asObject(object["spec"]);
  const { uid, namespace, annotations = {} } = object.metadata ?? {};
  // An object from a cluster has a uid, and a Pod also has a priority. Skip it, because a webhook may have removed what
  // the admission plugins added, and the classes may be newer than the object.
  if (uid !== undefined && (type !== "v1 Pod" || spec["priority"] !== undefined)) return;
  if (type === "v1 Pod") {
    addDefaultTolerations(spec);
    setPriority(spec, list("PriorityClass"));
    applyServiceAccount(spec, list("ServiceAccount", namespace).get(spec["serviceAccountName"]));
  } else if (type === "v1 PersistentVolumeClaim" && !("volume.beta.kubernetes.io/storage-class" in annotations)) {
    setDefaultClass(spec, "storageClassName", list("StorageClass"), [
      "storageclass.kubernetes.io/is-default-class",
      "storageclass.beta.kubernetes.io/is-default-class",
    ]);
  } else if (type === "networking.k8s.io/v1 Ingress" && !("kubernetes.io/ingress.class" in annotations)) {
    setDefaultClass(spec, "ingressClassName", list("IngressClass"), ["ingressclass.kubernetes.io/is-default-class"]);
  }
}

const getName = (object: Fields) => String(getPath(object, "metadata", "name"));

/** Sets a missing field to the newest class that has one of these annotations. The name breaks a tie. */
function setDefaultClass(spec: Fields, field: string, classes: ObjectsByName, keys: readonly string[]): void {
  // A class without a timestamp is about to be created.
  const getTime = (object: Fields) => asString(getPath(object, "metadata", "creationTimestamp")) ?? "9999";
  const [newest] = [...classes.values()]
    .filter((object) => keys.some((key) => getPath(object, "metadata", "annotations", key) === "true"))
    .toSorted((a, b) => getTime(b).localeCompare(getTime(a)) || (getName(a) < getName(b) ? -1 : 1));
  if (newest !== undefined) spec[field] ??= getName(newest);
}

function applyServiceAccount(spec: Fields, account: Fields = {}): void {
  if ((spec["automountServiceAccountToken"] ?? account["automountServiceAccountToken"]) !== false) mountToken(spec);
  const secrets = asArray(account["imagePullSecrets"]);
  if (secrets.length > 0) spec["imagePullSecrets"] ??= clone(secrets);
}

function addDefaultTolerations(spec: Fields): void {
  const tolerations = asRecords(spec["tolerations"]);
  // A toleration without a key or an effect matches all keys or effects.
  const untoleratedTaints = ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"].filter(
    (taint) => !tolerations.some(({ key = taint, effect = "NoExecute" }) => key === taint && effect === "NoExecute"),
  );
  spec["tolerations"] = [
    ...tolerations,
    ...untoleratedTaints.map((key) => ({
      key,
      operator: "Exists",
      effect: "NoExecute",
      tolerationSeconds: DEFAULT_TOLERATION_SECONDS,
    })),
  ];
}

/** Sets the priority, unless it depends on a custom PriorityClass that isn't in `classes`. */
function setPriority(spec: Fields, classes: ObjectsByName): void {
  const { priorityClassName } = spec;
  const [lowestDefault] = [...classes.values()]
    .filter(({ globalDefault }) => globalDefault === true)
    .toSorted((a, b) => Number(a["value"] ?? 0) - Number(b["value"] ?? 0));
  const priorityClass = priorityClassName === undefined ? lowestDefault : classes.get(priorityClassName);
  if (priorityClass !== undefined) {
    spec["priorityClassName"] = getName(priorityClass);
    spec["priority"] ??= priorityClass["value"] ?? 0;
    spec["preemptionPolicy"] = priorityClass["preemptionPolicy"] ?? spec["preemptionPolicy"];
  }
  if (priorityClassName === undefined) spec["priority"] ??= 0;
  if (priorityClassName === "system-cluster-critical") spec["priority"] ??= CLUSTER_CRITICAL_PRIORITY;
  if (priorityClassName === "system-node-critical") spec["priority"] ??= NODE_CRITICAL_PRIORITY;
}

/**
 * Returns a new Pod after the second run of the admission plugin ServiceAccount, which mounts the token into the
 * containers that webhooks have added. Returns Pods without a token volume, and other objects, unchanged.
 */
export function mountTokenAgain(object: AdmissionObject): AdmissionObject {
  const isPod = object.apiVersion === "v1" && object.kind === "Pod";
  if (!isPod || findTokenVolume(asObject(object["spec"])) === undefined) return object;
  const pod = clone(object);
  mountToken(asObject(pod["spec"]));
  return pod;
}

/** Removes the token's volume and its mounts from a Pod's spec. */
export function removeToken(spec: Fields): void {
  const volume = findTokenVolume(spec);
  if (volume === undefined) return;
  const remove = (parent: Fields, field: string) => {
    const kept = asRecords(parent[field]).filter(({ name }) => name !== volume);
    if (kept.length > 0) parent[field] = kept;
    else delete parent[field];
  };
  remove(spec, "volumes");
  for (const container of getContainers(spec)) remove(container, "volumeMounts");
}

function findTokenVolume(spec: Fields): string | undefined {
  return asRecords(spec["volumes"])
    .map(({ name }) => String(name))
    .find((name) => name.startsWith(TOKEN_VOLUME_PREFIX));
}

/** Source: `mountServiceAccountToken` in kubernetes/plugin/pkg/admission/serviceaccount/admission.go */
function mountToken(spec: Fields): void {
  if (spec["automountServiceAccountToken"] === false) return;
  const existingVolume = findTokenVolume(spec);
  const containersWithoutToken = getContainers(spec).filter(
    ({ volumeMounts }) => !asRecords(volumeMounts).some(({ mountPath }) => mountPath === TOKEN_PATH),
  );
  if (containersWithoutToken.length === 0) return;
  for (const container of containersWithoutToken) {
    container["volumeMounts"] = [
      ...asArray(container["volumeMounts"]),
      { name: existingVolume ?? TOKEN_VOLUME, readOnly: true, mountPath: TOKEN_PATH },
    ];
  }
  if (existingVolume !== undefined) return;
  const fieldRef = { apiVersion: "v1", fieldPath: "metadata.namespace" };
  const sources = [
    { serviceAccountToken: { expirationSeconds: TOKEN_EXPIRATION_SECONDS, path: "token" } },
    { configMap: { name: "kube-root-ca.crt", items: [{ key: "ca.crt", path: "ca.crt" }] } },
    { downwardAPI: { items: [{ path: "namespace", fieldRef }] } },
  ];
  spec["volumes"] = [...asArray(spec["volumes"]), { name: TOKEN_VOLUME, projected: { sources, defaultMode: 0o644 } }];
}
