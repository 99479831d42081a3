import { mock } from "node:test";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { createRecordingLogger } from "../../test/log-recorder.ts";
import { type Handler, loadPlugins, plugin, podRequest, reviewWith } from "../../test/reviews.ts";
import { ConfigurationError } from "../diagnostics/errors.ts";
import { silentLogger } from "../diagnostics/logger.ts";
import type { AdmissionRequest } from "../k8s/admission-review.ts";
import type { ClusterConnection } from "../plugin/connection.ts";
import { definePlugin } from "../plugin/define-plugin.ts";
import { createPipeline } from "../server/pipeline.ts";
import { applyExceptions, findCronJob } from "./exceptions.ts";
import { loadWebhooks } from "./load-webhooks.ts";
import type { PluginException } from "./options.ts";

const DAY_MS = 24 * 60 * 60 * 1000;
const inDays = (days: number) => new Date(Date.now() + days * DAY_MS).toISOString().slice(0, 10);
const reason = "new images come in January";
const validate: Handler = (_request, { deny }) => deny("runs as root");
const nonroot = plugin("nonroot", { validate });

/** Returns the enforcement of a plugin for one request. Without other values, the exceptions are for all objects. */
async function enforcementOf(
  exceptions: readonly Partial<PluginException>[],
  facts: Partial<AdmissionRequest>,
  testPlugin = nonroot,
) {
  const all = exceptions.map((exception) => ({ namespace: "*", reason, until: inDays(60), ...exception }));
  const plugins = await loadPlugins([{ plugin: testPlugin, exceptions: all }]);
  return applyExceptions(plugins, podRequest(facts), Date.now())[0]?.enforcement;
}

