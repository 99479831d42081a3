import { once } from "node:events";
import { createServer } from "node:http";
import { Agent, type Server as HttpsServer } from "node:https";
import { createFakeCluster } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createReview, plugin } from "../../test/reviews.ts";
import { createLatch, post, until, useServers, WEBHOOK } from "../../test/servers.ts";
import type { ClusterConnection } from "../plugin/connection.ts";
import { definePlugin } from "../plugin/define-plugin.ts";
import { createShutdown } from "./shutdown.ts";

const PATH = `/validate/${WEBHOOK}`;
/** Exceeds the test timeout, so a test fails if the server waits this long. */
const HOUR_IN_SECONDS = 3_600;

describe("server.close()", () => {
  const start = useServers();

  it("keeps serving and stays ready during the grace period, but disables keep-alive", async () => {
    const events: string[] = [];
    const testPlugin = plugin("one", { validate() {}, close: () => events.push("plugin closed") });
    const shutdown = { gracePeriodSeconds: HOUR_IN_SECONDS };
    const server = await start([testPlugin], { shutdown });
    const agent = new Agent({ keepAlive: true });
    try {
      const ready = await server.call("/readyz", { agent });
      expect(ready).to.include({ status: 200 });
      expect(ready.headers["connection"]).to.equal("keep-alive");
      const closed = server.server.close().then(() => events.push("server closed"));
      // If no other replica is ready, kube-proxy sends requests to terminating pods, but only to those that are ready.
      const closing = await server.call("/readyz", { agent });
      expect(closing).to.include({ status: 200 });
      expect(closing.headers["connection"]).to.equal("close");
      const headers = { "Content-Type": "application/json" };
      const review = await server.call(PATH, {
        method: "POST",
        headers,
        body: createReview(),
        agent,
      });
      expect(review.status).to.equal(200);
      expect(review.headers["connection"]).to.equal("close");
      expect(await server.call("/healthz")).to.include({ status: 200 });
      expect(events).to.deep.equal([]);
      // A second call skips the rest of the grace period.
      await server.server.close();
      await closed;
      expect(events).to.deep.equal(["plugin closed", "server closed"]);
    } finally {
      agent.destroy();
    }
  });

  it("finishes open reviews before it closes the plugins, in reverse order", async () => {
    const held = createLatch();
    const entered = createLatch();
    const events: string[] = [];
    const recordingPlugin = (name: string) =>
      plugin(name, {
        validate: async () => {
          entered.open();
          await held.passed;
          events.push(`${name} reviewed`);
        },
        close: () => events.push(`${name} closed`),
      });
    const shutdown = { gracePeriodSeconds: 0, drainSeconds: HOUR_IN_SECONDS };
    const server = await start([recordingPlugin("a"), recordingPlugin("b")], { shutdown });
    const review = server.review(PATH, createReview());
    await entered.passed;
    const closed = server.server.close();
    await until("the server does not accept connections", () =>
      server.call("/healthz").then(
        () => false,
        () => true,
      ),
    );
    expect(events).to.deep.equal([]);
    held.open();
    expect((await review).allowed).to.equal(true);
    await closed;
    expect(events).to.deep.equal(["a reviewed", "b reviewed", "b closed", "a closed"]);
  });

  it("closes connections whose reviews take longer than drainSeconds", async () => {
    const [entered, held] = [createLatch(), createLatch()];
    const stuck = plugin("stuck", {
      validate: () => {
        entered.open();
        return held.passed;
      },
    });
    const server = await start([stuck], {
      shutdown: { gracePeriodSeconds: 0, drainSeconds: 0.05 },
    });
    const review = server.review(PATH, createReview()).catch((error: { code?: string }) => error.code);
    await entered.passed;
    await server.server.close();
    expect(await review).to.equal("ECONNRESET");
    held.open();
  });

  it("does not wait for idle connections", async () => {
    const shutdown = { gracePeriodSeconds: 0, drainSeconds: HOUR_IN_SECONDS };
    const server = await start([plugin("one", { validate() {} })], { shutdown });
    const unused = await server.connect();
    const tcp = await server.connectTcp();
    const used = await server.connect();
    used.write("GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n");
    await once(used, "data");
    const ends = [unused, tcp, used].map((connection) => once(connection.resume(), "close"));
    await server.server.close();
    await Promise.all(ends);
  });

  it("does not wait longer than drainSeconds for incomplete handshakes and requests", async () => {
    const server = await start([plugin("one", { validate() {} })], {
      shutdown: { gracePeriodSeconds: 0, drainSeconds: 0.05 },
    });
    const tcp = await server.connectTcp();
    // The first bytes of a TLS handshake record.
    tcp.write(Buffer.from([0x16, 0x03, 0x01]));
    const half = await server.connect();
    half.write(post(PATH, createReview()).slice(0, -10));
    // Give the server a round trip to read those bytes. Otherwise, it would close both connections at once as unused.
    await server.call("/healthz");
    const ends = [tcp, half].map((connection) => once(connection.resume(), "close"));
    await server.server.close();
    await Promise.all(ends);
  });

  it("releases the Leases while the server still handles requests", async () => {
    const cluster = createFakeCluster({ namespace: "default" });
    const statusesAtRelease: (number | undefined)[] = [];
    let call: (path: string) => Promise<{ status: number | undefined }>;
    const probingCluster: ClusterConnection = {
      ...cluster,
      async update(resource, object, options) {
        const { spec } = object as { spec?: { holderIdentity?: string } };
        if (spec !== undefined && spec.holderIdentity === undefined) {
          statusesAtRelease.push((await call("/healthz")).status);
        }
        return cluster.update(resource, object, options);
      },
    };
    const reconciles = definePlugin({
      name: "reconciles",
      reads: { "v1/namespaces": () => true },
      reconcile: { resource: "v1/namespaces", handle() {} },
    });
    const server = await start([reconciles()], {
      cluster: probingCluster,
      shutdown: { gracePeriodSeconds: 0 },
    });
    ({ call } = server);
    const lease = () =>
      cluster.get("coordination.k8s.io/v1/leases", "gatewright-reconciles", {
        namespace: "default",
      });
    await until("the server leads", async () => (await lease()) !== undefined);
    await server.server.close();
    expect(statusesAtRelease).to.deep.equal([200]);
    expect((await lease())?.["spec"]).to.not.have.property("holderIdentity");
  });
});

describe("createShutdown(options, whileServing)", () => {
  it("closes the server even if whileServing rejects", async () => {
    const http = createServer().listen(0, "127.0.0.1");
    await once(http, "listening");
    const shutdown = createShutdown({ gracePeriodSeconds: 0 }, () =>
      Promise.reject(new Error("failed to release a Lease")),
    );
    // A plain HTTP server needs no certificate, and has all the methods that the shutdown calls.
    const server = http as HttpsServer;
    shutdown.watch(server);
    await shutdown.close(server);
    expect(http.listening).to.equal(false);
  });
});
