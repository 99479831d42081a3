import { type Any, manifest } from "./naive-rules.ts";

type ChangeTemplate = (template: Any) => unknown;

export const job = (spec: object = {}, status: object = {}) =>
  manifest("batch/v1", "Job", {
    spec: {
      template: {
        spec: {
          restartPolicy: "Never",
          initContainers: [{ name: "init", image: "init:1" }],
          containers: [{ name: "app", image: "app:1", resources: { limits: { cpu: "8" } } }],
        },
      },
      ...spec,
    },
    status,
  });

const startTime = "2026-01-01T00:00:00Z";
const conditions = [{ type: "Suspended", status: "True" }];

/** The states of a Job, and whether Kubernetes 1.36 accepts `SUSPENDED_JOB_CHANGES` in them. */
export const JOB_STATES = [
  { name: "was created suspended", suspend: true, status: {}, isMutable: true },
  { name: "was suspended after its start", suspend: true, status: { startTime, conditions }, isMutable: true },
  { name: "isn't suspended", suspend: false, status: {}, isMutable: false },
  { name: "its controller hasn't suspended yet", suspend: true, status: { startTime }, isMutable: false },
  { name: "still has active Pods", suspend: true, status: { startTime, conditions, active: 1 }, isMutable: false },
];

const nodeAffinity = {
  requiredDuringSchedulingIgnoredDuringExecution: {
    nodeSelectorTerms: [{ matchExpressions: [{ key: "pool", operator: "Exists" }] }],
  },
};
const podAffinity = { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: "zone" }] };

function addOnce(list: Any[], key: string, item: Any): void {
  if (!list.some((other) => other[key] === item[key])) list.push(item);
}

/** Idempotent changes to the template of `job()` that need a suspended Job. */
export const SUSPENDED_JOB_CHANGES: Readonly<Record<string, ChangeTemplate>> = {
  "a container's CPU limit": ({ spec }) => (spec.containers[0].resources.limits.cpu = "2"),
  "a container's GPUs": ({ spec }) => (spec.containers[0].resources.limits["example.com/gpu"] = "1"),
  "an init container's resources": ({ spec }) => (spec.initContainers[0].resources = { requests: { cpu: "1" } }),
  labels: ({ metadata }) => ((metadata.labels ??= {}).queue = "a"),
  annotations: ({ metadata }) => ((metadata.annotations ??= {}).queue = "a"),
  nodeSelector: ({ spec }) => ((spec.nodeSelector ??= {}).pool = "a"),
  nodeAffinity: ({ spec }) => (spec.affinity = structuredClone({ nodeAffinity })),
  tolerations: ({ spec }) => addOnce((spec.tolerations ??= []), "key", { key: "pool", operator: "Exists" }),
  schedulingGates: ({ spec }) => addOnce((spec.schedulingGates ??= []), "name", { name: "example.com/queue" }),
};

/** Idempotent changes to the template of `job()` that no update can make. */
export const FIXED_JOB_CHANGES: Readonly<Record<string, ChangeTemplate>> = {
  "an image": ({ spec }) => (spec.containers[0].image = "app:2"),
  "the number of containers": ({ spec }) => addOnce(spec.containers, "name", { name: "proxy", image: "proxy:1" }),
  "podAffinity with nodeAffinity": ({ spec }) => (spec.affinity = structuredClone({ nodeAffinity, podAffinity })),
  "Pod-level resources": ({ spec }) => (spec.resources = { limits: { cpu: "16" } }),
};
