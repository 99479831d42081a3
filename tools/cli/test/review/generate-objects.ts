import type { KubernetesObject } from "@gatewright/core";

const securityContexts = [
  undefined,
  { runAsNonRoot: true },
  { runAsNonRoot: false },
  { runAsUser: 0 },
  { runAsUser: 1000 },
  { runAsNonRoot: true, runAsUser: 0 },
  { runAsNonRoot: true, runAsUser: 1000 },
  { runAsNonRoot: false, runAsUser: 0 },
];

const images = ["app", "app:1.2", "registry.example.com:5000/app", "app:latest"];

const extras: readonly object[] = [
  {},
  { resources: { limits: { cpu: 0.5, memory: "1024Mi" } } },
  { ports: [{ containerPort: 8080 }], readinessProbe: { httpGet: { port: 8080 } } },
  { env: [{ name: "POD", valueFrom: { fieldRef: { fieldPath: "metadata.name" } } }] },
];

const pick = <T>(list: readonly T[], index: number): T => list[index % list.length] as T;

/** Returns a sample Pod specification. Different numbers give different combinations of fields. */
function createPodSpec(number: number): object {
  const ofPod = pick(securityContexts, number);
  const ofContainer = pick(securityContexts, Math.floor(number / securityContexts.length));
  const container = {
    name: "app",
    image: pick(images, number),
    ...(ofContainer && { securityContext: ofContainer }),
  };
  return {
    ...(ofPod && { securityContext: ofPod }),
    containers: [{ ...container, ...pick(extras, Math.floor(number / 3)) }],
    ...(number % 5 === 0 && { initContainers: [{ ...container, name: "init" }] }),
    ...(number % 7 === 0 && { volumes: [{ name: "data", emptyDir: {} }] }),
    ...(number % 11 === 0 && { hostNetwork: true, nodeSelector: {} }),
    ...(number % 4 === 0 && { resources: { limits: { cpu: 1, memory: "2Gi" } } }),
  };
}

const labels = { app: "app" };

/** Functions that create the `spec` of a workload from a Pod template, by the kind of the workload. */
const workloads: Readonly<Record<string, (template: object, number: number) => object>> = {
  "v1 ReplicationController": (template) => ({ template }),
  "apps/v1 ReplicaSet": (template) => ({ selector: { matchLabels: labels }, template }),
  "apps/v1 Deployment": (template, number) => ({
    selector: { matchLabels: labels },
    template,
    ...(number % 2 === 0 && { replicas: 2 }),
  }),
  "apps/v1 StatefulSet": (template) => ({
    selector: { matchLabels: labels },
    template,
    serviceName: "app",
  }),
  "apps/v1 DaemonSet": (template) => ({ selector: { matchLabels: labels }, template }),
  "batch/v1 Job": (template, number) => ({
    template,
    ...(number % 2 === 0 && { backoffLimit: 2 }),
  }),
  "batch/v1 CronJob": (template) => ({ schedule: "@daily", jobTemplate: { spec: { template } } }),
};

/** Returns sample Pods with all combinations of security contexts, and several workloads of each kind. */
export function generateObjects(countPerKind: number): KubernetesObject[] {
  const pods = Array.from({ length: securityContexts.length ** 2 }, (_, number) => ({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: `pod-${number}`, labels },
    spec: createPodSpec(number),
  }));
  const others = Object.entries(workloads).flatMap(([type, createSpec], offset) =>
    Array.from({ length: countPerKind }, (_, index) => {
      const number = index * 5 + offset;
      const [apiVersion = "", kind = ""] = type.split(" ");
      const restartPolicy = type.startsWith("batch/") ? { restartPolicy: "Never" } : {};
      const spec = { ...createPodSpec(number), ...restartPolicy };
      return {
        apiVersion,
        kind,
        metadata: { name: `${kind.toLowerCase()}-${number}` },
        spec: createSpec({ metadata: { labels }, spec }, number),
      };
    }),
  );
  return [...pods, ...others];
}

const managed = (apiVersion: string, kind: string, content: object, name: string) => ({
  apiVersion,
  kind,
  metadata: { name },
  ...content,
});
const rbac = "rbac.authorization.k8s.io/v1";
const grant = (role: string, name: string) => ({
  roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole", name: role },
  subjects: [{ kind: "User", name }],
});

/** Sample objects for the plugin `namespace-tenancy`, which lets users create only some of them. */
export const tenantObjects: readonly KubernetesObject[] = [
  managed("v1", "ResourceQuota", { spec: { hard: { pods: "1000" } } }, "gatewright-quota"),
  managed("v1", "ResourceQuota", { spec: { hard: { pods: "1" } } }, "own"),
  managed("v1", "LimitRange", { spec: { limits: [] } }, "gatewright-quota"),
  managed(rbac, "RoleBinding", grant("admin", "alice"), "gatewright-owners"),
  managed(rbac, "RoleBinding", grant("cluster-admin", "bob"), "too-much"),
  managed(rbac, "RoleBinding", grant("view", "bob"), "readers"),
  managed("coordination.k8s.io/v1", "Lease", { spec: {} }, "gatewright-leader"),
  managed("coordination.k8s.io/v1", "Lease", { spec: {} }, "own"),
  managed("v1", "Namespace", {}, "team-c"),
  managed("v1", "Namespace", {}, "kube-mine"),
  managed(
    "v1",
    "Namespace",
    { metadata: { name: "open", labels: { "pod-security.kubernetes.io/enforce": "privileged" } } },
    "open",
  ),
  managed(
    "v1",
    "Namespace",
    { metadata: { name: "odd", annotations: { "tenancy.gatewright.dev/members": "bob" } } },
    "odd",
  ),
];
