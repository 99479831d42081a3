import { creates, PluginTester } from "@gatewright/testing";
import plugin from "./name-pattern.ts";

const namespace = (metadata: object) => creates({ apiVersion: "v1", kind: "Namespace", metadata });
const message = /^must be TEAM-dev/;

PluginTester.run(plugin, {
  allows: [namespace({ name: "shop-prod" }), namespace({ generateName: "shop-dev-" })],
  denies: [
    { request: namespace({ name: "my-test" }), message, field: "metadata.name" },
    { request: namespace({ name: "shop-production" }), message },
    { request: namespace({ generateName: "test-" }), message },
  ],
  acceptedFindings: { "no pair": "The rule reads only the name, which is immutable." },
});
