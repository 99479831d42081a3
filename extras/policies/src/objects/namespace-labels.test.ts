import { createFakeCluster, creates, PluginTester } from "@gatewright/testing";
import { pod } from "../../test/pod.ts";
import plugin from "./namespace-labels.ts";

const namespace = (name: string, labels: Record<string, string>) => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name, labels },
});

PluginTester.run(plugin, {
  config: { labels: ["team", "cost-center"] },
  cluster: () =>
    createFakeCluster({
      objects: [namespace("shop", { team: "shop", "cost-center": "4711" }), namespace("lab", {})],
    }),
  allows: [{ name: "a namespace without labels", request: creates(pod(), { namespace: "lab" }) }],
  patches: [
    {
      name: "a Pod with the missing labels, without overwriting its own",
      request: creates({ ...pod(), metadata: { name: "web", labels: { team: "search" } } }, { namespace: "shop" }),
      patch: [{ op: "add", path: "/metadata/labels/cost-center", value: "4711" }],
    },
  ],
  rejectsConfig: [{ config: { labels: ["cost center"] }, message: "must be a label key" }],
});
