/** Ordinary requests that trigger the shipped plugins. */
import assert from "node:assert/strict";
import type { AdmissionRequest, KubernetesObject } from "@gatewright/core";
import { creates, deletes, evicts, updates } from "@gatewright/testing";
import { CUSTOM_RESOURCES, examples, GROUP, NAMESPACE } from "./shipped.ts";

/** Returns the objects and fields that the examples of the policies and recipes lack. */
function createObjects(registry: string, version: number): (KubernetesObject & Record<string, unknown>)[] {
  const container = {
    name: "web",
    image: `nginx:1.${version}`,
    env: [{ name: "MODE", value: "fast" }],
    ports: [{ containerPort: 80 }],
    resources: { requests: { cpu: "100m", memory: "64Mi" }, limits: { memory: "64Mi" } },
    securityContext: { capabilities: { add: ["CHOWN"], drop: ["ALL"] } },
  };
  const metadata = {
    name: "web",
    labels: { team: "shop", stage: "prod", "example.com/ship-logs": "true" },
    annotations: { "example.com/version": `${version}` },
  };
  const spec = {
    serviceAccountName: "web",
    containers: [container],
    initContainers: [{ ...container, name: "init", image: `${registry}/init:${version}` }],
    volumes: [{ name: "data", image: { reference: `registry.example.com/data:${version}` } }],
  };
  const owners = { "tenancy.gatewright.dev/owners": `["group:${GROUP}","user-${version}"]` };
  return [
    { apiVersion: "v1", kind: "Pod", metadata, spec },
    { apiVersion: "apps/v1", kind: "Deployment", metadata, spec: { replicas: version, template: { metadata, spec } } },
    { apiVersion: "v1", kind: "Namespace", metadata: { name: NAMESPACE, annotations: owners } },
    { apiVersion: "v1", kind: "ResourceQuota", metadata, spec: { hard: { pods: `${version}` } } },
    {
      apiVersion: "rbac.authorization.k8s.io/v1",
      kind: "RoleBinding",
      metadata,
      roleRef: { kind: "ClusterRole", name: "edit" },
      subjects: [{ kind: "User", name: `user-${version}` }],
    },
    {
      apiVersion: "backup.example.com/v2",
      kind: "BackupPlan",
      metadata,
      spec: { claimName: "data", schedule: { everyHours: 12, timeZone: `Etc/GMT+${version}` } },
    },
  ];
}

/** Returns a CREATE, an UPDATE and a DELETE of each object. They're dry runs, so that no case affects the next. */
export function createSamples(registry: string): AdmissionRequest[] {
  const options = { groups: [GROUP], dryRun: true };
  const oldObjects = createObjects(registry, 1);
  const ownObjects = createObjects(registry, 2);
  const exampleObjects = examples
    .flatMap(({ existing = [], allowed = [], denied = [], changed = [] }) => [
      ...denied.flatMap((denial) => denial.apply ?? denial.delete ?? []),
      ...changed.map(({ apply }) => apply),
      ...allowed,
      ...existing,
    ])
    .map(
      (object) =>
        ({ ...object, metadata: { ...object.metadata, namespace: undefined } }) as unknown as KubernetesObject,
    );
  const samples = [...ownObjects, ...exampleObjects].flatMap((object, index) => {
    const { kind } = object;
    const [resource] = Object.entries(CUSTOM_RESOURCES).find(([, custom]) => custom.kind === kind) ?? [];
    const target = { ...options, namespace: NAMESPACE, ...(resource && { resource }) };
    // Update from another object of the kind, because most plugins skip what hasn't changed.
    const other = oldObjects[index] ?? exampleObjects.find((old) => old.kind === kind && old !== object) ?? object;
    const oldObject = { ...other, metadata: { ...other.metadata, name: object.metadata?.name ?? "" } };
    return [creates(object, target), updates(oldObject, object, target), deletes(object, target)];
  });
  const [oldPod, oldDeployment] = oldObjects;
  const [pod, deployment] = ownObjects;
  assert(oldPod && oldDeployment && pod && deployment);
  const target = { ...options, namespace: NAMESPACE };
  const debugged = { ...oldPod, spec: { ephemeralContainers: [{ name: "debug", image: "busybox:1" }] } };
  return [
    ...samples,
    evicts(pod, target),
    updates(oldPod, debugged, { ...target, subResource: "ephemeralcontainers" }),
    updates(oldDeployment, deployment, { ...target, subResource: "scale" }),
  ];
}
