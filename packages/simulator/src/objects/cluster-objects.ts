import { builtinResources, type ServedResource } from "@gatewright/core";
import { matchesLabels } from "@gatewright/core/k8s";
import { type Labels, toSelector } from "./label-selector.ts";
import type { SourceObject, Snapshot } from "./snapshot.ts";
import type { Webhook } from "../match/admission-hooks.ts";
import { getPath, asObject, getLabels, asArray, asNumber, asString, asStrings } from "./fields.ts";

/** Label that the API server sets on every namespace, with the namespace's name as its value (KEP-2161). */
export const NAME_LABEL = "kubernetes.io/metadata.name";

/** An object of the cluster, identified by its name. */
export interface NamedObject {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly placed: SourceObject;
  readonly object: Readonly<Record<string, unknown>>;
}

/** A Kubernetes object that creates pods, such as a Deployment, or a single Pod. */
export interface Workload extends NamedObject {
  /** Labels of the pods. */
  readonly labels: Labels;
  /** Spec of the pods, as written in the object. */
  readonly podSpec: unknown;
  /**
   * Number of pods. 1 if the object does not specify the number. Undefined for a DaemonSet, which has one pod for each
   * node.
   */
  readonly replicas: number | undefined;
}

const workloadKinds = ["Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Pod"];

/**
 * Index of the Kubernetes objects that webhooks depend on, such as Services, workloads and namespaces. It also has all
 * known API resources, such as `pods`.
 */
export interface ClusterObjects {
  readonly complete: boolean;
  get(kind: string, namespace: string, name: string): NamedObject | undefined;
  all(kind: string): readonly NamedObject[];
  /**
   * Returns whether all Services of a namespace are known. In files, they are known if the namespace has a Service or a
   * workload.
   */
  knows(namespace: string): boolean;
  /** Kinds that could not be read. */
  readonly unread: ReadonlySet<string>;
  workloads: readonly Workload[];
  /** Returns the labels of a namespace. A namespace that is not known has only the label with its name. */
  namespaceLabels(name: string): Labels;
  /** All known resources: built-in resources and custom resources. */
  readonly resources: readonly ServedResource[];
  /** Returns a resource. Undefined if the resource does not exist, or is an unknown custom resource. */
  resource(group: string, resource: string): ServedResource | undefined;
}

export function indexClusterObjects({ objects, complete, unread = new Set() }: Snapshot): ClusterObjects {
  const named = objects.flatMap((placed): NamedObject[] => {
    const object = asObject(placed.object);
    const [kind, name] = [asString(object["kind"]), asString(getPath(object, "metadata", "name"))];
    if (kind === undefined || name === undefined) return [];
    const namespace = asString(getPath(object, "metadata", "namespace")) ?? "";
    return [{ kind, namespace, name, placed, object }];
  });
  const byKind = Map.groupBy(named, ({ kind }) => kind);
  const byName = new Map(named.map((item) => [`${item.kind} ${item.namespace}/${item.name}`, item]));
  const namespaces = new Set(
    named.filter(({ kind }) => kind === "Service" || workloadKinds.includes(kind)).map((item) => item.namespace),
  );
  const all = (kind: string) => byKind.get(kind) ?? [];
  const workloads = workloadKinds.flatMap((kind) => all(kind).map(getWorkload));
  const custom = customResources(all("CustomResourceDefinition"));
  const resources = [...custom, ...builtinResources];
  const served = new Map(resources.map((resource) => [`${resource.group}/${resource.resource}`, resource]));
  return {
    complete,
    get: (kind, namespace, name) => byName.get(`${kind} ${namespace}/${name}`),
    all,
    knows: (namespace) => !unread.has("Service") && (complete || namespaces.has(namespace)),
    unread,
    workloads,
    resources,
    namespaceLabels(name) {
      const namespace = byName.get(`Namespace /${name}`)?.object;
      return { ...getLabels(getPath(namespace, "metadata", "labels")), [NAME_LABEL]: name };
    },
    resource: (group, resource) => served.get(`${group}/${resource}`),
  };
}

export function findEndpointSlices(
  { all }: ClusterObjects,
  { namespace, name }: Pick<NamedObject, "namespace" | "name">,
): NamedObject[] {
  return all("EndpointSlice").filter(
    (slice) =>
      slice.namespace === namespace &&
      getPath(slice.object, "metadata", "labels", "kubernetes.io/service-name") === name,
  );
}

export function getReadyAddresses({ object }: NamedObject): string[] {
  return asArray(object["endpoints"])
    .filter((endpoint) => getPath(endpoint, "conditions", "ready") !== false)
    .flatMap((endpoint) => asStrings(getPath(endpoint, "addresses")));
}

function getWorkload(item: NamedObject): Workload {
  const pod = item.kind === "Pod" ? item.object : getPath(item.object, "spec", "template");
  const replicas = asNumber(getPath(item.object, "spec", "replicas")) ?? 1;
  return {
    ...item,
    labels: getLabels(getPath(pod, "metadata", "labels")),
    podSpec: getPath(pod, "spec"),
    replicas: item.kind === "DaemonSet" ? undefined : replicas,
  };
}

function customResources(definitions: readonly NamedObject[]): ServedResource[] {
  return definitions.map(({ object }) => {
    const spec = asObject(object["spec"]);
    const versions = asArray(spec["versions"]).filter((version) => getPath(version, "served") === true);
    const subresources = versions.flatMap((version) => Object.keys(asObject(getPath(version, "subresources"))));
    return {
      group: asString(spec["group"]) ?? "",
      resource: asString(getPath(spec, "names", "plural")) ?? "",
      versions: versions.flatMap((version) => asString(getPath(version, "name")) ?? []),
      namespaced: spec["scope"] === "Namespaced",
      subresources: [...new Set(subresources)],
    };
  });
}

/** The namespace and the Service of a webhook, and the workloads whose pods the Service selects. */
export interface Serving {
  readonly namespace: string;
  readonly service: NamedObject | undefined;
  readonly workloads: readonly Workload[];
}

export function findBackend({ client }: Webhook, objects: ClusterObjects): Serving | undefined {
  if (client.service === undefined) return undefined;
  const { namespace, name } = client.service;
  const service = objects.get("Service", namespace, name);
  const selector = getPath(service?.object, "spec", "selector");
  const requirements = toSelector({ matchLabels: selector });
  const workloads = objects.workloads.filter(
    (workload) => workload.namespace === namespace && matchesLabels(requirements, workload.labels),
  );
  // A Service without a selector selects no pods.
  return { namespace, service, workloads: requirements.length === 0 ? [] : workloads };
}
