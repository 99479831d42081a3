import assert from "node:assert/strict";
import type { Kinds } from "@gatewright/core";
import { creates, PluginTester } from "@gatewright/testing";
import plugin from "./add-a-sidecar.ts";

const image = "registry.example.com/log-shipper:1.4";
const pod = (shipLogs: string, spec = {}) => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "web", labels: { "example.com/ship-logs": shipLogs } },
  spec: { containers: [{ name: "web", image: "nginx" }], ...spec },
});

// PluginTester also checks that a second call adds no second sidecar.
PluginTester.run(plugin, {
  config: { image },
  allows: [
    { name: "a Pod that wants no sidecar", request: creates(pod("false")) },
    {
      name: "a Pod with its own log-shipper",
      request: creates(pod("true", { containers: [{ name: "log-shipper", image: "own" }] })),
    },
    { name: "a Windows Pod", request: creates(pod("true", { os: { name: "windows" } })) },
  ],
  patches: [
    {
      name: "a Pod with Pod-level resources, without adding requests",
      request: creates(pod("true", { resources: { requests: { memory: "100Mi" } } })),
      object({ spec }: Kinds["v1/pods"]) {
        assert.equal(spec.initContainers?.[0]?.resources?.requests, undefined);
      },
    },
    {
      name: "a Pod with empty Pod-level resources, and adds requests",
      request: creates(pod("true", { resources: {} })),
      object({ spec }: Kinds["v1/pods"]) {
        assert.ok(spec.initContainers?.[0]?.resources?.requests);
      },
    },
    {
      name: "a Pod with equal requests and limits, so that a Guaranteed Pod keeps its QoS class",
      request: creates(pod("true")),
      object({ spec }: Kinds["v1/pods"]) {
        assert.equal(spec.initContainers?.[0]?.image, image);
        const { requests, limits } = spec.initContainers[0].resources ?? {};
        assert.deepEqual(Object.keys(limits ?? {}), ["cpu", "memory"]);
        assert.deepEqual(requests, limits);
      },
    },
    {
      name: "a Pod so that the sidecar starts before other init containers",
      request: creates(pod("true", { initContainers: [{ name: "migrate", image: "flyway" }] })),
      object({ spec }: Kinds["v1/pods"]) {
        assert.equal(spec.initContainers?.[0]?.name, "log-shipper");
        assert.equal(spec.initContainers[1]?.name, "migrate");
      },
    },
  ],
});
