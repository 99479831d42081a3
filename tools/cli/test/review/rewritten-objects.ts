/** Manifests that the API server changes before it calls validating webhooks. */
import type { KubernetesObject } from "@gatewright/core";

const create = (apiVersion: string, kind: string, fields: object, metadata: object = {}): KubernetesObject => ({
  apiVersion,
  kind,
  metadata: { name: "a", ...metadata },
  ...fields,
});

const container = { name: "a", image: "a:1" };
const containers = [container];
const labels = { app: "a" };
const template = { metadata: { labels }, spec: { containers } };
const pod = (spec: object, metadata?: object) => create("v1", "Pod", { spec: { containers, ...spec } }, metadata);
const job = (spec: object) =>
  create(
    "batch/v1",
    "Job",
    { spec: { template: { ...template, spec: { containers, restartPolicy: "Never" } }, ...spec } },
    { labels: { team: "a" } },
  );
const storage = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1024Mi" } } };
const claim = (spec: object) =>
  create("v1", "PersistentVolumeClaim", { spec: { ...storage, ...spec }, status: { phase: "Bound" } });
const appArmor = (name: string) => `container.apparmor.security.beta.kubernetes.io/${name}`;
const term = { topologyKey: "zone", labelSelector: {}, matchLabelKeys: ["app", "missing"] };
const limits = { cpu: 1, memory: "1Gi" };
const amounts = [
  "0",
  "0.0001",
  ".5",
  "0.9765625",
  "1",
  "1.",
  "+1",
  "01",
  "+8",
  "1.1",
  "1.5",
  "1.234",
  "1.500",
  "1.000",
  "1000",
  "1024",
  "1.0000000001",
  "123456789",
];
const suffixes = ["", "n", "u", "m", "k", "G", "Ki", "Gi", "Ti", "Ei", "e0", "e2", "E3", "e-4"];
const quantities = [
  0.0001,
  1e-7,
  1.234,
  129e6,
  ...amounts.flatMap((amount) => suffixes.map((suffix) => amount + suffix)),
];
/** Server-managed metadata, as in a manifest that was exported from a cluster. */
const exported = {
  uid: "1",
  creationTimestamp: "2001-01-01T00:00:00Z",
  deletionTimestamp: "2001-01-01T00:00:00Z",
  deletionGracePeriodSeconds: 5,
  selfLink: "/a",
  generation: 7,
};

const text = { type: "string" };
const open = { type: "object", "x-kubernetes-preserve-unknown-fields": true };
const properties = {
  spec: {
    type: "object",
    properties: {
      size: { ...text, default: "small" },
      color: text,
      note: { ...text, nullable: true },
      parts: { type: "array", items: { type: "object", properties: { name: text } } },
      tags: { type: "object", additionalProperties: text },
      values: { ...open, properties: { closed: { type: "object" } } },
      resource: { ...open, "x-kubernetes-embedded-resource": true },
    },
  },
  status: { type: "object", properties: { phase: text } },
};
const version = { served: true, schema: { openAPIV3Schema: { type: "object", properties } } };
const defineKind = (kind: string, plural: string, versions: object[]) =>
  create(
    "apiextensions.k8s.io/v1",
    "CustomResourceDefinition",
    { spec: { group: "example.com", scope: "Namespaced", names: { kind, plural }, versions } },
    { name: `${plural}.example.com` },
  );

export const definition = defineKind("Widget", "widgets", [
  { ...version, name: "v1", storage: true, subresources: { status: {} } },
  { ...version, name: "v2", storage: false },
]);

