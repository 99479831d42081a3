import { expect } from "chai";
import { describe, it } from "mocha";
import { settled } from "../../../test/fake-clock.ts";
import { createForbiddenError, createRecordedCluster, type RecordedCluster } from "../../../test/recorded-cluster.ts";
import { type Handler, plugin, podRequest } from "../../../test/reviews.ts";
import { namespace } from "../../../test/scripted-cluster.ts";
import { until } from "../../../test/servers.ts";
import { ConfigurationError, GatewrightError } from "../../diagnostics/errors.ts";
import type { DeepReadonly, KubernetesObject } from "../../k8s/object.ts";
import type { Plugin } from "../../plugin/define-plugin.ts";
import { createPipeline } from "../../server/pipeline.ts";
import { startWebhooks } from "../../server/start-webhooks.ts";
import type { ClusterSource } from "./open-cluster.ts";

const validate: Handler = () => {};
const reads = { "v1/namespaces": ({ metadata }: DeepReadonly<KubernetesObject>) => metadata?.name };

const startPipeline = (plugins: readonly Plugin[], cluster?: ClusterSource) =>
  createPipeline({ webhooks: { "pods.example.com": { plugins } }, cluster });

/**
 * Reviews one request with a plugin that can read and write objects. Returns the outcome and the calls to the cluster.
 */
async function reviewWith(handle: Handler) {
  const cluster = createRecordedCluster();
  cluster.objects["a"] = namespace("a", "1");
  const writes = { "v1/configmaps": ["create"] };
  const sideEffects = "NoneOnDryRun";
  const testPlugin = plugin("one", { validate: handle, reads, writes, sideEffects });
  const pipeline = await startPipeline([testPlugin], cluster);
  await settled();
  const reviewer = pipeline.reviewers.get("/validate/pods.example.com");
  const outcome = await reviewer?.review(podRequest());
  await pipeline.close();
  return { outcome, calls: cluster.calls };
}

const metadata = { name: "c", namespace: "a" };
const configMap = { apiVersion: "v1", kind: "ConfigMap", metadata } as const;

