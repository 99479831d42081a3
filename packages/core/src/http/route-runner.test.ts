import { Agent } from "node:https";
import { syncBuiltinESMExports } from "node:module";
import { mock } from "node:test";
import { setTimeout as delay, setImmediate as nextTurn } from "node:timers/promises";
import v8 from "node:v8";
import { expect } from "chai";
import type { Middleware } from "koa";
import { describe, it } from "mocha";
import { settled } from "../../test/fake-clock.ts";
import { createReview, plugin } from "../../test/reviews.ts";
import { createLatch, post, readAll, until, useServers, WEBHOOK } from "../../test/servers.ts";
import { stopClock } from "../../test/stopped-clock.ts";
import { CRD_NAME, GROUP, widget, widgets } from "../../test/widgets.ts";

const PATH = `/validate/${WEBHOOK}`;
/** For reviews that a test holds back. They must not time out before the test does. */
const HELD_PATH = `${PATH}?timeout=60s`;
const CONVERT = `/convert/${CRD_NAME}`;
const MIB = 2 ** 20;

const toCall = (body: string) => ({ method: "POST", headers: { "Content-Type": "application/json" }, body });

const conversionReview = JSON.stringify({
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "ConversionReview",
  request: { uid: "u", desiredAPIVersion: `${GROUP}/v2`, objects: [widget("v1", { size: 3 })] },
});

/** Starts a server whose memory budget for reviews is 4 MiB. */
function withSmallHeap<T>(start: () => Promise<T>): Promise<T> {
  mock.method(v8, "getHeapStatistics", () => ({ heap_size_limit: 16 * MIB }));
  syncBuiltinESMExports();
  return start().finally(() => {
    mock.restoreAll();
    syncBuiltinESMExports();
  });
}

