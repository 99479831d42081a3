import { createFakeCluster, creates, PluginTester, updates } from "@gatewright/testing";
import plugin from "./disruption-replicas.ts";

const namespace = (name: string) => ({ apiVersion: "v1", kind: "Namespace", metadata: { name } });
const workload = (name: string, replicas: number, kind = "Deployment", metadata: object = {}) => ({
  apiVersion: "apps/v1",
  kind,
  metadata: { name, namespace: "shop", ...metadata },
  spec: { replicas, template: { metadata: { labels: { app: name } } } },
});
const scale = (name: string, replicas: number) => ({
  apiVersion: "autoscaling/v1",
  kind: "Scale",
  metadata: { name, namespace: "shop" },
  spec: { replicas },
});
const ofDeployments = { resource: "apps/v1/deployments", subResource: "scale" };
const budget = (app: string, namespaceName = "shop", limit: object = { minAvailable: 1 }) => ({
  apiVersion: "policy/v1",
  kind: "PodDisruptionBudget",
  metadata: { name: app, namespace: namespaceName },
  spec: { selector: { matchLabels: { app } }, ...limit },
});
/** Returns a case that scales the Deployment green from 2 replicas to 1, while it shares a budget with blue. */
const sharedBudgetCase = (blueReplicas: number, limit: object, status: object = {}) => ({
  name: `a second workload with ${blueReplicas} replicas and the same budget, ${JSON.stringify(limit)}`,
  cluster: () =>
    createFakeCluster({
      objects: [
        namespace("shop"),
        { ...budget("one", "shop", limit), status },
        sharedWorkload("blue", blueReplicas),
        sharedWorkload("green", 2),
      ],
    }),
  request: updates(scale("green", 2), scale("green", 1), ofDeployments),
});
const sharedWorkload = (name: string, replicas: number) => ({
  ...workload(name, replicas),
  spec: { replicas, template: { metadata: { labels: { app: "one", color: name } } } },
});
const message = "the PodDisruptionBudget web blocks node drains with 1 replica: use 2";
const field = "spec.replicas";

PluginTester.run(plugin, {
  cluster: () =>
    createFakeCluster({
      objects: [
        namespace("shop"),
        namespace("lab"),
        budget("web"),
        budget("cache"),
        budget("search", "lab"),
        workload("web", 2),
        workload("new", 1),
        workload("db", 2, "StatefulSet"),
        workload("search", 1, "Deployment", { creationTimestamp: "2026-01-01T00:00:00Z" }),
      ],
    }),
  allows: [
    creates(workload("web", 2)),
    {
      name: "a new workload, whose autoscaler can follow, with a warning",
      request: creates(workload("cache", 1, "StatefulSet")),
      warnings: [`cache: ${message.replace("web", "cache")}`],
    },
    {
      name: "scaling up from zero, with a warning",
      request: updates(scale("web", 0), scale("web", 1), ofDeployments),
      warnings: [`web: ${message}`],
    },
    { name: "a budget in another namespace", request: creates(workload("search", 1)) },
    { name: "a budget for two replicas", request: creates(budget("db")) },
    ...[{ maxUnavailable: 0 }, { minAvailable: "100%" }, { minAvailable: 2 }].map((limit) => ({
      name: `a budget for two replicas that blocks all evictions with ${JSON.stringify(limit)}, as its page says`,
      request: creates(budget("db", "shop", limit)),
    })),
    {
      name: "a budget for a new workload, with a warning",
      request: creates(budget("new")),
      warnings: ["this budget blocks node drains while Deployment new has 1 replica: use 2"],
    },
    sharedBudgetCase(2, { minAvailable: 1 }),
    sharedBudgetCase(3, { minAvailable: "70%" }),
    sharedBudgetCase(0, { maxUnavailable: "1%" }),
    {
      ...sharedBudgetCase(0, { minAvailable: 1 }, { currentHealthy: 3 }),
      name: "a budget that also selects the Pods of an operator",
    },
    {
      name: "an update of a Deployment that already had one replica",
      request: updates(workload("web", 1), workload("web", 1)),
    },
  ],
  denies: [
    { request: updates(workload("web", 2), workload("web", 1)), field, message },
    {
      name: "kubectl scale --replicas=1",
      request: updates(scale("web", 2), scale("web", 1), ofDeployments),
      field,
      message,
    },
    ...[
      sharedBudgetCase(0, { minAvailable: 1 }),
      sharedBudgetCase(1, { minAvailable: 2 }),
      sharedBudgetCase(2, { minAvailable: "70%" }),
    ].map((testCase) => ({ ...testCase, message: message.replace("web", "one") })),
    ...[{ maxUnavailable: 0 }, { maxUnavailable: "0%" }, { minAvailable: "100%" }].map((limit) => ({
      ...sharedBudgetCase(9, limit),
      message: "the PodDisruptionBudget one blocks node drains with 1 replica: set its maxUnavailable to 1",
    })),
    {
      name: "a budget for a single replica that blocks all evictions",
      request: creates(budget("search", "shop", { maxUnavailable: 0 })),
      message: "this budget blocks node drains while Deployment search has 1 replica: set its maxUnavailable to 1",
    },
    ...[{ minAvailable: 1 }, { minAvailable: "50%" }].map((limit) => ({
      name: `a budget for a single replica with ${JSON.stringify(limit)}`,
      request: creates(budget("search", "shop", limit)),
      message: "this budget blocks node drains while Deployment search has 1 replica: use 2",
    })),
    {
      name: "a stricter budget",
      request: updates(budget("search", "shop", { maxUnavailable: 1 }), budget("search")),
      message: "this budget blocks node drains while Deployment search has 1 replica: use 2",
    },
  ],
});
