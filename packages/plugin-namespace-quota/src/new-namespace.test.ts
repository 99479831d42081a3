import { mock } from "node:test";
import { ClusterError, createWebhooks, type KubernetesObject } from "@gatewright/core";
import { admit, createFakeCluster, createPipeline, creates } from "@gatewright/testing";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import plugin from "./index.ts";
import { getReviewedOperations } from "./reviewed-operations.ts";

type FakeCluster = ReturnType<typeof createFakeCluster>;
type Rule = Parameters<typeof plugin>[0]["rules"][number];

const NOW = Date.parse("2026-06-01T00:00:00Z");
const ago = (seconds: number) => new Date(NOW - seconds * 1_000).toISOString();

const object = (kind: string, name: string, ageSeconds: number, namespace = "shop"): KubernetesObject => ({
  apiVersion: "v1",
  kind,
  metadata: {
    name,
    ...(kind !== "Namespace" && { namespace }),
    creationTimestamp: ago(ageSeconds),
    labels: { "app.kubernetes.io/managed-by": "gatewright" },
  },
});
const shop = (ageSeconds: number) => object("Namespace", "shop", ageSeconds);
const managed = (kind: string, ageSeconds: number, namespace?: string) =>
  object(kind, "gatewright-quota", ageSeconds, namespace);
const lease = (ageSeconds: number) => ({
  ...object("Lease", "gatewright-namespace-quota", ageSeconds, "hooks"),
  apiVersion: "coordination.k8s.io/v1",
});
const createCluster = (objects: KubernetesObject[]) => createFakeCluster({ namespace: "hooks", objects });

const configMap = object("ConfigMap", "a", 0);
const pod = { ...object("Pod", "a", 0), spec: { containers: [{ name: "a", image: "nginx" }] } };
const claim = { ...object("PersistentVolumeClaim", "a", 0), spec: {} };
const quota = { configmaps: 2 };
const rangeOf = (type: string) => ({ limits: [{ type, max: { memory: "1Gi" } }] });
const limitRange = rangeOf("Container");
const toWebhooks = (rule: Rule) => ({ "quota.example.com": { plugins: [plugin({ rules: [rule] })] } });

/** Starts a replica, and returns whether it delays the creation of an object. */
async function isDelayed(created: KubernetesObject, rule: Rule, cluster: FakeCluster): Promise<boolean> {
  const pipeline = await createPipeline({ webhooks: toWebhooks(rule), cluster, reconcile: false });
  try {
    const { allowed, status } = await admit(pipeline, creates(created));
    if (!allowed) expect(status?.code, status?.message).to.equal(429);
    return !allowed;
  } finally {
    await pipeline.close();
  }
}

