import { runInThisContext } from "node:vm";
import { definePlugin } from "@gatewright/core";
import { readStoredText } from "@gatewright/test-helpers/stored";
import { creates, PluginTester, updates } from "@gatewright/testing";

// The cases were copied from reviews by these two plugins.
const tier = definePlugin({
  name: "tier",
  config: { type: "object", properties: { tier: { type: "string" } }, required: ["tier"], additionalProperties: false },
  mutate: {
    on: { "v1/configmaps": ["CREATE"] },
    handle({ object }, { config }) {
      (object.metadata.labels ??= {})["tier"] ??= config.tier;
    },
  },
});

const owner = definePlugin({
  name: "owner",
  reads: { "v1/namespaces": ({ metadata }) => ({ owner: metadata.labels?.["owner"] }) },
  validate: {
    on: { "v1/configmaps": ["CREATE", "UPDATE"] },
    async handle({ object, oldObject, namespace }, { cluster, deny, warn }) {
      const expected = (await cluster.get("v1/namespaces", namespace))?.owner;
      if (object.data?.["owner"] === oldObject?.data?.["owner"]) return;
      if (object.data?.["owner"] === expected) warn(`${expected} is the default`);
      else deny(`must be ${expected}`, { field: "data[owner]" });
    },
  },
});

const paste = runInThisContext(`(creates, updates) => [${readStoredText("format-1/test-cases.txt")}]`);
const [patched, allowed, denied] = paste(creates, updates) as [never, never, never];

PluginTester.run("a mutator's copied test case in format 1", tier, {
  patches: [patched],
  acceptedFindings: { "no allowed case": "Only a patched request was copied." },
});
PluginTester.run("a validator's copied test cases in format 1", owner, { allows: [allowed], denies: [denied] });
