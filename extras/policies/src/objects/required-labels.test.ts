import { creates, PluginTester, updates } from "@gatewright/testing";
import { pod } from "../../test/pod.ts";
import plugin from "./required-labels.ts";

const withLabels = (labels: object) => ({ ...pod(), metadata: { name: "web", labels } });
const namespace = (labels: Record<string, string>) => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name: "shop", labels },
});
const complete = withLabels({ "example.com/team": "shop", stage: "prod" });

PluginTester.run(plugin, {
  config: { labels: { "example.com/team": ["*"], stage: ["dev", "prod", "x-*"] } },
  allows: [
    creates(complete),
    creates(withLabels({ "example.com/team": "shop", stage: "x-1" })),
    {
      name: "an unrelated label on a Pod that predates the policy",
      request: updates(pod(), withLabels({ app: "web" })),
    },
    {
      name: "a ConfigMap that Kubernetes creates in each namespace",
      config: { labels: { team: ["*"] }, resources: ["v1/configmaps"] },
      request: creates({
        apiVersion: "v1",
        kind: "ConfigMap",
        metadata: { name: "kube-root-ca.crt" },
      }),
    },
  ],
  denies: [
    ...["status", "finalize"].map((subResource) => ({
      name: `the removal of a label through namespaces/${subResource}`,
      config: { labels: { team: ["*"] }, resources: ["v1/namespaces"] },
      request: updates(namespace({ team: "shop" }), namespace({}), { subResource }),
      message: "the label team is missing: set any value",
    })),
    {
      name: "a value that begins with an allowed value",
      request: creates(withLabels({ "example.com/team": "shop", stage: "production" })),
      message: "production is not allowed: set dev or prod or x-*",
    },
    {
      name: "an empty value",
      request: creates(withLabels({ "example.com/team": "", stage: "prod" })),
      message: "the label example.com/team is missing: set any value",
    },
    {
      name: "the removal of a label",
      request: updates(complete, withLabels({ stage: "prod" })),
      message: "the label example.com/team is missing: set any value",
    },
  ],
  rejectsConfig: [
    { config: { labels: { team: "shop" } }, message: /must be/, pointer: "/labels/team" },
    {
      config: { labels: { team: ["Team A"] } },
      pointer: "/labels/team/0",
      message: "must be a label value, optionally with * wildcards",
    },
    { config: { labels: { "cost center": ["*"] } }, message: "must be a label key" },
    {
      config: { labels: { team: ["*"] }, resources: ["*/*/*"] },
      message: "must be a resource such as apps/v1/deployments, with no wildcard and no subresource",
    },
    {
      config: { labels: { team: ["*"] }, resources: ["v1/pod"] },
      message: /did you mean|v1\/pods/,
    },
  ],
});
