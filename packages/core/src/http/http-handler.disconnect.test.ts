import { once } from "node:events";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { createReview, plugin } from "../../test/reviews.ts";
import { type Connection, createLatch, type Latch, post, until, useServers, WEBHOOK } from "../../test/servers.ts";
import { stopClock } from "../../test/stopped-clock.ts";

const PATH = `/mutate/${WEBHOOK}`;

/** Ways in which a client can close its connection. */
const waysToDisconnect: Record<string, (connection: Connection) => void> = {
  "closes its side": (connection) => void connection.end(),
  "resets the connection": (connection) => connection.reset(),
};

describe("createHttpHandler(options): a client that closes its connection", () => {
  const start = useServers();
  const unhandled: unknown[] = [];
  const recordUnhandled = (reason: unknown) => unhandled.push(reason);
  let held: Latch;
  let entered: Latch;
  let finished: Latch;
  beforeEach(() => {
    stopClock();
    [held, entered, finished] = [createLatch(), createLatch(), createLatch()];
    process.prependListener("unhandledRejection", recordUnhandled);
  });
  afterEach(() => {
    process.off("unhandledRejection", recordUnhandled);
    expect(unhandled.splice(0)).to.deep.equal([]);
  });

  const slow = plugin("slow", {
    mutate: async ({ object }, { deny }) => {
      entered.open();
      await held.passed;
      object.metadata.labels["late"] = "1";
      deny("too late");
      finished.open();
    },
  });

  for (const [how, disconnect] of Object.entries(waysToDisconnect)) {
    it(`calls no plugin and logs nothing if the client ${how} before the end of its request`, async () => {
      const server = await start([slow]);
      const connection = await server.connect();
      const whole = post(PATH, createReview());
      connection.write(whole.slice(0, -100));
      // This response shows that the server has read the head of the first request.
      await server.call("/healthz");
      disconnect(connection);
      await once(connection.resume(), "close");
      await server.call("/healthz");
      expect(server.log.written()).to.deep.equal([]);
      expect(await Promise.race([entered.passed, Promise.resolve("no plugin")])).to.equal("no plugin");
    });

    it(`finishes the review without an error if the client ${how} during the review`, async () => {
      const server = await start([slow]);
      const connection = await server.connect();
      connection.write(post(PATH, createReview()));
      await entered.passed;
      disconnect(connection);
      if (how !== "closes its side") await once(connection.resume(), "close");
      await server.call("/healthz");
      held.open();
      await finished.passed;
      await until("the denial is logged", () => server.log.written().length > 0);
      await server.call("/healthz");
      const lines = server.log.written().map(({ level, message }) => `${level} ${message}`);
      expect(lines).to.deep.equal(["info denied"]);
    });
  }

  it("logs only the mutation if the client closes the connection during a large response", async () => {
    const wordy = plugin("wordy", {
      mutate: ({ object }) => void (object["large"] = "x".repeat(8 * 1024 * 1024)),
    });
    const server = await start([wordy]);
    const connection = await server.connect();
    connection.write(post(PATH, createReview()));
    await once(connection, "data");
    connection.pause();
    connection.reset();
    await once(connection, "close");
    await server.call("/healthz");
    expect(server.log.written().map(({ message }) => message)).to.deep.equal(["changed"]);
  });
});
