/** Manifests that the API server changes before it calls validating webhooks. */
import type { KubernetesObject } from "@gatewright/core";

const createObject = (apiVersion: string, kind: string, fields: object, metadata: object = {}): KubernetesObject => ({
  apiVersion,
  kind,
  metadata: { name: "a", ...metadata },
  ...fields,
});

const container = { name: "a", image: "a:1" };
const containers = [container];
const labels = { app: "a" };
const template = { metadata: { labels }, spec: { containers } };
const createPod = (spec: object, metadata?: object) =>
  createObject("v1", "Pod", { spec: { containers, ...spec } }, metadata);
const createJob = (spec: object) =>
  createObject(
    "batch/v1",
    "Job",
    { spec: { template: { ...template, spec: { containers, restartPolicy: "Never" } }, ...spec } },
    { labels: { team: "a" } },
  );
const storage = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1024Mi" } } };
const createClaim = (spec: object) =>
  createObject("v1", "PersistentVolumeClaim", { spec: { ...storage, ...spec }, status: { phase: "Bound" } });
const getAppArmorKey = (name: string) => `container.apparmor.security.beta.kubernetes.io/${name}`;
const affinityTerm = { topologyKey: "zone", labelSelector: {}, matchLabelKeys: ["app", "missing"] };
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
/** Numbers, and every amount with every suffix. The API server rewrites them in canonical form. */
const quantities = [
  0.0001,
  1e-7,
  1.234,
  129e6,
  ...amounts.flatMap((amount) => suffixes.map((suffix) => amount + suffix)),
];
/** Server-managed metadata, as in a manifest that was exported from a cluster. */
const exportedMetadata = {
  uid: "1",
  creationTimestamp: "2001-01-01T00:00:00Z",
  deletionTimestamp: "2001-01-01T00:00:00Z",
  deletionGracePeriodSeconds: 5,
  selfLink: "/a",
  generation: 7,
};

const stringSchema = { type: "string" };
const openSchema = { type: "object", "x-kubernetes-preserve-unknown-fields": true };
const widgetProperties = {
  spec: {
    type: "object",
    properties: {
      size: { ...stringSchema, default: "small" },
      color: stringSchema,
      note: { ...stringSchema, nullable: true },
      parts: { type: "array", items: { type: "object", properties: { name: stringSchema } } },
      tags: { type: "object", additionalProperties: stringSchema },
      values: { ...openSchema, properties: { closed: { type: "object" } } },
      resource: { ...openSchema, "x-kubernetes-embedded-resource": true },
    },
  },
  status: { type: "object", properties: { phase: stringSchema } },
};
const crdVersion = { served: true, schema: { openAPIV3Schema: { type: "object", properties: widgetProperties } } };
const defineKind = (kind: string, plural: string, versions: object[]) =>
  createObject(
    "apiextensions.k8s.io/v1",
    "CustomResourceDefinition",
    { spec: { group: "example.com", scope: "Namespaced", names: { kind, plural }, versions } },
    { name: `${plural}.example.com` },
  );

/** The CRD of the Widgets in `rewrittenObjects`. Only `v1` has a status subresource. */
export const definition = defineKind("Widget", "widgets", [
  { ...crdVersion, name: "v1", storage: true, subresources: { status: {} } },
  { ...crdVersion, name: "v2", storage: false },
]);

