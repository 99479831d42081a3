import { creates, PluginTester, updates } from "@gatewright/testing";
import plugin from "./replica-quota.ts";

const deployment = (replicas: number) => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "web" },
  spec: { replicas },
});
const scale = (replicas: number) => ({
  apiVersion: "autoscaling/v1",
  kind: "Scale",
  metadata: { name: "web" },
  spec: { replicas },
});
const surging = (maxSurge: number | string) => ({
  ...deployment(2),
  spec: { replicas: 2, strategy: { rollingUpdate: { maxSurge } } },
});
const toScale = { resource: "deployments", subResource: "scale" };
const message = "must be at most 20";

PluginTester.run(plugin, {
  config: { maxReplicas: 20 },
  allows: [
    creates(deployment(20)),
    ...[1, 20, "25%", "100%"].map((surge) => ({
      name: `a maxSurge of ${surge}`,
      request: creates(surging(surge)),
    })),
    { name: "an unchanged maxSurge above the limit", request: updates(surging(50), surging(50)) },
    { name: "a lowered maxSurge", request: updates(surging("300%"), surging("200%")) },
    {
      name: "scaling above the limit by the autoscaler controller, because an autoscaler can predate the policy",
      request: updates(scale(20), scale(40), {
        ...toScale,
        serviceAccount: "kube-system:horizontal-pod-autoscaler",
      }),
    },
  ],
  denies: [
    ...Object.entries({
      "a high maxSurge": creates(surging(21)),
      "a high maxSurge in percent": creates(surging("101%")),
      "a raised maxSurge": updates(surging(30), surging(31)),
      "a maxSurge that changes from a percentage to a number": updates(surging("25%"), surging(25)),
    }).map(([name, request]) => ({
      name,
      request,
      field: "spec.strategy.rollingUpdate.maxSurge",
      message: "must be at most 20 or 100%",
    })),
    ...[
      deployment(21),
      { ...deployment(21), kind: "StatefulSet" },
      { ...deployment(21), kind: "ReplicaSet" },
      { ...deployment(21), apiVersion: "v1", kind: "ReplicationController" },
    ].map((workload) => ({ request: creates(workload), field: "spec.replicas", message })),
    {
      name: "kubectl scale with too many replicas",
      request: updates(scale(1), scale(21), toScale),
      field: "spec.replicas",
      message,
    },
    {
      name: "an autoscaler with too many replicas",
      request: creates({
        apiVersion: "autoscaling/v2",
        kind: "HorizontalPodAutoscaler",
        metadata: { name: "web" },
        spec: { maxReplicas: 21 },
      }),
      field: "spec.maxReplicas",
      message,
    },
  ],
});
