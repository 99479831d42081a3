/** The objects of a cluster and random requests for them, for the comparison with a real API server. */
import type { KubernetesObject, Operation } from "@gatewright/core";
import * as fc from "fast-check";

/** The label sets of objects. The selectors in `generated-webhooks.ts` tell them apart. */
const LABELS = [undefined, { team: "a" }, { team: "b" }, { team: "a", tier: "web" }];
/** One namespace for each label set, in the same order. */
const NAMESPACES = ["plain", "red", "blue", "green"];
const CLUSTER_SCOPED_KINDS = ["Namespace", "Gadget", "ValidatingWebhookConfiguration"];
/** The operations of the subresources that aren't written with an UPDATE. */
const SUBRESOURCE_OPERATIONS: Readonly<Record<string, Operation>> = { eviction: "CREATE", exec: "CONNECT" };

export const namespaces = NAMESPACES.map((name, index) => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name, labels: LABELS[index] ?? {} },
}));

export const definitions = (["Widget", "Gadget"] as const).map((kind) => ({
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: `${kind.toLowerCase()}s.example.com` },
  spec: {
    group: "example.com",
    scope: kind === "Widget" ? "Namespaced" : "Cluster",
    names: { kind, plural: `${kind.toLowerCase()}s` },
    versions: ["v1", "v2"].map((name) => ({
      name,
      served: true,
      storage: name === "v1",
      schema: { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } },
      subresources: {
        status: {},
        scale: { specReplicasPath: ".spec.replicas", statusReplicasPath: ".status.replicas" },
      },
    })),
  },
}));

const podSpec = { containers: [{ name: "web", image: "nginx:1" }] };
const appLabels = { app: "web" };
const autoscalerSpec = { scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name: "web" }, maxReplicas: 3 };
const eventFields = {
  eventTime: "2026-01-01T00:00:00.000000Z",
  reportingInstance: "a",
  action: "A",
  reason: "A",
  type: "Normal",
};

/** A resource in one version, and the fields of its valid objects. */
export interface ResourceType {
  readonly apiVersion: string;
  readonly resource: string;
  readonly kind: string;
  readonly isNamespaced: boolean;
  readonly subresources: readonly string[];
  getFields(namespace: string | undefined): object;
}

function defineType(
  key: string,
  kind: string,
  fields: object | ResourceType["getFields"],
  ...subresources: string[]
): ResourceType {
  const slash = key.lastIndexOf("/");
  return {
    apiVersion: key.slice(0, slash),
    resource: key.slice(slash + 1),
    kind,
    isNamespaced: !CLUSTER_SCOPED_KINDS.includes(kind),
    subresources,
    getFields: typeof fields === "function" ? (fields as ResourceType["getFields"]) : () => fields,
  };
}

export const types = [
  defineType("v1/configmaps", "ConfigMap", { data: { key: "value" } }),
  defineType("v1/pods", "Pod", { spec: podSpec }, "status", "eviction", "exec", "ephemeralcontainers", "resize"),
  // Listed again without subresources, which makes requests for the Pod itself more likely.
  defineType("v1/pods", "Pod", { spec: podSpec }),
  defineType("v1/namespaces", "Namespace", {}, "status"),
  defineType(
    "apps/v1/deployments",
    "Deployment",
    { spec: { selector: { matchLabels: appLabels }, template: { metadata: { labels: appLabels }, spec: podSpec } } },
    "scale",
    "status",
  ),
  defineType("autoscaling/v1/horizontalpodautoscalers", "HorizontalPodAutoscaler", { spec: autoscalerSpec }),
  defineType("autoscaling/v2/horizontalpodautoscalers", "HorizontalPodAutoscaler", { spec: autoscalerSpec }),
  defineType("v1/events", "Event", (namespace) => ({
    ...eventFields,
    reportingComponent: "a",
    involvedObject: { namespace },
  })),
  defineType("events.k8s.io/v1/events", "Event", (namespace) => ({
    ...eventFields,
    reportingController: "a",
    regarding: { namespace },
  })),
  defineType("example.com/v1/widgets", "Widget", { spec: { replicas: 1 } }, "status", "scale"),
  defineType("example.com/v2/widgets", "Widget", { spec: { replicas: 1 } }, "status", "scale"),
  defineType("example.com/v2/gadgets", "Gadget", { spec: { replicas: 2 } }),
  defineType("admissionregistration.k8s.io/v1/validatingwebhookconfigurations", "ValidatingWebhookConfiguration", {}),
];

/** Returns the URL path of a collection. */
export function getCollectionPath({ apiVersion, resource }: ResourceType, namespace: string | undefined): string {
  return [apiVersion === "v1" ? "/api" : "/apis", apiVersion, namespace && `namespaces/${namespace}`, resource]
    .filter(Boolean)
    .join("/");
}

export function createObject(
  type: ResourceType,
  metadata: NonNullable<KubernetesObject["metadata"]>,
): KubernetesObject {
  return { apiVersion: type.apiVersion, kind: type.kind, metadata, ...type.getFields(metadata.namespace) };
}

/** Returns the metadata of the objects that exist in the cluster: two per namespace, with different labels. */
export function listStored({ kind, isNamespaced }: ResourceType): { name: string; namespace?: string }[] {
  if (kind === "Namespace") return namespaces.map(({ metadata }) => metadata);
  return NAMESPACES.flatMap((namespace, index) =>
    [index, (index + 1) % LABELS.length].map((labelIndex) => ({
      name: `stored-${namespace}-${labelIndex}`,
      ...(isNamespaced && { namespace }),
      ...(LABELS[labelIndex] && { labels: LABELS[labelIndex] }),
    })),
  );
}

export const generatedRequest = fc.constantFrom(...types).chain((type) =>
  fc.record({
    type: fc.constant(type),
    action: fc.constantFrom<{ operation: Operation; subResource?: string }[]>(
      // CREATE is listed twice, so that it's twice as likely.
      ...(["CREATE", "CREATE", "UPDATE", "DELETE"] as const).map((operation) => ({ operation })),
      ...type.subresources.map((subResource) => ({
        operation: SUBRESOURCE_OPERATIONS[subResource] ?? "UPDATE",
        subResource,
      })),
    ),
    stored: fc.constantFrom(...listStored(type)),
    labels: fc.constantFrom(...LABELS),
    naming: fc.constantFrom({ name: "new" }, { name: "other" }, { generateName: "generated-" }),
  }),
);

export type GeneratedRequest = typeof generatedRequest extends fc.Arbitrary<infer Value> ? Value : never;
