import { once } from "node:events";
import { readFile } from "node:fs/promises";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { join } from "node:path";
import { text as readText } from "node:stream/consumers";
import { type AdmissionRequest, createServer, defineConversion, definePlugin, type Server } from "@gatewright/core";
import { connectCluster } from "@gatewright/kubernetes";
import { startTcpProxy } from "@gatewright/test-helpers";
import { creates } from "@gatewright/testing";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { afterEach, before, describe, it } from "mocha";
import { createRegistration } from "../../../packages/core/test/registration.ts";
import { type Cluster, getSharedCluster } from "./shared-control-plane.ts";
import { getDevelopmentTls } from "./test-fixture.ts";

const CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
const API_SERVICES = "/apis/apiregistration.k8s.io/v1/apiservices";
const MONITORS = "optional.example.com/v2/monitors";
const USAGES = "aggregated.example.com/v1/usages";

/** Reports a rollout, in which a server must also pass its self-test to become ready: the strictest case. */
const rollout = createRegistration({ isRollingOut: async () => true });

describe("an optional resource that the API server cannot serve", () => {
  let cluster: Cluster;
  const closers: (() => Promise<unknown>)[] = [];
  before(async () => {
    cluster = await getSharedCluster();
  });
  afterEach(async () => {
    for (const close of closers.splice(0).toReversed()) await close();
  });

  const readCa = () => readFile(join(cluster.folder, "tls", "ca.crt"));

  async function create(path: string, body: object): Promise<void> {
    const { status, text } = await cluster.plane.request(path, { body });
    expect(status, text).to.equal(201);
  }

  async function listen(options: Parameters<typeof createServer>[0]): Promise<Server> {
    const tls = getDevelopmentTls(cluster);
    const server = await createServer({ port: 0, log: "silent", tls, shutdown: { gracePeriodSeconds: 0 }, ...options });
    closers.push(() => server.close());
    return server;
  }

  /** Starts a server with a plugin that reads the object `a` of a resource, and a plugin that reads nothing. */
  async function startReader(resource: string, { cache = true } = {}) {
    let failure: unknown;
    const reader = definePlugin({
      name: "reader",
      reads: { [resource]: { keep: () => "found", optional: true, cache } },
      validate: {
        on: { "v1/pods": ["CREATE"] },
        async handle(_, { cluster: reads, warn }) {
          const found = await reads.get(resource, "a").catch((error: unknown) => {
            failure = error;
            throw error;
          });
          warn(String(found));
        },
      },
    });
    const other = definePlugin({ name: "other", validate: { on: { "v1/pods": ["CREATE"] }, handle() {} } });
    const server = await listen({
      cluster: () => connectCluster({ kubeconfig: cluster.plane.kubeconfig }),
      registration: async () => rollout,
      webhooks: { "reader.example.com": { plugins: [reader()] }, "other.example.com": { plugins: [other()] } },
    });
    const ca = await readCa();
    const call = async (path: string, body?: object) => {
      const options = {
        ca,
        agent: false,
        method: body ? "POST" : "GET",
        headers: { "content-type": "application/json" },
      };
      const sent = request(`${server.url}${path}`, options).end(body && JSON.stringify(body));
      const [response] = (await once(sent, "response")) as [IncomingMessage];
      return { status: response.statusCode, text: await readText(response) };
    };
    const review = (plugin: string) => {
      const { path = "" } = server.endpoints.find(({ plugins }) => plugins.includes(plugin)) ?? {};
      const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "web" }, spec: { containers: [] } };
      const admission: AdmissionRequest = creates(pod);
      return call(path, { apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", request: admission });
    };
    return {
      review,
      async expectOnlyReadsToFail(): Promise<void> {
        await waitUntil(async () => (await call("/readyz")).status === 200, { what: "readiness", timeoutMs: 30_000 });
        // A plugin error results in HTTP 500, so that the webhook's failurePolicy applies.
        expect(await review("reader")).to.include({ status: 500 });
        expect(String(failure)).to.include(`the API server cannot serve the optional resource ${resource}`);
        expect(await review("other")).to.include({ status: 200 });
        expect(await call("/readyz")).to.include({ status: 200 });
      },
    };
  }

  it("keeps the server ready and fails only its plugin's reads, until its conversion webhook is back", async () => {
    // The proxy has no target yet, so the conversion webhook is down.
    const proxy = await startTcpProxy();
    closers.push(() => proxy.close());
    const identity = (monitor: never) => monitor;
    const versions = { v1: { toHub: identity, fromHub: identity } };
    const conversions = [
      defineConversion({ resource: "optional.example.com/monitors", kind: "Monitor", hub: "v2", versions }),
    ];
    const converter = await listen({ webhooks: {}, conversions });
    const url = `https://127.0.0.1:${proxy.port}${converter.conversions[0]?.path}`;
    const schema = { openAPIV3Schema: { type: "object" } };
    await create(CRDS, {
      metadata: { name: "monitors.optional.example.com" },
      spec: {
        group: "optional.example.com",
        scope: "Cluster",
        names: { plural: "monitors", kind: "Monitor" },
        // Monitors are stored as v1 and read as v2, so every read needs the conversion webhook.
        versions: ["v1", "v2"].map((name) => ({ name, served: true, storage: name === "v1", schema })),
        conversion: {
          strategy: "Webhook",
          webhook: {
            conversionReviewVersions: ["v1"],
            clientConfig: { url, caBundle: (await readCa()).toString("base64") },
          },
        },
      },
    });
    closers.push(() => cluster.plane.request(`${CRDS}/monitors.optional.example.com`, { method: "DELETE" }));
    const body = { apiVersion: "optional.example.com/v1", kind: "Monitor", metadata: { name: "a" } };
    const path = "/apis/optional.example.com/v1/monitors";
    await waitUntil(async () => (await cluster.plane.request(path, { body })).status === 201, { what: "the CRD" });

    const readers = [await startReader(MONITORS), await startReader(MONITORS, { cache: false })];
    for (const reader of readers) await reader.expectOnlyReadsToFail();

    proxy.target = converter.port;
    for (const { review } of readers) {
      await waitUntil(async () => (await review("reader")).text.includes("found"), { what: "the Monitor" });
    }
  });

  it("keeps the server ready and fails only its plugin's reads, until its broken APIService is removed", async () => {
    const name = "v1.aggregated.example.com";
    await create(API_SERVICES, {
      metadata: { name },
      spec: {
        group: "aggregated.example.com",
        version: "v1",
        // This Service doesn't exist, so the API server responds with 503 for the whole group.
        service: { namespace: "default", name: "missing" },
        groupPriorityMinimum: 100,
        versionPriority: 100,
      },
    });
    const remove = () => cluster.plane.request(`${API_SERVICES}/${name}`, { method: "DELETE" });
    closers.push(remove);
    await waitUntil(async () => (await cluster.plane.request(`/apis/${USAGES}`)).status === 503, { what: "the API" });
    const reader = await startReader(USAGES);
    await reader.expectOnlyReadsToFail();

    await remove();
    await waitUntil(async () => (await reader.review("reader")).status === 200, { what: "the removal" });
  });
});