export const rewrittenObjects: Readonly<Record<string, KubernetesObject>> = {
  "an exported Deployment": create(
    "apps/v1",
    "Deployment",
    { spec: { selector: { matchLabels: labels }, template }, status: { replicas: 3 } },
    exported,
  ),
  "an exported Pod": { ...pod({}, exported), status: { phase: "Running" } },
  "a Pod that sets its priority": pod({ priority: 0 }),
  "a Pod that sets its priority and its class": pod({
    priority: 2_000_001_000,
    priorityClassName: "system-node-critical",
  }),
  "Pod-level requests that are sums of fractions": pod({
    resources: { limits: { cpu: 2, memory: "4Gi" } },
    containers: [0.1, 0.2, 0.0001].map((cpu, index) => ({
      ...container,
      name: `c${index}`,
      resources: { requests: { cpu, memory: "1.1Gi" } },
    })),
  }),
  "quantities in a resource list": pod({
    containers: quantities.map((memory, index) => ({
      ...container,
      name: `c${index}`,
      resources: { limits: { memory } },
    })),
  }),
  "quantities outside a resource list": pod({
    volumes: quantities.map((sizeLimit, index) => ({ name: `v${index}`, emptyDir: { sizeLimit } })),
  }),
  "the overhead of a RuntimeClass": create("node.k8s.io/v1", "RuntimeClass", {
    handler: "a",
    overhead: { podFixed: { cpu: 0.0001 } },
  }),
  "an exported custom resource": create("example.com/v1", "Widget", { status: { phase: "Ready" } }, exported),
  "a custom resource without a status subresource": create("example.com/v2", "Widget", {
    status: { phase: "Ready" },
  }),
  "unknown fields in a Pod": pod({ privileged: true, containers: [{ ...container, runAsUser: 0 }] }, { team: "a" }),
  "unknown fields in a kind without defaults": create("node.k8s.io/v1", "RuntimeClass", { handler: "a", spec: {} }),
  "unknown fields and nulls in a custom resource": create(
    "example.com/v1",
    "Widget",
    {
      extra: 1,
      spec: {
        extra: 1,
        size: null,
        color: null,
        note: null,
        parts: [{ name: "a", extra: 1 }],
        tags: { a: "" },
        values: { extra: { a: null }, closed: { extra: 1 } },
        resource: { apiVersion: "v1", kind: "A", metadata: { name: "a", extra: 1 }, extra: 1 },
      },
    },
    { extra: 1, labels: {} },
  ),
  "empty values in maps": create("v1", "ReplicationController", {
    spec: { selector: { canary: "" }, template: { ...template, metadata: { labels: { canary: "" } } } },
  }),
  "false in pointers and in values": pod({
    hostPID: false,
    volumes: [
      { name: "a", csi: { driver: "a", readOnly: false, volumeAttributes: { a: "" } } },
      { name: "b", persistentVolumeClaim: { claimName: "b", readOnly: false } },
    ],
  }),
  "a Job": job({}),
  "a Job with its own selector": job({ manualSelector: true, selector: { matchLabels: labels } }),
  "AppArmor annotations": pod(
    {
      securityContext: { appArmorProfile: { type: "RuntimeDefault" } },
      initContainers: [{ ...container, name: "b", securityContext: { runAsUser: 1 } }],
      containers: [container, { ...container, name: "c" }],
    },
    {
      annotations: {
        [appArmor("a")]: "unconfined",
        [appArmor("b")]: "localhost/b",
        [appArmor("c")]: "runtime/default",
      },
    },
  ),
  matchLabelKeys: pod(
    {
      affinity: {
        podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] },
        podAntiAffinity: {
          preferredDuringSchedulingIgnoredDuringExecution: [
            { weight: 1, podAffinityTerm: { ...term, mismatchLabelKeys: ["team"] } },
          ],
        },
      },
      topologySpreadConstraints: [{ ...term, maxSkew: 1, whenUnsatisfiable: "DoNotSchedule" }],
    },
    { labels: { ...labels, team: "b" } },
  ),
  "a Pod with limits and a scheduling gate": pod({
    containers: [{ ...container, resources: { limits } }],
    schedulingGates: [{ name: "a" }],
  }),
  "a Pod with limits in one of two containers": pod({
    initContainers: [{ ...container, name: "b", resources: { limits } }],
  }),
  "a Pod with its own limits": pod({ resources: { limits } }),
  "a claim with dataSource": claim({ dataSource: { kind: "PersistentVolumeClaim", name: "b" } }),
  "a claim with dataSourceRef": claim({ dataSourceRef: { apiGroup: "example.com", kind: "Widget", name: "b" } }),
  "a claim with an unsupported dataSource": claim({
    dataSource: { apiGroup: "example.com", kind: "Widget", name: "b" },
  }),
  "a PersistentVolume": create("v1", "PersistentVolume", {
    spec: { accessModes: ["ReadWriteOnce"], capacity: { storage: 1000 }, hostPath: { path: "/a" } },
  }),
  "a DaemonSet": create("apps/v1", "DaemonSet", { spec: { selector: { matchLabels: labels }, template } }),
  "a Namespace": create("v1", "Namespace", { status: { phase: "Terminating" } }),
  "a ServiceAccount": create("v1", "ServiceAccount", { secrets: [{ name: "a", namespace: "b" }] }),
  "a CustomResourceDefinition": defineKind("Gadget", "gadgets", [{ ...version, name: "v1beta1", storage: true }]),
};
