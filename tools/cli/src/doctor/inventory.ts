import type { ServerDescription } from "@gatewright/core";
import { asArray, asNumber, asStringMap, asStrings, getPath, matchesLabels } from "@gatewright/core/k8s";
import {
  type ClusterObjects,
  indexClusterObjects,
  type LabelMap,
  type NamedObject,
  type Selector,
  type SourceObject,
  toSelector,
} from "@gatewright/simulator";
import { createIndex } from "./create-index.ts";
import type { Webhook } from "./webhooks.ts";

const WORKLOAD_KINDS = ["Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Pod"];

/** Input of `gatewright doctor`: the known Kubernetes objects of a cluster or of files. */
export interface Snapshot {
  readonly objects: readonly SourceObject[];
  /** Whether these are all objects, as in a cluster. Files can contain only some of them. */
  readonly complete: boolean;
  /** Kinds that could not be read, such as `Service`. */
  readonly unread?: ReadonlySet<string>;
  /** The Gatewright server of `--config`. Kubernetes objects don't show the plugins of a server. @default unknown */
  readonly server?: Pick<ServerDescription, "endpoints" | "namespacedPolicyRules"> | undefined;
  /** @default now */
  readonly now?: Date;
}

/** A Kubernetes object that creates pods, such as a Deployment, or a single Pod. */
export interface Workload extends NamedObject {
  /** Labels of the pods. */
  readonly labels: LabelMap;
  /** Spec of the pods, as written in the object. */
  readonly podSpec: unknown;
  /**
   * Number of pods. 1 if the object does not specify the number. Undefined for a DaemonSet, which has one pod for each
   * node.
   */
  readonly replicas: number | undefined;
}

/** Index of a snapshot, with the Services and workloads that webhooks depend on. */
export interface Inventory extends ClusterObjects {
  /**
   * Returns whether all Services of a namespace are known. In files, they are known if the namespace has a Service or a
   * workload.
   */
  knowsAllServices(namespace: string): boolean;
  /** Kinds that could not be read. */
  readonly unread: ReadonlySet<string>;
  listWorkloads(namespaces: readonly string[]): Workload[];
  /** Returns the workloads of a namespace whose pods match a selector. */
  selectWorkloads(namespace: string, selector: Selector): Workload[];
  listEndpointSlices(service: NamedObject): NamedObject[];
}

export function createInventory({ objects, complete, unread = new Set() }: Snapshot): Inventory {
  const index = indexClusterObjects({ objects, complete });
  const workloads = WORKLOAD_KINDS.flatMap((kind) => index.list(kind).map(toWorkload));
  const namespaces = new Set([...index.list("Service"), ...workloads].map(({ namespace }) => namespace));
  const findSlices = createIndex(index.list("EndpointSlice"), ({ namespace, object }) => {
    const service = getPath(object, "metadata", "labels", "kubernetes.io/service-name");
    return typeof service === "string" ? [`${namespace}/${service}`] : [];
  });
  return {
    ...index,
    knowsAllServices: (namespace) => !unread.has("Service") && (complete || namespaces.has(namespace)),
    unread,
    listWorkloads: createIndex(workloads, ({ namespace }) => [namespace]),
    selectWorkloads: indexWorkloadLabels(workloads),
    listEndpointSlices: ({ namespace, name }) => findSlices([`${namespace}/${name}`]),
  };
}

function indexWorkloadLabels(workloads: readonly Workload[]): Inventory["selectWorkloads"] {
  const entries = workloads.flatMap((workload) => {
    const labels = Object.entries(workload.labels).map(([key, value]) => `${key}=${value}`);
    return ["", ...labels].map((label) => ({ key: `${workload.namespace} ${label}`, workload }));
  });
  const byLabel = Map.groupBy(entries, ({ key }) => key);
  return (namespace, selector) => {
    const required = selector.filter(({ operator, values }) => operator === "In" && values.length === 1);
    // Only test the workloads that have the rarest of the required labels.
    return ["", ...required.map(({ key, values }) => `${key}=${values[0]}`)]
      .map((label) => byLabel.get(`${namespace} ${label}`) ?? [])
      .reduce((fewest, other) => (other.length < fewest.length ? other : fewest))
      .map(({ workload }) => workload)
      .filter(({ labels }) => matchesLabels(selector, labels));
  };
}

/** Returns the ready addresses of an EndpointSlice. Kubernetes treats an endpoint without `ready` as ready. */
export function getReadyAddresses({ object }: NamedObject): string[] {
  return asArray(object["endpoints"])
    .filter((endpoint) => getPath(endpoint, "conditions", "ready") !== false)
    .flatMap((endpoint) => asStrings(getPath(endpoint, "addresses")));
}

function toWorkload(item: NamedObject): Workload {
  const pod = item.kind === "Pod" ? item.object : getPath(item.object, "spec", "template");
  const replicas = asNumber(getPath(item.object, "spec", "replicas")) ?? 1;
  return {
    ...item,
    labels: asStringMap(getPath(pod, "metadata", "labels")),
    podSpec: getPath(pod, "spec"),
    replicas: item.kind === "DaemonSet" ? undefined : replicas,
  };
}

/** The namespace and the Service of a webhook, and the workloads whose pods the Service selects. */
export interface Backend {
  readonly namespace: string;
  readonly service: NamedObject | undefined;
  readonly workloads: readonly Workload[];
}

/** Returns undefined for a webhook that is called at a URL. */
export function findBackend({ client }: Webhook, objects: Inventory): Backend | undefined {
  if (client.service === undefined) return undefined;
  const { namespace, name } = client.service;
  const service = objects.get("Service", namespace, name);
  const selector = getPath(service?.object, "spec", "selector");
  const requirements = toSelector({ matchLabels: selector });
  // A Service without a selector selects no pods.
  return {
    namespace,
    service,
    workloads: requirements.length === 0 ? [] : objects.selectWorkloads(namespace, requirements),
  };
}