describe("createPipeline({ webhooks, cluster })", () => {
  it("does not connect if no plugin needs the cluster", async () => {
    const pipeline = await startPipeline([plugin("idle", { validate })], () => {
      throw new Error("it was called");
    });
    expect(await pipeline.unready()).to.deep.equal([]);
    await pipeline.close();
  });

  it("rejects plugins that need a cluster if there is none, before it calls any setup()", async () => {
    let setUps = 0;
    const parts = { validate, setup: () => setUps++ };
    const error = await startPipeline([
      plugin("idle", parts),
      plugin("quota", { ...parts, reads, writes: { "v1/resourcequotas": ["create"] } }),
    ]).catch((input: unknown) => input);
    expect(error).to.be.instanceOf(ConfigurationError);
    expect((error as ConfigurationError).issues).to.deep.equal([
      {
        code: "GW_CONFIG_INVALID",
        pointer: "/webhooks/pods.example.com/plugins/1",
        message:
          'plugin "quota" needs a cluster for v1/namespaces, v1/resourcequotas: ' +
          "add cluster: {} to defineConfig() from @gatewright/server, or to gatewright.yaml",
      },
    ]);
    expect(setUps).to.equal(0);
  });

  it("connects before the plugins' setup(), and disconnects after their close()", async () => {
    const order: string[] = [];
    const cluster = createRecordedCluster();
    const close = async () => void order.push("cluster closed");
    const source = () => (order.push("connected"), { ...cluster, close });
    const parts = { setup: () => order.push("set up"), close: () => order.push("closed") };
    const pipeline = await startPipeline([plugin("one", { validate, reads, ...parts })], source);
    await Promise.all([pipeline.close(), pipeline.close()]);
    expect(order).to.deep.equal(["connected", "set up", "closed", "cluster closed"]);
  });

  it("does not close a connection that the caller opened", async () => {
    const cluster = createRecordedCluster();
    const pipeline = await startPipeline([plugin("one", { validate, reads })], cluster);
    await pipeline.close();
    expect(cluster.calls).to.not.include("close");
  });

  it("closes its connection if the setup() of a plugin fails", async () => {
    const cluster = createRecordedCluster();
    const setup = () => {
      throw new Error("no");
    };
    const error = await startPipeline([plugin("one", { validate, reads, setup })], () => cluster).catch(
      (input: unknown) => input,
    );
    expect(error).to.include({ code: "GW_PLUGIN_SETUP" });
    expect(cluster.calls.at(-1)).to.equal("close");
  });

  it("throws GW_CLUSTER_CONFIG with the reason if it cannot connect", async () => {
    const testPlugin = plugin("one", { validate, reads });
    const configError = new GatewrightError("GW_CLUSTER_CONFIG", "there is no context b");
    for (const [cause, message] of [
      [configError, "there is no context b"],
      [new Error("broken"), "cannot connect to the cluster: broken"],
    ] as const) {
      const error = await startPipeline([testPlugin], () => Promise.reject(cause)).catch((e: unknown) => e);
      expect(error).to.include({ code: "GW_CLUSTER_CONFIG", message });
    }
  });

  it("reports stale caches in readiness and metrics until a list succeeds, and counts the API calls", async () => {
    const cluster: RecordedCluster = createRecordedCluster();
    cluster.failing = createForbiddenError();
    const plugins = ["one", "two"].map((name) => plugin(name, { validate, reads }));
    const pipeline = await startPipeline([...plugins, plugin("idle", { validate })], cluster);
    const { registry } = pipeline;
    const values = async (name: string) => {
      const found = await registry.getSingleMetric(`gatewright_${name}`)?.get();
      return found?.values.map(({ value }) => value);
    };
    await settled();
    expect(await pipeline.unready()).to.deep.equal([
      "one (cannot watch v1/namespaces)",
      "two (cannot watch v1/namespaces)",
    ]);
    expect(await values("cluster_cache_stale")).to.deep.equal([1]);
    expect(await values("cluster_cache_synced")).to.deep.equal([0]);
    cluster.failing = undefined;
    cluster.objects["a"] = namespace("a", "1");
    await until("the pipeline is ready", async () => (await pipeline.unready()).length === 0);
    expect(await values("cluster_cache_stale")).to.deep.equal([0]);
    expect(await values("cluster_cache_synced")).to.deep.equal([1]);
    expect(await values("cluster_cache_objects")).to.deep.equal([2]);
    expect(await values("cluster_cache_lists_total")).to.deep.equal([2]);
    const calls = await registry.getSingleMetric("gatewright_cluster_calls_total")?.get();
    expect(calls?.values.map(({ labels }) => labels)).to.deep.include.members([
      { resource: "v1/namespaces", verb: "list", code: "403" },
      { resource: "v1/namespaces", verb: "list", code: "2xx" },
      { resource: "v1/namespaces", verb: "watch", code: "2xx" },
    ]);
    await pipeline.close();
  });
});

describe("context.cluster", () => {
  it("reads from the cache, and writes to the API server", async () => {
    const { outcome, calls } = await reviewWith(async (_request, { cluster, warn }) => {
      const found = await cluster.get("v1/namespaces", "a");
      warn(found as string);
      await cluster.create("v1/configmaps", configMap);
    });
    expect(outcome).to.deep.include({ kind: "allow", warnings: ["a"] });
    expect(calls).to.deep.equal(["list v1/namespaces", "watch v1/namespaces", "create v1/configmaps"]);
  });

  it("fails the review after an undeclared call, even if the plugin catches the exception", async () => {
    const { outcome } = await reviewWith(async (_request, { cluster }) => {
      try {
        await cluster.get("v1/secrets", "s", { namespace: "a" });
      } catch {}
    });
    expect(outcome?.kind).to.equal("error");
    expect(outcome?.errors[0]?.code).to.equal("GW_UNDECLARED_ACCESS");
  });

  it("fails the review with GW_CLUSTER if the API server rejects a call", async () => {
    const cluster = createRecordedCluster();
    const handle: Handler = (_request, context) => context.cluster.get("v1/namespaces", "a");
    const pipeline = await startPipeline([plugin("one", { validate: handle, reads })], cluster);
    cluster.failing = createForbiddenError();
    const outcome = await pipeline.reviewers.get("/validate/pods.example.com")?.review(podRequest());
    expect(outcome?.errors[0]?.code).to.equal("GW_CLUSTER");
    await pipeline.close();
  });
});