describe("a plugin exception", () => {
  // Stop the clock, so that the date doesn't change during a test.
  beforeEach(() => mock.timers.enable({ apis: ["Date"], now: Date.now() }));
  afterEach(() => mock.timers.reset());

  it("allows requests that the plugin denies, and is listed in the outcome", async () => {
    const until = inDays(60);
    const exceptions = [{ namespace: "default", reason, until }];
    const outcome = await reviewWith("validate", [{ plugin: nonroot, exceptions }]);
    expect(outcome).to.deep.include({ kind: "allow", warnings: [] });
    expect(outcome.unenforced).to.deep.equal([
      {
        plugin: "nonroot",
        enforcement: "audit",
        kind: "denial",
        message: "would deny: runs as root",
        exception: { until, reason },
      },
    ]);
  });

  it("covers the update that orphans a Pod of its workload, but no later one", async () => {
    const ownerReferences = [{ apiVersion: "apps/v1", kind: "StatefulSet", name: "db", uid: "1", controller: true }];
    const [owned, orphan] = [{ metadata: { name: "db-0", ownerReferences } }, { metadata: { name: "db-0" } }];
    const update = { operation: "UPDATE", name: "db-0", object: orphan } as const;
    expect(await enforcementOf([{ name: "db" }], { ...update, oldObject: owned })).to.equal("audit");
    expect(await enforcementOf([{ name: "db" }], { ...update, oldObject: orphan })).to.equal("enforce");
  });

  it("discards the plugin's changes", async () => {
    const labels = plugin("labels", {
      mutate: ({ object }) => void (object.metadata.labels["x"] = "1"),
    });
    const exceptions = [{ namespace: "legacy-*", reason, until: inDays(60) }];
    const patchIn = async (namespace: string) =>
      (await reviewWith("mutate", [{ plugin: labels, exceptions }], { namespace })).patch;
    expect(await patchIn("legacy-shop")).to.deep.equal([]);
    expect(await patchIn("shop")).to.have.length(1);
  });

  it("reports its expiry in a metric until it expires", async () => {
    const exceptions = [
      { namespace: "legacy-shop", reason, until: inDays(9) },
      { namespace: "team-*", name: "batch-*", reason, until: inDays(19) },
      { namespace: "team-*", name: "batch-*", reason, until: inDays(2) },
      { namespace: "old", reason, until: inDays(-1) },
    ];
    const webhooks = { "pods.example.com": { plugins: [{ plugin: nonroot, exceptions }] } };
    const { registry, close } = await createPipeline({ webhooks });
    const metric = await registry.getSingleMetric("gatewright_exception_expiry_timestamp_seconds")?.get();
    await close();
    const samples = metric?.values as { labels: Record<string, string>; value: number }[];
    const found = samples.map(({ labels, value }) => [labels["exception"], new Date(value * 1000).toISOString()]);
    // An exception includes its last day.
    expect(found).to.have.deep.members([
      ["legacy-shop/*", `${inDays(10)}T00:00:00.000Z`],
      ["team-*/batch-*", `${inDays(20)}T00:00:00.000Z`],
    ]);
    expect(samples[0]?.labels).to.include({ webhook: "pods.example.com", plugin: "nonroot" });
  });

  it("warns users during its last 14 days, and expires after its last day", async () => {
    const endingIn = (...days: number[]) =>
      enforcementOf(
        days.map((count) => ({ until: inDays(count) })),
        {},
      );
    expect(await endingIn(14)).to.equal("audit");
    expect(await endingIn(13)).to.equal("warn");
    expect(await endingIn(13, 60)).to.equal("audit");
    expect(await endingIn(0)).to.equal("warn");
    expect(await endingIn(-1)).to.equal("enforce");
  });

  it("applies in addition to the exceptions of the webhook", async () => {
    const [shop, lab] = ["shop", "lab"].map((namespace) => ({
      namespace,
      reason,
      until: inDays(60),
    })) as [PluginException, PluginException];
    const other = { plugin: plugin("other", { validate }), exceptions: [lab] };
    const options = { exceptions: [shop], plugins: [nonroot, other] };
    const [webhook] = await loadWebhooks({ "pods.example.com": options }, silentLogger);
    const enforcements = (namespace: string) =>
      applyExceptions(webhook?.plugins ?? [], podRequest({ namespace }), Date.now()).map(
        ({ enforcement }) => enforcement,
      );
    expect(enforcements("shop")).to.deep.equal(["audit", "audit"]);
    expect(enforcements("lab")).to.deep.equal(["enforce", "audit"]);
    expect(enforcements("default")).to.deep.equal(["enforce", "enforce"]);
  });

  it("compares `name` with the name, the generateName or the controller of an object", async () => {
    const owned = (name: string) => ({
      object: { metadata: { ownerReferences: [{ kind: "StatefulSet", name, controller: true }] } },
    });
    const generated = (generateName: string) => ({ object: { metadata: { generateName } } });
    const oldObject = { metadata: { name: "batch-1" } };
    for (const [name, request, enforcement] of [
      ["batch-*", { name: "batch-1" }, "audit"],
      ["batch-*", { name: "my-batch-1" }, "enforce"],
      ["batch-*", { name: "", ...generated("batch-") }, "audit"],
      // The validating phase knows the generated name, but must decide as the mutating phase does.
      ["*-x", { name: "web-x", ...generated("web-") }, "enforce"],
      ["batch-*", owned("batch-db"), "audit"],
      ["batch-*", owned("db"), "enforce"],
      ["batch-1", { operation: "DELETE", name: "", object: null, oldObject }, "audit"],
    ] as const) {
      const found = await enforcementOf([{ name }], request);
      expect(found, `${name} ${JSON.stringify(request)}`).to.equal(enforcement);
    }
  });

  for (const subResource of ["eviction", "binding"]) {
    it(`ignores the metadata that a user sends to pods/${subResource}`, async () => {
      const create = (name: string, metadata: Record<string, unknown>) =>
        enforcementOf([{ name: "batch-*" }], { subResource, name, object: { metadata } });
      const ownedBy = (name: string) => ({ ownerReferences: [{ kind: "StatefulSet", name, controller: true }] });
      for (const metadata of [{ generateName: "batch-" }, ownedBy("batch-db"), { name: "batch-1", ...ownedBy("db") }]) {
        expect(await create("etcd-0", metadata), JSON.stringify(metadata)).to.equal("enforce");
      }
      expect(await create("batch-1", { generateName: "other-" })).to.equal("audit");
    });
  }

  it("covers an update of a subresource by the Pod's workload", async () => {
    const object = { metadata: { ownerReferences: [{ kind: "StatefulSet", name: "db", controller: true }] } };
    const request = { operation: "UPDATE", subResource: "resize", name: "db-0", object, oldObject: object } as const;
    expect(await enforcementOf([{ name: "db" }], request)).to.equal("audit");
  });

  it("applies to the Pods of a Job that a user created from a CronJob with an exception", async () => {
    const job = (controller?: boolean) => ({
      metadata: { ownerReferences: [{ kind: "CronJob", name: "report", controller }] },
    });
    const object = {
      metadata: { ownerReferences: [{ kind: "Job", name: "now", controller: true }] },
    };
    const kindOf = async (get: () => Promise<unknown>, name = "report") => {
      const exceptions = [{ namespace: "default", name, reason, until: inDays(60) }];
      const cluster = { get, close: async () => {} } as unknown as ClusterConnection;
      const webhooks = { "pods.example.com": { plugins: [{ plugin: nonroot, exceptions }] } };
      const pipeline = await createPipeline({ webhooks, cluster });
      const outcome = await [...pipeline.reviewers.values()][0]?.review(podRequest({ object }));
      await pipeline.close();
      return outcome?.kind;
    };
    expect(await kindOf(async () => job(true))).to.equal("allow");
    // Older versions of kubectl.
    expect(await kindOf(async () => job())).to.equal("allow");
    expect(await kindOf(async () => job(true), "other")).to.equal("deny");
    expect(await kindOf(async () => ({ metadata: {} }))).to.equal("deny");
    expect(await kindOf(() => Promise.reject(new Error("forbidden")))).to.equal("deny");
  });

  it("ignores the CronJob of a Job that an Eviction names as its owner", async () => {
    const ownedBy = (kind: string, name: string) => ({
      metadata: { ownerReferences: [{ kind, name, controller: true }] },
    });
    const cluster = { get: async () => ownedBy("CronJob", "report") } as unknown as ClusterConnection;
    const exceptions = [{ namespace: "default", name: "report", reason, until: inDays(60) }];
    const plugins = await loadPlugins([{ plugin: nonroot, exceptions }]);
    const request = podRequest({ subResource: "eviction", object: ownedBy("Job", "now") });
    expect(await findCronJob(plugins, request, cluster)).to.equal(undefined);
  });

  it("does not apply to cluster-scoped objects and Namespaces", async () => {
    expect(await enforcementOf([{}], { namespace: "" })).to.equal("enforce");
    const resource = { group: "", version: "v1", resource: "namespaces" };
    // The request for a Namespace has its own name as namespace.
    const request = { resource, name: "mine", namespace: "mine" };
    expect(await enforcementOf([{}], request)).to.equal("enforce");
    expect(await enforcementOf([{}], { ...request, subResource: "finalize" })).to.equal("enforce");
  });

  it("does not apply to resources in `mustReceive`", async () => {
    const strict = definePlugin({
      name: "strict",
      validate: { on: { "*/*/*": ["*"] }, mustReceive: { resources: ["leases"] }, handle() {} },
    })();
    const resource = { group: "coordination.k8s.io", version: "v1", resource: "leases" };
    expect(await enforcementOf([{}], { resource }, strict)).to.equal("enforce");
    expect(await enforcementOf([{}], {}, strict)).to.equal("audit");
  });

  it("is logged at startup if it has expired", async () => {
    const log = createRecordingLogger();
    const exceptions = [{ namespace: "legacy-*", reason, until: inDays(-1) }];
    await loadPlugins([{ plugin: nonroot, exceptions }], log);
    expect(log.lines).to.have.length(1);
    expect(log.lines[0]).to.deep.include({ level: "warn", plugin: "nonroot", ...exceptions[0] });
  });

  it("is rejected without a reason or a valid date", async () => {
    for (const [exception, pointer] of [
      [{ until: undefined }, ""],
      [{ until: "2027-11-31" }, "/until"],
      [{ reason: "" }, "/reason"],
    ] as const) {
      const exceptions = [{ namespace: "a", reason, until: "2027-01-31", ...exception }] as never;
      const error = await loadPlugins([{ plugin: nonroot, exceptions }]).catch((e: unknown) => e);
      expect(error).to.be.instanceOf(ConfigurationError);
      expect((error as ConfigurationError).issues.map((issue) => issue.pointer)).to.include(
        `/webhooks/pods.example.com/plugins/0/exceptions/0${pointer}`,
      );
    }
  });
});
