import { definePlugin } from "@gatewright/core";
import {
  BUDGETS,
  createEvictionBlockCheck,
  findBlockingBudget,
  getAdvice,
  isNewWorkload,
  listWorkloads,
  reads,
  toBudget,
  toWorkload,
} from "./budget.ts";

export default definePlugin({
  name: "disruption-replicas",
  description: "Workloads keep two replicas if their PodDisruptionBudget needs them",
  reads,
  validate: [
    {
      on: {
        "apps/v1/deployments": ["CREATE", "UPDATE"],
        "apps/v1/deployments/scale": ["UPDATE"],
        "apps/v1/statefulsets": ["CREATE", "UPDATE"],
        "apps/v1/statefulsets/scale": ["UPDATE"],
      },
      async handle({ object, oldObject, namespace, resource }, { cluster, deny, warn }) {
        if (object.spec?.replicas !== 1 || oldObject?.spec?.replicas === 1) return;
        const key = `apps/v1/${resource.resource as "deployments" | "statefulsets"}` as const;
        const { name = "" } = object.metadata;
        // A Scale has no Pod template, so read the workload that it belongs to.
        const workload = object.kind === "Scale" ? await cluster.get(key, name, { namespace }) : toWorkload(object);
        const budget = await findBlockingBudget(cluster, workload, oldObject?.spec?.replicas);
        if (budget === undefined) return;
        const advice = getAdvice(budget);
        const message = `the PodDisruptionBudget ${budget.name} blocks node drains with 1 replica: ${advice}`;
        // Only warn about a workload that is new or scales up from zero, because autoscalers start with one replica.
        if (oldObject?.spec?.replicas) deny(message, { field: "spec.replicas" });
        else warn(`${name}: ${message}`);
      },
    },
    {
      on: { [BUDGETS]: ["CREATE", "UPDATE"] },
      async handle({ object, oldObject, namespace }, { cluster, deny, warn }) {
        const workloads = await listWorkloads(cluster, namespace);
        const isBlocked = createEvictionBlockCheck(toBudget(object), workloads);
        const wasBlocked = createEvictionBlockCheck(oldObject && toBudget(oldObject), workloads);
        for (const workload of workloads.filter(({ replicas }) => replicas === 1)) {
          if (wasBlocked(workload) || !isBlocked(workload)) continue;
          const name = `${workload.kind} ${workload.name}`;
          const message = `this budget blocks node drains while ${name} has 1 replica: ${getAdvice(toBudget(object))}`;
          // Only warn about a new workload, because its autoscaler may not have added replicas yet.
          if (isNewWorkload(workload)) warn(message);
          else deny(message);
        }
      },
    },
  ],
});
