import { mock } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect } from "chai";
import * as fc from "fast-check";
import { afterEach, beforeEach, describe, it } from "mocha";
import { createWorkloadRequest, podRequest } from "../../test/reviews.ts";
import { type StoppedClock, stopClock } from "../../test/stopped-clock.ts";
import { definePlugin, type ReviewContext } from "../plugin/define-plugin.ts";
import { createPipeline } from "../server/pipeline.ts";
import type { PluginEntry, WebhookOptions } from "../webhook/options.ts";

/** One step of the fake clock. A slow handler takes two, and all slow handlers together fit into `TIMEOUT_MS`. */
const TICK_MS = 20;
const TIMEOUT_MS = 400;

const PODS = "v1/pods";
const DEPLOYMENTS = "apps/v1/deployments";

let clock: StoppedClock;

const wait = () => new Promise<void>((resolve) => void setTimeout(resolve, TICK_MS * 2));
const handlers = {
  allows() {},
  denies: ({ deny }: ReviewContext) => deny("forbidden"),
  allowsSlowly: wait,
  deniesSlowly: ({ deny }: ReviewContext) => wait().then(() => deny("forbidden")),
  throws() {
    throw new Error("broken");
  },
  hangs: () => new Promise(() => {}),
};

interface PluginCase {
  readonly phase: "mutate" | "validate";
  readonly resource: string;
  readonly handler: keyof typeof handlers;
  readonly enforcement: "enforce" | "warn" | "audit";
}

interface WebhookCase {
  readonly failurePolicy: "Fail" | "Ignore";
  readonly podTemplates: "off" | "warn" | "deny";
  readonly plugins: readonly PluginCase[];
}

const failing = fc.constantFrom("throws", "hangs");
const working = fc.constantFrom("allows", "allowsSlowly", "denies", "deniesSlowly");
const unenforced = fc.constantFrom("warn", "audit");
const pluginFields = {
  phase: fc.constantFrom("mutate", "validate"),
  resource: fc.constantFrom(PODS, DEPLOYMENTS),
  handler: fc.oneof(working, working, failing),
  enforcement: fc.oneof(fc.constant("enforce"), fc.constant("enforce"), unenforced),
};
const podValidator = fc.record({ ...pluginFields, phase: fc.constant("validate"), resource: fc.constant(PODS) });
const webhookCases = fc.array(
  fc.record({
    failurePolicy: fc.constantFrom("Fail", "Ignore"),
    podTemplates: fc.constantFrom("off", "warn", "deny"),
    // `podTemplates` requires a Pod validator.
    plugins: fc.tuple(podValidator, fc.array(fc.record(pluginFields), { maxLength: 2 })).map((parts) => parts.flat()),
  }),
  { minLength: 1, maxLength: 2 },
);

function toPluginEntry({ phase, resource, handler, enforcement }: PluginCase, name: string): PluginEntry {
  const handle = (_request: unknown, context: ReviewContext) => handlers[handler](context);
  const definition = { name, [phase]: { on: { [resource]: ["CREATE"] }, handle } };
  return { plugin: definePlugin(definition as never)(), enforcement };
}

async function advanceClockUntil<T>(promise: Promise<T>): Promise<T> {
  for (;;) {
    const result = await Promise.race([promise, nextTurn()]);
    if (result !== undefined) return result;
    clock.advance(TICK_MS);
    mock.timers.tick(TICK_MS);
  }
}

/**
 * Returns whether the API server admits a Pod, and whether it admits a Deployment. No mutator changes the object, so the
 * order of the calls doesn't matter.
 */
async function getDecisions(cases: readonly WebhookCase[]): Promise<boolean[]> {
  const webhooks: Record<string, WebhookOptions> = {};
  for (const [index, webhook] of cases.entries()) {
    const plugins = webhook.plugins.map((plugin, position) => toPluginEntry(plugin, `p${index}-${position}`));
    webhooks[`w${index}.example.com`] = { ...webhook, plugins };
  }
  const pipeline = await createPipeline({ webhooks });
  const decisions = [podRequest(), createWorkloadRequest("Deployment")].map(async (request) => {
    const calls = [...pipeline.reviewers.values()].map(async ({ endpoint, review }) => {
      const { kind } = await review(request, { timeoutMs: TIMEOUT_MS });
      return kind === "allow" || (kind === "error" && endpoint.failurePolicy === "Ignore");
    });
    return (await Promise.all(calls)).every(Boolean);
  });
  const results = await advanceClockUntil(Promise.all(decisions));
  await pipeline.close();
  return results;
}

describe("a failing plugin", () => {
  beforeEach(() => {
    mock.timers.enable({ apis: ["setTimeout"] });
    clock = stopClock();
  });
  afterEach(() => mock.reset());

  it("never changes a decision in warn or audit mode", async () => {
    const broken = fc.record({ ...pluginFields, handler: failing, enforcement: unenforced });
    const property = fc.property(webhookCases, broken, fc.nat(3), async (webhooks, plugin, position) => {
      const withPlugin = webhooks.map((webhook) => ({
        ...webhook,
        plugins: (webhook.plugins as PluginCase[]).toSpliced(position, 0, plugin),
      }));
      expect(await getDecisions(withPlugin)).to.deep.equal(await getDecisions(webhooks));
    });
    // Few random cases have a slow Pod validator that decides, next to a hanging plugin for Deployments.
    const slow = { phase: "validate", resource: PODS, handler: "allowsSlowly", enforcement: "enforce" } as const;
    const hanging = { phase: "validate", resource: DEPLOYMENTS, handler: "hangs", enforcement: "audit" } as const;
    await fc.assert(property, {
      numRuns: 500,
      examples: [
        [[{ failurePolicy: "Fail", podTemplates: "deny", plugins: [slow] }], hanging, 0],
        [
          [{ failurePolicy: "Ignore", podTemplates: "deny", plugins: [{ ...slow, handler: "deniesSlowly" }] }],
          hanging,
          0,
        ],
      ],
    });
  });

  it("stops neither a Pod nor its Deployment if it's a fail-open mutator", async () => {
    const property = fc.property(webhookCases, failing, fc.nat(2), async (webhooks, handler, position) => {
      const withMutator = (webhooks as WebhookCase[]).toSpliced(position, 0, {
        failurePolicy: "Ignore",
        podTemplates: "off",
        plugins: [{ phase: "mutate", resource: PODS, handler, enforcement: "enforce" }],
      });
      const [before, after] = [await getDecisions(webhooks), await getDecisions(withMutator)];
      for (const [index, wasAdmitted] of before.entries()) if (wasAdmitted) expect(after[index]).to.equal(true);
    });
    await fc.assert(property, { numRuns: 200 });
  });
});