describe("a server under load", () => {
  const start = useServers();

  const waits: Record<string, () => Promise<unknown>> = {
    "a resolved promise": () => Promise.resolve(),
    "two turns of the event loop": () => nextTurn().then(() => nextTurn()),
    "a timer": () => delay(2),
  };
  for (const [name, wait] of Object.entries(waits)) {
    it(`responds to probes ahead of queued reviews if a plugin blocks after awaiting ${name}`, async () => {
      const clock = stopClock({ runsWhileIdle: true });
      let reviewed = 0;
      let blockMs = 25;
      const computes = plugin("computes", {
        async validate() {
          await wait();
          clock.block(blockMs);
          reviewed++;
        },
      });
      const server = await start([computes]);
      await server.call("/readyz");
      // The limiter can't know in advance that a handler works after its await, so it learns that from one long review.
      blockMs = 250;
      await server.review(PATH, createReview());
      [reviewed, blockMs] = [0, 25];
      const connections = await Promise.all(Array.from({ length: 40 }, () => server.connect()));
      for (const connection of connections) connection.write(post(PATH, createReview(), "Connection: close\r\n"));
      await until("the first review has ended", () => reviewed > 0);
      // The probe has to wait until the server has accepted these connections.
      const others = Array.from({ length: 40 }, () => server.connectTcp());
      expect((await server.call("/readyz")).status).to.equal(200);
      const reviewedBeforeProbe = reviewed;
      blockMs = 0;
      for (const socket of await Promise.all(others)) socket.destroy();
      for (const response of await Promise.all(connections.map(readAll))) expect(response).to.match(/^HTTP\/1.1 200 /);
      expect(reviewedBeforeProbe).to.be.below(30);
    });
  }

  /** Starts a server in which a review takes up the whole memory budget until `release` is called. */
  async function startBlocked(options = {}) {
    const held = createLatch();
    const reviewed: string[] = [];
    const seen = { bodies: 0, closed: 0 };
    const holds = plugin("holds", {
      async validate({ uid }) {
        reviewed.push(String(uid));
        await held.passed;
      },
    });
    const count: Middleware = ({ req, res }, next) => {
      req.once("end", () => seen.bodies++);
      res.once("close", () => seen.closed++);
      return next();
    };
    const server = await withSmallHeap(() =>
      start([holds], { conversions: [widgets], middleware: [count], ...options }),
    );
    const first = server.call(HELD_PATH, toCall(createReview({ uid: "first" }).padEnd(2 * MIB)));
    await until("the first review runs", () => reviewed.length === 1);
    const release = () => {
      held.open();
      return first;
    };
    return { ...server, reviewed, seen, release };
  }

  it("returns 429 without a review, and keeps the connection, if a review cannot start in time", async () => {
    const { call, release, reviewed, log } = await startBlocked();
    const agent = new Agent({ keepAlive: true });
    const response = await call(`${PATH}?timeout=1s`, { ...toCall(createReview().padEnd(2 * MIB)), agent });
    agent.destroy();
    await release();
    expect(response).to.include({ status: 429, body: "the server is overloaded: the request could not start in time" });
    expect(response.headers).to.include({ connection: "keep-alive" });
    expect(reviewed).to.deep.equal(["first"]);
    expect(log.written()[0]?.message).to.include("overloaded");
  });

  it("skips a queued review whose client has disconnected", async () => {
    const { connect, review, release, reviewed, seen } = await startBlocked();
    const connection = await connect();
    connection.write(post(HELD_PATH, createReview({ uid: "gone" }).padEnd(2 * MIB)));
    await until("the review waits", () => seen.bodies === 2);
    connection.reset();
    await until("the connection is closed", () => seen.closed === 1);
    await release();
    await review(PATH, createReview({ uid: "last" }).padEnd(2 * MIB));
    expect(reviewed).to.deep.equal(["first", "last"]);
  });

  it("handles a large conversion while a review uses the whole memory budget for reviews", async () => {
    const { call, release } = await startBlocked();
    const response = await call(CONVERT, toCall(conversionReview.padEnd(2 * MIB)));
    expect(JSON.parse(response.body).response.result).to.deep.equal({ status: "Success" });
    expect((await release()).status).to.equal(200);
  });

  it("returns 503 for conversions that exhaust their buffers, and still accepts reviews", async () => {
    let received = 0;
    const count: Middleware = ({ req }, next) => {
      req.once("data", () => received++);
      return next();
    };
    const server = await start([plugin("allow", { validate() {} })], {
      conversions: [widgets],
      maxRequestBytes: 10_000,
      middleware: [count],
    });
    const request = post(PATH, createReview().padEnd(10_000), "Connection: close\r\n");
    const reviewing = await server.connect();
    reviewing.write(request.slice(0, -1));
    const converting = await Promise.all(Array.from({ length: 8 }, () => server.connect()));
    const conversion = post(CONVERT, conversionReview.padEnd(5_000), "Connection: close\r\n");
    for (const connection of converting) connection.write(conversion.slice(0, -1));
    await until("the bodies have arrived", () => received === 9);
    for (const connection of [reviewing, ...converting]) connection.write(" ");
    expect(await readAll(reviewing)).to.match(/^HTTP\/1.1 200 /);
    const responses = await Promise.all(converting.map(readAll));
    expect(new Set(responses.map((response) => response.split(" ")[1]))).to.deep.equal(new Set(["200", "503"]));
    expect(responses.join()).to.include("the server is overloaded: request and response bodies use too much memory");
  });

  it("returns 503 for a queued review whose body has had to make room, and finishes the running one", async () => {
    const { call, release, reviewed, seen } = await startBlocked({ maxRequestBytes: 2 * MIB });
    const queued = [];
    for (let count = 1; count <= 4; count++) {
      queued.push(call(HELD_PATH, toCall(createReview({ uid: "queued" }).padEnd(2 * MIB - 1_000 * count))));
      await until("the review waits", () => seen.bodies === count + 1);
    }
    expect((await release()).status).to.equal(200);
    expect((await Promise.all(queued)).map(({ status }) => status)).to.have.members([200, 200, 200, 503]);
    expect(reviewed).to.have.length(4);
  });

  it("lets a huge conversion wait for a huge review, without holding up other requests", async () => {
    const held = createLatch();
    let isHeld = false;
    const holds = plugin("holds", {
      async validate({ uid }) {
        if (uid !== "huge") return;
        isHeld = true;
        await held.passed;
      },
    });
    const { call, review } = await start([holds], { conversions: [widgets] });
    const padding = Array.from({ length: 2 ** 20 }, () => 0);
    const hugeReview = call(
      HELD_PATH,
      toCall(createReview({ uid: "huge", operation: "UPDATE", oldObject: { padding } })),
    );
    await until("the huge review runs", () => isHeld);
    const hugeConversion = toCall(JSON.stringify({ ...JSON.parse(conversionReview), padding }));
    const waiting = call(`${CONVERT}?timeout=60s`, hugeConversion);
    expect((await call(`${CONVERT}?timeout=1s`, hugeConversion)).status).to.equal(429);
    expect((await call(CONVERT, toCall(conversionReview))).status).to.equal(200);
    expect((await review(PATH, createReview())).allowed).to.equal(true);
    held.open();
    expect([(await hugeReview).status, (await waiting).status]).to.deep.equal([200, 200]);
  });

  for (const phase of ["mutate", "validate"]) {
    it(`runs audit mutators in parallel only while their copies fit into the budget, in the ${phase} phase`, async () => {
      const running = { now: 0, most: 0, calls: 0 };
      const mutators = ["a", "b", "c", "d"].map((name) => ({
        enforcement: "audit" as const,
        plugin: plugin(name, {
          async mutate() {
            running.calls++;
            running.most = Math.max(running.most, ++running.now);
            await settled();
            running.now--;
          },
          validate() {},
        }),
      }));
      const { review } = await withSmallHeap(() => start({ [WEBHOOK]: { plugins: mutators } }));
      await review(`/${phase}/${WEBHOOK}`, createReview());
      expect(running).to.include({ most: 4, calls: 4 });
      running.most = 0;
      await review(`/${phase}/${WEBHOOK}`, createReview().padEnd(2 * MIB));
      expect(running).to.include({ most: 1, calls: 8 });
    });
  }
});
