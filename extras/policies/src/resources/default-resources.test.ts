import { definePlugin } from "@gatewright/core";
import { admit, creates, PluginTester } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { pod } from "../../test/pod.ts";
import plugin from "./default-resources.ts";

const own = { requests: { cpu: "1", memory: "1Gi" }, limits: { cpu: "2", memory: "2Gi" } };

PluginTester.run(plugin, {
  config: {
    namespaces: {
      "*": { requests: { cpu: "100m", memory: "128Mi" }, limits: { memory: "256Mi" } },
      batch: { requests: { memory: "1Gi" } },
    },
  },
  allows: [
    {
      name: "a namespace without defaults",
      config: { namespaces: { batch: { limits: { memory: "1Gi" } } } },
      request: creates(pod({ resources: {} })),
    },
    creates(pod({ resources: own })),
    {
      name: "a Pod with a Pod-level limit",
      request: creates(pod({}, { resources: { requests: {}, limits: own.limits } })),
    },
  ],
  patches: [
    ...[{}, { limits: {} }, { requests: {}, limits: {} }].map((resources) => ({
      name: `a Pod whose Pod-level resources are ${JSON.stringify(resources)}`,
      request: creates(pod({}, { resources })),
      object: pod(
        { resources: { requests: { cpu: "100m", memory: "128Mi" }, limits: { memory: "256Mi" } } },
        { resources },
      ),
    })),
    {
      name: "containers and init containers without resources",
      request: creates(pod({}, { initContainers: [{ name: "setup" }] })),
      object: pod(
        { resources: { requests: { cpu: "100m", memory: "128Mi" }, limits: { memory: "256Mi" } } },
        {
          initContainers: [
            {
              name: "setup",
              resources: {
                requests: { cpu: "100m", memory: "128Mi" },
                limits: { memory: "256Mi" },
              },
            },
          ],
        },
      ),
    },
    {
      name: "a Pod with its namespace's defaults",
      request: creates(pod(), { namespace: "batch" }),
      object: pod({ resources: { requests: { memory: "1Gi" }, limits: { memory: "1Gi" } } }),
    },
    {
      name: "a Pod with the defaults of the most specific namespace pattern",
      config: {
        namespaces: {
          "team-a": { requests: { cpu: "2" } },
          "team-*": { requests: { cpu: "1" }, limits: { cpu: "4" } },
          "team-a*": { requests: { cpu: "3" } },
        },
      },
      request: creates(pod(), { namespace: "team-a" }),
      object: pod({ resources: { requests: { cpu: "2" }, limits: { cpu: "4" } } }),
    },
    ...[
      ["team-*-prod", "team-a*"],
      ["*-prod", "te*"],
      ["team-a*-prod", "team-*-prod"],
      ["team-*", "*-prod"],
      ["team-a-prod", "team-a-prod*"],
    ].map(([winner = "", loser = ""]) => ({
      name: `a Pod with the defaults of ${winner} instead of ${loser}`,
      config: { namespaces: { [winner]: { requests: { cpu: "2" } }, [loser]: { requests: { cpu: "1" } } } },
      request: creates(pod(), { namespace: "team-a-prod" }),
      object: pod({ resources: { requests: { cpu: "2" } } }),
    })),
  ],
  rejectsConfig: [
    {
      config: { namespaces: { "*": { limits: { memory: "128m" } } } },
      pointer: "/namespaces/*/limits/memory",
      message: '"128m" is only 0.128 bytes: use 128Mi',
    },
    {
      config: { namespaces: { "*": { requests: { mem: "1Gi" } } } },
      pointer: "/namespaces/*/requests/mem",
      message: "must be a resource such as cpu, memory or example.com/gpu",
    },
  ],
});

describe("default-resources, after an injector in the same webhook", () => {
  it("keeps the default request within the sidecar's limit", async () => {
    const injector = definePlugin({
      name: "injector",
      mutate: {
        on: { "v1/pods": ["CREATE"] },
        handle({ object: { spec } }) {
          spec.initContainers ??= [{ name: "agent", image: "agent:1", resources: { limits: { memory: "64Mi" } } }];
        },
      },
    });
    const defaults = plugin({ namespaces: { "*": { requests: { memory: "128Mi" } } } });
    const { object } = await admit([injector(), defaults], creates(pod()));
    expect(object).to.have.nested.property("spec.initContainers[0].resources.requests.memory", "64Mi");
  });
});
