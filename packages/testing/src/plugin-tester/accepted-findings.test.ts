import { definePlugin, type ReviewContext } from "@gatewright/core";
import { expect } from "chai";
import { after, describe, it } from "mocha";
import { changedPods, pod, pods } from "../../test/pods.ts";
import { runSuite } from "../../test/run-suite.ts";
import { creates, deletes, updates } from "../admission/requests.ts";
import type { PluginSuite } from "./cases.ts";

// oxlint-disable-next-line typescript/no-explicit-any -- the plugins have the errors that our types prevent
type Any = any;
type Handle = (request: Any, context: ReviewContext) => unknown;

const denyHostPID: Handle = ({ object }, { deny }) => void (object.spec.hostPID && deny("no"));
const validating = (handle: Handle, on: object = pods) => ({ validate: { on, handle } });
const mutator = (change: (spec: Any) => unknown, on: object = pods) => ({
  validate: undefined,
  mutate: { on, handle: ({ object: { spec } }: Any) => void (spec.hostPID && change(spec)) },
});
const alsoRunning = (handle: Handle) =>
  validating((request, context) => {
    handle(request, context);
    denyHostPID(request, context);
  });

const request = creates(pod("a", { hostPID: true }));
const allows = [creates(pod("a"))];
const denies = [{ request, message: "no" }];
const patching = { denies: [], patches: [{ request, object() {} }] };

async function getFailures(definition: object, suite: PluginSuite, keys: readonly string[] = []): Promise<string> {
  const plugin: Any = definePlugin({ name: "rule", ...validating(denyHostPID), ...definition } as never);
  const acceptedFindings = Object.fromEntries(keys.map((key) => [key, "It's intended."]));
  const results = await runSuite(plugin, { allows, denies, acceptedFindings, ...suite });
  return Object.values(results)
    .flatMap((error) => error?.message ?? [])
    .join("\n");
}

describe("PluginTester: acceptedFindings", () => {
  const timers: NodeJS.Timeout[] = [];
  after(() => timers.forEach(clearInterval));

  const selector = { pool: "shop" };
  const checks: Record<string, [definition: object, suite: PluginSuite]> = {
    "controller removes a finalizer, controller changes the status, controller adds an annotation": [
      validating(denyHostPID, { ...changedPods, "v1/pods/status": ["UPDATE"] }),
      {},
    ],
    "immutable spec.hostname": [mutator((spec) => (spec.hostname = "a"), changedPods), patching],
    reinvocation: [mutator((spec) => (spec.hostname += "a")), patching],
    "shared value": [mutator((spec) => (spec.nodeSelector ??= selector)), patching],
    "dry run": [alsoRunning(({ dryRun }, { warn }) => dryRun && warn("dry run")), {}],
    "unawaited work": [alsoRunning(() => void Promise.reject(new Error("late"))), {}],
    "open handles": [{ setup: () => void timers.push(setInterval(() => {}, 60_000)) }, {}],
    "close error": [{ close: () => Promise.reject(new Error("no")) }, {}],
    "duplicate case": [{}, { allows: [...allows, ...allows] }],
    "request not sent": [{}, { allows: [...allows, deletes(pod("a"))] }],
    "impossible request, request not sent": [{}, { allows: [...allows, updates(pod("b"), pod("a"))] }],
    "no allowed case": [{}, { allows: [] }],
    "no denied case": [{}, { denies: [] }],
  };
  for (const [names, [definition, suite]] of Object.entries(checks)) {
    it(`suggests and accepts ${names}`, async () => {
      const keys = names.split(", ");
      for (const key of keys) {
        const others = keys.filter((other) => other !== key);
        expect(await getFailures(definition, suite, others)).to.include(`acceptedFindings: { "${key}": `);
      }
      expect(await getFailures(definition, suite, keys)).to.equal("");
    });
  }

  it("still compares the result of a case with an accepted finding", async () => {
    const suite = { allows: [...allows, { request: deletes(pod("a")), warnings: ["deleted"] }] };
    expect(await getFailures({}, suite, ["request not sent"])).to.include("mismatched: warnings");
  });

  it("rejects an unused entry, even if the suite has no bypass test", async () => {
    const definition = mutator((spec) => (spec.hostname = "a"));
    for (const key of ["update spec.type", "dry run", "no pair"]) {
      expect(await getFailures(definition, patching, [key])).to.include(`["${key}"] matches no finding`);
    }
  });
});
