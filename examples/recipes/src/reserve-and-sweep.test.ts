import { createFakeCluster, creates, PluginTester } from "@gatewright/testing";
import ledger from "./reserve-and-sweep.mock.ts";
import plugin from "./reserve-and-sweep.ts";

const claim = (namespace: string, naming: object = { name: "data" }) => ({
  apiVersion: "v1",
  kind: "PersistentVolumeClaim",
  metadata: { ...naming, namespace },
  spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } },
});
const objects = ["kube-system", "shop", "full"].map((name) => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name },
}));
const message = "namespace full has no volumes left";

PluginTester.run(plugin, {
  cluster: () => createFakeCluster({ objects }),
  services: { ledger },
  acceptedFindings: { "no pair": "the verdict depends only on the namespace, which a claim cannot change" },
  allows: [
    creates(claim("shop")),
    { name: "a generated name", request: creates(claim("shop", { generateName: "data-" })) },
  ],
  denies: [
    { request: creates(claim("full")), message },
    { name: "a dry run", request: creates(claim("full"), { dryRun: true }), message },
  ],
});
