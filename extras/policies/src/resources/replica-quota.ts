import { type DeepReadonly, definePlugin, type Kinds, type KubernetesObject } from "@gatewright/core";
import { toText } from "../shapes.ts";

/** These are exempt because they act on behalf of Deployments and autoscalers, which may predate the policy. */
const SCALING_CONTROLLERS = [
  "system:serviceaccount:kube-system:deployment-controller",
  "system:serviceaccount:kube-system:horizontal-pod-autoscaler",
  "system:kube-controller-manager",
];

/** Returns `maxSurge` of a Deployment, and 0 for other objects. */
function getSurge(object: DeepReadonly<KubernetesObject> | null): { value: number; isPercent: boolean } {
  const spec = object?.spec as Kinds["apps/v1/deployments"]["spec"] | undefined;
  const text = toText(spec?.strategy?.rollingUpdate?.maxSurge ?? 0);
  return { value: Number.parseFloat(text), isPercent: text.endsWith("%") };
}

export default definePlugin({
  name: "replica-quota",
  description: "Denies setting the replicas of a workload or an autoscaler above a limit",
  config: {
    type: "object",
    additionalProperties: false,
    required: ["maxReplicas"],
    properties: {
      maxReplicas: {
        description: "The maximum number of replicas per workload.",
        type: "integer",
        minimum: 1,
        examples: [20],
      },
    },
  },
  validate: {
    on: {
      "apps/v1/deployments": ["CREATE", "UPDATE"],
      "apps/v1/statefulsets": ["CREATE", "UPDATE"],
      "apps/v1/replicasets": ["CREATE", "UPDATE"],
      "v1/replicationcontrollers": ["CREATE", "UPDATE"],
      "*/*/*/scale": ["UPDATE"],
      "autoscaling/*/horizontalpodautoscalers": ["CREATE", "UPDATE"],
    },
    exemptUsernames: SCALING_CONTROLLERS,
    handle({ object, oldObject }, { config: { maxReplicas }, deny }) {
      const key = object?.kind === "HorizontalPodAutoscaler" ? "maxReplicas" : "replicas";
      const getReplicas = (workload: DeepReadonly<KubernetesObject> | null) =>
        Number(toText((workload?.spec as Record<string, number> | undefined)?.[key] ?? 0));
      const replicas = getReplicas(object);
      // Deny only an increase, so that a workload that predates the policy can still be updated or scaled down.
      if (replicas > maxReplicas && replicas > getReplicas(oldObject)) {
        deny(`must be at most ${maxReplicas}`, { field: `spec.${key}` });
      }
      // Limit `maxSurge` too, because an exempt controller adds those Pods. It's checked separately from `replicas`,
      // because a Scale doesn't include it.
      const surge = getSurge(object);
      const oldSurge = getSurge(oldObject);
      if (surge.value <= (surge.isPercent ? 100 : maxReplicas)) return;
      if (surge.isPercent === oldSurge.isPercent && surge.value <= oldSurge.value) return;
      deny(`must be at most ${maxReplicas} or 100%`, {
        field: "spec.strategy.rollingUpdate.maxSurge",
      });
    },
  },
});
