import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { join } from "node:path";
import { text as readText } from "node:stream/consumers";
import { createServer, definePlugin, type Server } from "@gatewright/core";
import { connectCluster } from "@gatewright/kubernetes";
import { creates } from "@gatewright/testing";
import { type ControlPlane, startControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, afterEach, before, describe, it } from "mocha";
import { createRegistration } from "../../../packages/core/test/registration.ts";

const CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
const schema = { openAPIV3Schema: { type: "object" } };
/** Widgets are stored as v1, and read as v2. */
const toVersions = (served: boolean) => [
  { name: "v1", served: true, storage: true, schema },
  { name: "v2", served, storage: false, schema },
];
const deadWebhook = { conversionReviewVersions: ["v1"], clientConfig: { url: "https://127.0.0.1:1" } };

const FAULTS = {
  deleted: { method: "DELETE" },
  unserved: { method: "PATCH", body: { spec: { versions: toVersions(false) } } },
  unconverted: { method: "PATCH", body: { spec: { conversion: { strategy: "Webhook", webhook: deadWebhook } } } },
} as const;

describe("a cached custom resource that another team breaks", () => {
  let plane: ControlPlane;
  const servers: Server[] = [];
  /** The Widgets that a reconciler was told are gone. */
  const reconciledDeletions: string[] = [];
  before(async () => {
    plane = await startControlPlane({ controllerManager: false });
  });
  afterEach(async () => {
    for (const server of servers.splice(0)) await server.close();
    reconciledDeletions.length = 0;
  });
  after(() => plane.stop());

  async function install(group: string): Promise<void> {
    const names = { plural: "widgets", kind: "Widget" };
    const spec = { group, scope: "Cluster", names, versions: toVersions(true) };
    await plane.request(CRDS, { body: { metadata: { name: `widgets.${group}` }, spec } });
    const repair = { spec: { ...spec, conversion: null } };
    await plane.request(`${CRDS}/widgets.${group}`, { method: "PATCH", body: repair });
    const body = { apiVersion: `${group}/v1`, kind: "Widget", metadata: { name: "a" } };
    await waitUntil(async () =>
      [201, 409].includes((await plane.request(`/apis/${group}/v1/widgets`, { body })).status),
    );
  }

  async function startReplica(resource: string, role: "replacement" | "rollout" | "manually registered") {
    const on = { "v1/configmaps": ["CREATE"] } as const;
    const reads = { [resource]: () => ({}) };
    const get = definePlugin({
      name: "get",
      reads,
      validate: { on, handle: async (_, { cluster }) => void (await cluster.get(resource, "a")) },
    });
    const list = definePlugin({
      name: "list",
      reads,
      validate: { on, handle: async (_, { cluster }) => void (await cluster.list(resource)) },
      reconcile: {
        resource,
        handle({ name, object }) {
          if (object === undefined) reconciledDeletions.push(name);
        },
      },
    });
    const plugins = [get(), list(), definePlugin({ name: "other", validate: { on, handle() {} } })()];
    const isRollingOut = async () => role === "rollout";
    const server = await createServer({
      port: 0,
      log: "silent",
      metrics: { port: 0 },
      tls: { development: { folder: join(plane.dir, "tls") } },
      shutdown: { gracePeriodSeconds: 0 },
      cluster: () => connectCluster({ kubeconfig: plane.kubeconfig }),
      leaderElection: { namespace: "default" },
      ...(role !== "manually registered" && {
        registration: async () => createRegistration({ isRollingOut }),
      }),
      webhooks: Object.fromEntries(plugins.map((plugin) => [`${plugin.name}.example.com`, { plugins: [plugin] }])),
    });
    servers.push(server);
    const call = async (path: string, body?: object) => {
      const options = { method: body ? "POST" : "GET", headers: { "content-type": "application/json" } };
      const sent = request(server.url + path, { ...options, agent: false, rejectUnauthorized: false });
      const [response] = (await once(sent.end(JSON.stringify(body)), "response")) as [IncomingMessage];
      return { status: response.statusCode, text: await readText(response) };
    };
    const admission = creates({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a" } });
    const review = { apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", request: admission };
    return {
      readyz: async () => (await call("/readyz")).text,
      review: () => Promise.all(server.endpoints.map(async ({ path }) => (await call(path, review)).status)),
      async isStale() {
        const metrics = await (await fetch(`http://127.0.0.1:${server.metricsPort}/metrics`)).text();
        return metrics.includes(`gatewright_cluster_cache_stale{resource="${resource}"} 1`);
      },
    };
  }

  const untilReady = ({ readyz }: Awaited<ReturnType<typeof startReplica>>) =>
    waitUntil(async () => (await readyz()) === "ok", { what: "readiness", timeoutMs: 90_000 });

  for (const [name, fault] of Object.entries(FAULTS)) {
    it(`fails only its reads while it's ${name}, and stops only rollouts`, async () => {
      const group = `${name}.example.com`;
      const resource = `${group}/v2/widgets`;
      await install(group);
      const running = await startReplica(resource, "manually registered");
      await untilReady(running);

      expect(await plane.request(`${CRDS}/widgets.${group}`, fault)).to.include({ status: 200 });
      await waitUntil(running.isStale, { what: "a stale cache", timeoutMs: 120_000 });
      expect(await running.readyz()).to.equal("ok");
      const waiting = [await startReplica(resource, "rollout"), await startReplica(resource, "manually registered")];
      const replacement = await startReplica(resource, "replacement");
      await untilReady(replacement);
      for (const replica of [running, replacement]) {
        expect(await replica.review()).to.deep.equal([500, 500, 200]);
        expect([await replica.readyz(), await replica.isStale()]).to.deep.equal(["ok", true]);
      }
      for (const { readyz } of waiting) expect(await readyz()).to.include(`cannot watch ${resource}`);
      // Deleting a CRD really deletes its objects.
      if (name !== "deleted") expect(reconciledDeletions).to.deep.equal([]);

      await install(group);
      for (const replica of waiting) await untilReady(replica);
      await waitUntil(async () => (await replacement.review()).join() === "200,200,200", { timeoutMs: 90_000 });
    });
  }
});