export const rewrittenObjects: Readonly<Record<string, KubernetesObject>> = {
  "an exported Deployment": createObject(
    "apps/v1",
    "Deployment",
    { spec: { selector: { matchLabels: labels }, template }, status: { replicas: 3 } },
    exportedMetadata,
  ),
  "an exported Pod": { ...createPod({}, exportedMetadata), status: { phase: "Running" } },
  "a Pod that sets its priority": createPod({ priority: 0 }),
  "a Pod that sets its priority and its class": createPod({
    // The value of system-node-critical. The API server rejects any other priority for this class.
    priority: 2_000_001_000,
    priorityClassName: "system-node-critical",
  }),
  "Pod-level requests that are sums of fractions": createPod({
    resources: { limits: { cpu: 2, memory: "4Gi" } },
    containers: [0.1, 0.2, 0.0001].map((cpu, index) => ({
      ...container,
      name: `c${index}`,
      resources: { requests: { cpu, memory: "1.1Gi" } },
    })),
  }),
  "Pod-level limits that default to the containers' or to the request": createPod({
    resources: { requests: { memory: "1Gi" } },
    containers: ["a", "b"].map((name) => ({
      ...container,
      name,
      resources: { limits: { cpu: "300m", memory: "64Mi", "hugepages-2Mi": "2Mi" } },
    })),
  }),
  "Pod-level requests beside a container without limits": createPod({
    resources: { requests: { memory: "1Gi" } },
    initContainers: [{ ...container, name: "init" }],
    containers: [{ ...container, resources: { limits: { cpu: "300m" } } }],
  }),
  "empty Pod-level resources": createPod({
    resources: {},
    containers: [{ ...container, resources: { requests: { cpu: "300m" } } }],
  }),
  "HTTP probes and hooks": createPod({
    containers: [
      { ...container, startupProbe: { httpGet: { port: 80 } }, lifecycle: { preStop: { httpGet: { port: 80 } } } },
    ],
  }),
  "quantities in a resource list": createPod({
    containers: quantities.map((memory, index) => ({
      ...container,
      name: `c${index}`,
      resources: { limits: { memory } },
    })),
  }),
  "quantities outside a resource list": createPod({
    volumes: quantities.map((sizeLimit, index) => ({ name: `v${index}`, emptyDir: { sizeLimit } })),
  }),
  "the overhead of a RuntimeClass": createObject("node.k8s.io/v1", "RuntimeClass", {
    handler: "a",
    overhead: { podFixed: { cpu: 0.0001 } },
  }),
  "an exported custom resource": createObject(
    "example.com/v1",
    "Widget",
    { status: { phase: "Ready" } },
    exportedMetadata,
  ),
  "a custom resource without a status subresource": createObject("example.com/v2", "Widget", {
    status: { phase: "Ready" },
  }),
  "unknown fields in a Pod": createPod(
    { privileged: true, containers: [{ ...container, runAsUser: 0 }] },
    { team: "a" },
  ),
  "unknown fields in a kind without defaults": createObject("node.k8s.io/v1", "RuntimeClass", {
    handler: "a",
    spec: {},
  }),
  "unknown fields and nulls in a custom resource": createObject(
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
  "empty values in maps": createObject("v1", "ReplicationController", {
    spec: { selector: { canary: "" }, template: { ...template, metadata: { labels: { canary: "" } } } },
  }),
  "false in pointers and in values": createPod({
    hostPID: false,
    volumes: [
      { name: "a", csi: { driver: "a", readOnly: false, volumeAttributes: { a: "" } } },
      { name: "b", persistentVolumeClaim: { claimName: "b", readOnly: false } },
    ],
  }),
  "a Job": createJob({}),
  "a Job with its own selector": createJob({ manualSelector: true, selector: { matchLabels: labels } }),
  "AppArmor annotations": createPod(
    {
      securityContext: { appArmorProfile: { type: "RuntimeDefault" } },
      initContainers: [{ ...container, name: "b", securityContext: { runAsUser: 1 } }],
      containers: [container, { ...container, name: "c" }],
    },
    {
      annotations: {
        [getAppArmorKey("a")]: "unconfined",
        [getAppArmorKey("b")]: "localhost/b",
        [getAppArmorKey("c")]: "runtime/default",
      },
    },
  ),
  matchLabelKeys: createPod(
    {
      affinity: {
        podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [affinityTerm] },
        podAntiAffinity: {
          preferredDuringSchedulingIgnoredDuringExecution: [
            { weight: 1, podAffinityTerm: { ...affinityTerm, mismatchLabelKeys: ["team"] } },
          ],
        },
      },
      topologySpreadConstraints: [{ ...affinityTerm, maxSkew: 1, whenUnsatisfiable: "DoNotSchedule" }],
    },
    { labels: { ...labels, team: "b" } },
  ),
  "a Pod with limits and a scheduling gate": createPod({
    containers: [{ ...container, resources: { limits } }],
    schedulingGates: [{ name: "a" }],
  }),
  "a Pod with limits in one of two containers": createPod({
    initContainers: [{ ...container, name: "b", resources: { limits } }],
  }),
  "a Pod with its own limits": createPod({ resources: { limits } }),
  "a claim with dataSource": createClaim({ dataSource: { kind: "PersistentVolumeClaim", name: "b" } }),
  "a claim with dataSourceRef": createClaim({ dataSourceRef: { apiGroup: "example.com", kind: "Widget", name: "b" } }),
  "a claim with an unsupported dataSource": createClaim({
    dataSource: { apiGroup: "example.com", kind: "Widget", name: "b" },
  }),
  "a PersistentVolume": createObject("v1", "PersistentVolume", {
    spec: { accessModes: ["ReadWriteOnce"], capacity: { storage: 1000 }, hostPath: { path: "/a" } },
  }),
  "a DaemonSet": createObject("apps/v1", "DaemonSet", { spec: { selector: { matchLabels: labels }, template } }),
  "a Namespace": createObject("v1", "Namespace", { status: { phase: "Terminating" } }),
  "a ServiceAccount": createObject("v1", "ServiceAccount", { secrets: [{ name: "a", namespace: "b" }] }),
  "a CustomResourceDefinition": defineKind("Gadget", "gadgets", [{ ...crdVersion, name: "v1beta1", storage: true }]),
};
