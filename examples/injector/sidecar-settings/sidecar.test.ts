import assert from "node:assert/strict";
import type { Kinds } from "@gatewright/core";
import { createFakeCluster, creates, PluginTester } from "@gatewright/testing";
import sidecar from "./sidecar.ts";

const settings = {
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: "sidecar-settings", namespace: "gatewright-system" },
  data: { image: "log-shipper:2" },
};
const pod = (shipLogs: string) => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "web", labels: { "example.com/ship-logs": shipLogs } },
  spec: { containers: [{ name: "web", image: "nginx" }] },
});

PluginTester.run(sidecar, {
  cluster: () => createFakeCluster({ objects: [settings] }),
  allows: [creates(pod("false"))],
  patches: [
    {
      request: creates(pod("true")),
      object({ spec }: Kinds["v1/pods"]) {
        assert.equal(spec.initContainers?.[0]?.image, "log-shipper:2");
      },
    },
  ],
});
