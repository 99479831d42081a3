import { createFakeCluster } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { settled } from "../../../test/fake-clock.ts";
import { createRecordingLogger } from "../../../test/log-recorder.ts";
import { createRegistration } from "../../../test/registration.ts";
import { namespace } from "../../../test/scripted-cluster.ts";
import { getPlain, until, useServers } from "../../../test/servers.ts";
import { definePlugin } from "../../plugin/define-plugin.ts";
import type { AnyReconcileHook } from "../../plugin/reconcile-types.ts";
import { createPipeline, type PipelineOptions } from "../../server/pipeline.ts";

const LEASES = "coordination.k8s.io/v1/leases";

/** Returns a plugin that only reconciles, and records its calls. */
function createRecordingReconciler() {
  const events: string[] = [];
  const handle: AnyReconcileHook["handle"] = async ({ name }, { state, signal }) => {
    events.push(`reconcile ${name}: ${String(state)}`);
    if (name !== "hangs") return;
    await new Promise((resolve) => signal.addEventListener("abort", resolve));
    events.push("aborted");
    throw signal.reason;
  };
  const plugin = definePlugin({
    name: "reconciler",
    reads: { "v1/namespaces": () => true },
    setup: () => (events.push("setup"), "state"),
    close: () => void events.push("close"),
    reconcile: { resource: "v1/namespaces", handle },
  })();
  return { events, plugin };
}

async function startPipeline(more: Partial<PipelineOptions> = {}) {
  const { events, plugin } = createRecordingReconciler();
  const cluster = createFakeCluster({ namespace: "default" });
  const pipeline = await createPipeline({
    webhooks: { "a.example.com": { plugins: [plugin] } },
    cluster,
    ...more,
  });
  const leases = async () => (await cluster.list(LEASES)).items;
  return { events, cluster, pipeline, leases };
}

describe("createPipeline({ reconcile, leaderElection })", () => {
  it("holds a Lease and reconciles with the plugin's state, after setup() and before close()", async () => {
    const { events, cluster, pipeline, leases } = await startPipeline();
    expect(pipeline.reviewers.size).to.equal(0);
    await until("the plugin has reconciled", () => events.length === 2);
    await cluster.create(
      "v1/namespaces",
      { ...namespace("hangs", ""), metadata: { name: "hangs" } },
      { fieldManager: "test" },
    );
    await until("the handler hangs", () => events.length === 3);
    const [lease] = await leases();
    expect(lease?.metadata).to.include({ name: "gatewright-reconciler", namespace: "default" });
    expect(lease?.spec)
      .to.have.property("holderIdentity")
      .that.matches(/_[0-9a-f-]{36}$/);
    await pipeline.close();
    expect(events).to.deep.equal(["setup", "reconcile default: state", "reconcile hangs: state", "aborted", "close"]);
    expect((await leases())[0]?.spec).to.not.have.property("holderIdentity");
  });

  it("uses the configured namespace and identity for its Leases", async () => {
    const leaderElection = { namespace: "gatewright", identity: "gatewright-0" };
    const ownNamespace = { apiVersion: "v1", kind: "Namespace", metadata: { name: "gatewright" } };
    const cluster = createFakeCluster({ namespace: "default", objects: [ownNamespace] });
    const { events, pipeline } = await startPipeline({ cluster, leaderElection });
    await until("the plugin has reconciled", () => events.length === 3);
    const lease = await cluster.get(LEASES, "gatewright-reconciler", { namespace: "gatewright" });
    expect(lease?.spec).to.include({ holderIdentity: "gatewright-0" });
    await pipeline.close();
  });

  it("reconciles only on request and without a Lease if `reconcile` is false", async () => {
    const { events, pipeline, leases } = await startPipeline({ reconcile: false });
    await pipeline.reconcile();
    expect(events).to.deep.equal(["setup", "reconcile default: state"]);
    expect(await leases()).to.deep.equal([]);
    await pipeline.close();
  });

  it("rejects reconcile() if the controllers run in the background", async () => {
    const { pipeline } = await startPipeline();
    const error = await pipeline.reconcile().catch((reason: unknown) => reason);
    expect(String(error)).to.equal(
      "Error: reconcile() is not available, because the controllers run in the background",
    );
    await pipeline.close();
  });

  it("logs the writes of a plugin with enforcement warn or audit, and does not send them", async () => {
    const quotas = "v1/resourcequotas";
    const old = {
      apiVersion: "v1",
      kind: "ResourceQuota",
      metadata: { name: "old", namespace: "a" },
    } as const;
    let appliedMetadata: object | undefined;
    const plugin = definePlugin({
      name: "quota",
      reads: { "v1/namespaces": () => true, [quotas]: () => true },
      writes: { [quotas]: ["create", "patch", "delete"] },
      reconcile: {
        resource: "v1/namespaces",
        async handle({ name }, { cluster }) {
          if (name !== "a") return;
          const metadata = { name: "new", namespace: name, managedFields: [] };
          await cluster.apply(quotas, { ...old, metadata });
          appliedMetadata = metadata;
          await cluster.delete(quotas, "old", { namespace: name });
        },
      },
    })();
    for (const enforcement of ["warn", "audit"] as const) {
      const log = createRecordingLogger();
      const a = { apiVersion: "v1", kind: "Namespace", metadata: { name: "a" } };
      const cluster = createFakeCluster({ namespace: "default", objects: [a, old] });
      const pipeline = await createPipeline({
        webhooks: { "a.example.com": { plugins: [{ plugin, enforcement }] } },
        cluster,
        log,
        reconcile: false,
      });
      await pipeline.reconcile();
      await pipeline.close();
      const { items } = await cluster.list(quotas);
      expect(items.map(({ metadata }) => metadata?.name)).to.deep.equal(["old"]);
      // Logging the write has neither changed nor frozen the plugin's object.
      expect(appliedMetadata).to.have.property("managedFields").and.not.be.frozen;
      const lines = log.written().filter(({ message }) => message === "would write, not enforced");
      expect(
        lines.map(({ verb, resource, namespace: namespaceName, name }) => [verb, resource, namespaceName, name]),
      ).to.deep.equal([
        ["apply", quotas, "a", "new"],
        ["delete", quotas, "a", "old"],
      ]);
    }
  });
});