describe("context.can", () => {
  const action = { verb: "get", resource: "v1/secrets" };
  const getCanErrors = async (input: unknown, cluster?: ClusterSource) => {
    const handle: Handler = async (_request, { can }) => void (await can(input as never));
    const pipeline = await startPipeline([plugin("one", { validate: handle })], cluster);
    const outcome = await pipeline.reviewers.get("/validate/pods.example.com")?.review(podRequest());
    await pipeline.close();
    return outcome?.errors.map(({ code, cause }) => `${code} ${String(cause)}`).join();
  };

  it("connects on first use, and disconnects when the pipeline closes", async () => {
    const cluster = createRecordedCluster();
    expect(await getCanErrors(action, () => cluster)).to.equal("");
    expect(cluster.calls).to.deep.equal(["create authorization.k8s.io/v1/subjectaccessreviews", "close"]);
  });

  it("retries after a failure to connect", async () => {
    const handle: Handler = async (_request, { can }) => void (await can(action));
    let attempts = 0;
    const started = await startWebhooks(
      {
        webhooks: { "pods.example.com": { plugins: [plugin("one", { validate: handle })] } },
        log: "silent",
        cluster: async () => (attempts++ === 0 ? Promise.reject(new Error("down")) : createRecordedCluster()),
      },
      { isSelfRegistering: false },
    );
    const review = () => started.review("/validate/pods.example.com", podRequest());
    const kinds = [(await review()).kind, (await review()).kind, (await review()).kind];
    await started.close();
    expect([...kinds, attempts]).to.deep.equal(["error", "allow", "allow", 2]);
  });

  it("fails the review if the server has no cluster", async () => {
    expect(await getCanErrors(action)).to.match(/^GW_CLUSTER_CONFIG .*add cluster: \{\} to defineConfig\(\)/);
  });

  it("fails the review for an invalid action, and shows the correct form", async () => {
    for (const [invalid, advice] of [
      [{ resource: "v1/pod" }, 'resource: "v1/pods"'],
      [{ resource: "deployments" }, 'resource: "apps/v1/deployments"'],
      [{ verb: "GET" }, "a lowercase verb"],
      [{ subresource: "log" }, "has no key subresource"],
      [{ path: "/metrics" }, "with a path has no key resource"],
      [{ resource: undefined, path: "metrics" }, "begins with a slash"],
      [{ user: "bob" }, "has no key user"],
      [{ as: undefined }, "has an empty subject"],
      [{ as: "bob" }, "has an empty subject"],
      [{ as: { groups: [] } }, "has an empty subject"],
      [{ as: { username: "", groups: ["a"] } }, "has an empty subject"],
      [{ as: { user: "bob" } }, "has no key as.user"],
      [{ as: { groups: "admins" } }, "a list of names in as.groups"],
      [{ as: { serviceAccount: "web" } }, "needs a name in as.serviceAccount and in as.namespace"],
      [{ as: { serviceAccount: "", namespace: "shop" } }, "needs a name in as.serviceAccount"],
      [{ as: { serviceAccount: "web", namespace: "shop", username: "bob" } }, "has no key as.username"],
      [{ as: { username: "system:serviceaccount:web" } }, "an incomplete service account"],
    ] as const) {
      const error = await getCanErrors({ ...action, ...invalid }, createRecordedCluster());
      expect(error).to.include("GW_INVALID_ARGUMENT").and.include(advice);
    }
  });
});