describe("namespace-quota: which writes wait", () => {
  beforeEach(() => mock.timers.enable({ apis: ["Date"], now: NOW }));
  afterEach(() => mock.timers.reset());

  describe("in a namespace that is older than the replica", () => {
    const other = object("Namespace", "other", 900);
    const cases: [name: string, objects: KubernetesObject[], waits: boolean][] = [
      ["it's the first one after the installation", [shop(30), lease(60)], true],
      ["the Lease is elsewhere, and a quota is older", [shop(30), other, managed("ResourceQuota", 60, "other")], true],
      ["the Lease is elsewhere, and a range is older", [shop(30), other, managed("LimitRange", 60, "other")], true],
      ["it's older than the Lease", [shop(30), lease(20)], false],
      ["it's older than a reinstallation", [shop(30), lease(20), other, managed("ResourceQuota", 60, "other")], false],
      ["the plugin has never run", [shop(30)], false],
      ["it's more than ten minutes old", [shop(601), lease(900)], false],
    ];
    for (const [name, objects, waits] of cases) {
      it(`${waits ? "delays" : "admits"} a write if ${name}`, async () => {
        expect(await isDelayed(configMap, { quota }, createCluster(objects))).to.equal(waits);
      });
    }

    it("doesn't read the Lease once the limits are active", async () => {
      const cluster = createCluster([shop(30), lease(60), managed("LimitRange", 20)]);
      const get = () => Promise.reject(new ClusterError("unavailable", { status: 503, reason: "ServiceUnavailable" }));
      expect(await isDelayed(pod, { limitRange }, { ...cluster, get })).to.be.false;
    });
  });

  describe("for a LimitRange", () => {
    for (const [type, expected] of [
      ["Container", ["Pod"]],
      ["Pod", ["Pod"]],
      ["PersistentVolumeClaim", ["PersistentVolumeClaim"]],
      ["example.com/widget", []],
    ] as const) {
      it(`selects and delays ${expected[0] ?? "nothing"} for the type ${type}`, async () => {
        const rule = { limitRange: rangeOf(type) };
        const cluster = createCluster([shop(0)]);
        const pipeline = await createPipeline({ webhooks: toWebhooks(rule), cluster, reconcile: false });
        const delayed: unknown[] = [];
        for (const created of [pod, claim, configMap]) {
          const { status } = await admit(pipeline, creates(created));
          if (status?.code === 429) delayed.push(created.kind);
        }
        await pipeline.close();
        expect(delayed).to.deep.equal(expected);
        const selected = Object.keys(getReviewedOperations({ rules: [{ match: {}, quota: {}, ...rule }] }));
        expect(selected.filter((key) => !/resourcequotas|limitranges/.test(key))).to.deep.equal(
          expected.map((kind) => `v1/${kind.toLowerCase()}s`),
        );
      });
    }

    const cases: [name: string, existing: KubernetesObject, waits: boolean][] = [
      ["the range was just created", managed("LimitRange", 1), true],
      ["the range belonged to an earlier namespace", managed("LimitRange", 40), true],
      ["the range has reached all API servers", managed("LimitRange", 2), false],
      ["a rollout adds the range to a rule whose quota exists", managed("ResourceQuota", 20), false],
    ];
    for (const [name, existing, waits] of cases) {
      it(`${waits ? "delays" : "admits"} a Pod if ${name}`, async () => {
        const cluster = createCluster([shop(30), lease(60), existing]);
        expect(await isDelayed(pod, { quota, limitRange }, cluster)).to.equal(waits);
      });
    }
  });

  for (const aheadSeconds of [3, 180, 3_600]) {
    it(`delays the same writes if the replica's clock is ${aheadSeconds} s ahead`, async () => {
      mock.timers.tick(aheadSeconds * 1_000);
      const verdicts: boolean[] = [];
      for (const ranges of [[], [managed("LimitRange", 1)], [managed("LimitRange", 2)]]) {
        const cluster = createCluster([shop(5), lease(60), ...ranges]);
        const webhooks = await createWebhooks({ webhooks: toWebhooks({ limitRange }), cluster, log: "silent" });
        // Unlike `admit`, this keeps the Pod's `creationTimestamp`.
        verdicts.push((await webhooks.review("/validate/quota.example.com", creates(pod))).denials.length > 0);
        await webhooks.close();
      }
      expect(verdicts).to.deep.equal([true, true, false]);
    });
  }

  describe("while the LimitRange can't be written", () => {
    /** Reconciles a young namespace, and returns the specs of its ResourceQuota and LimitRange. */
    async function reconcileWith(status: number, rule: Rule, ...existing: KubernetesObject[]): Promise<unknown[]> {
      const cluster = createCluster([shop(30), lease(60), ...existing]);
      const failing: FakeCluster = {
        ...cluster,
        async create(...args) {
          if (JSON.stringify(args[1]).includes("Container")) throw new ClusterError("failed", { status, reason: "" });
          return cluster.create(...args);
        },
      };
      const pipeline = await createPipeline({ webhooks: toWebhooks(rule), cluster: failing, reconcile: false });
      expect(await pipeline.reconcile().then(() => "no error", String)).to.include("failed");
      await pipeline.close();
      const get = (resource: string) => cluster.get(resource, "gatewright-quota", { namespace: "shop" });
      return [(await get("v1/resourcequotas"))?.["spec"], (await get("v1/limitranges"))?.["spec"]];
    }
    const memory = { "requests.memory": "8Gi" };

    it("creates the quota that writes wait for after a restart", async () => {
      expect(await reconcileWith(422, { quota: memory, limitRange })).to.deep.equal([{ hard: memory }, undefined]);
    });

    it("doesn't add a limit that needs the range's defaults to an existing quota", async () => {
      const spec = { hard: { pods: "5" } };
      const existing = { ...managed("ResourceQuota", 20), spec };
      expect(await reconcileWith(422, { quota: memory, limitRange }, existing)).to.deep.equal([spec, undefined]);
    });

    it("ends the wait with an empty range only if the API server finds the range invalid", async () => {
      expect(await reconcileWith(422, { limitRange })).to.deep.equal([undefined, { limits: [] }]);
      expect(await reconcileWith(503, { limitRange })).to.deep.equal([undefined, undefined]);
    });
  });
});