describe("createServer({ plugins that reconcile })", () => {
  const start = useServers();

  it("exposes the reconcile metrics and the required RBAC rules", async () => {
    const { events, plugin } = createRecordingReconciler();
    const { server } = await start([plugin], { cluster: () => createFakeCluster({ namespace: "default" }) });
    await until("the plugin has reconciled", () => events.length === 2);
    const { body } = await getPlain(`http://127.0.0.1:${server.metricsPort}/metrics`);
    expect(body).to.include('gatewright_reconcile_total{plugin="reconciler",result="success"} 1\n');
    expect(body).to.include('gatewright_reconcile_leader{plugin="reconciler"} 1\n');
    expect(server.policyRules.map(({ resources }) => resources[0])).to.deep.equal([
      "namespaces",
      "subjectaccessreviews",
      "leases",
      "leases",
    ]);
    await server.close();
    expect(events.at(-1)).to.equal("close");
  });

  it("requests no Lease if the server does not start", async () => {
    const cluster = createFakeCluster({ namespace: "default" });
    const tls = async () => {
      await settled();
      throw new Error("no certificate");
    };
    const error = await start([createRecordingReconciler().plugin], { cluster, tls }).catch((reason: Error) => reason);
    expect(error).to.have.property("message", "no certificate");
    expect((await cluster.list(LEASES)).items).to.deep.equal([]);
  });
});

describe("a server that connects with a kubeconfig", () => {
  const start = useServers();
  const connect = () => ({ ...createFakeCluster({ namespace: "default" }), usesKubeconfig: true });
  const registration = async () => createRegistration();
  const advice = /leaderElection\.namespace only if no other installation runs/;

  for (const leaderElection of [{}, { identity: "laptop" }]) {
    it(`warns instead of reconciling with leaderElection: ${JSON.stringify(leaderElection)}`, async () => {
      const { events, plugin } = createRecordingReconciler();
      const [cluster, log] = [connect(), createRecordingLogger()];
      const { server } = await start([plugin], { cluster, log, leaderElection });
      await settled();
      await server.close();
      expect(events).to.deep.equal(["setup", "close"]);
      expect((await cluster.list(LEASES)).items).to.deep.equal([]);
      const warnings = log.written().filter(({ message }) => advice.test(message));
      expect(warnings).to.have.length(1);
      expect(warnings[0]).to.include({ level: "warn", plugin: "reconciler" });
    });
  }

  it("fails before setup() if it would register its webhooks", async () => {
    const { events, plugin } = createRecordingReconciler();
    const error = await start([plugin], { cluster: connect, registration }).catch((reason: unknown) => reason);
    expect(error).to.include({ code: "GW_CONFIG_INVALID" });
    expect(String(error)).to.match(advice).and.include('plugin "reconciler"');
    expect(events).to.deep.equal([]);
  });

  it("reconciles if leaderElection.namespace is set", async () => {
    const { events, plugin } = createRecordingReconciler();
    await start([plugin], { cluster: connect, registration, leaderElection: { namespace: "default" } });
    await until("the plugin has reconciled", () => events.length === 2);
  });

  it("registers without the option if no plugin reconciles", async () => {
    const reader = definePlugin({
      name: "reader",
      reads: { "v1/namespaces": () => true },
      validate: { on: { "v1/pods": ["CREATE"] }, handle() {} },
    });
    const { server } = await start([reader()], { cluster: connect, registration });
    expect(server.endpoints).to.have.length(1);
  });
});
