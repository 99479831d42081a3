import { creates, PluginTester, updates } from "@gatewright/testing";
import plugin from "./custom-resource.ts";

const database = (tier: string, replicas?: number) => ({
  apiVersion: "example.com/v1",
  kind: "Database",
  metadata: { name: "orders" },
  spec: { tier, replicas },
});
const production = (replicas?: number) => database("production", replicas);
const message = "a production database needs at least 3 replicas";

PluginTester.run(plugin, {
  crdFile: new URL("custom-resource.crd.yaml", import.meta.url),
  allows: [
    { name: "three replicas", request: creates(production(3)) },
    { name: "another tier", request: creates(database("test", 1)) },
    { name: "an older Database that grows", request: updates(production(1), production(2)) },
  ],
  denies: [
    { name: "no replicas", request: creates(production()), message, field: "spec.replicas" },
    { name: "fewer replicas", request: updates(production(3), production(2)), message },
    { name: "a move to production with one replica", request: updates(database("test", 1), production(1)), message },
  ],
});
