import { Agent } from "node:https";
import { Socket } from "node:net";
import { mock } from "node:test";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { createReview, plugin } from "../../test/reviews.ts";
import { useServers, WEBHOOK } from "../../test/servers.ts";
import { createConnectionAging } from "./connection-age.ts";

describe("createConnectionAging()", () => {
  const start = useServers();
  let now: number;
  beforeEach(() => {
    now = performance.now();
    mock.method(performance, "now", () => now);
  });
  afterEach(() => mock.restoreAll());

  it("closes a connection older than 10 s after its next response, without failing a request", async () => {
    const { call } = await start([plugin("allow", { validate() {} })]);
    const agent = new Agent({ keepAlive: true });
    const review = { method: "POST", headers: { "Content-Type": "application/json" }, body: createReview(), agent };
    const responses = [];
    for (let count = 0; count < 5; count++) {
      const { status, headers } = await call(`/validate/${WEBHOOK}`, review);
      responses.push(`${status} ${headers.connection}`);
      now += 6_000;
    }
    agent.destroy();
    expect(responses).to.deep.equal([
      "200 keep-alive",
      "200 keep-alive",
      "200 close",
      "200 keep-alive",
      "200 keep-alive",
    ]);
  });

  it("retires at most ten connections per second", () => {
    const retireConnection = createConnectionAging();
    const [first, second] = [new Socket(), new Socket()];
    expect([first, second].map(retireConnection)).to.deep.equal([false, false]);
    now += 11_000;
    expect([first, second].map(retireConnection)).to.deep.equal([true, false]);
    now += 101;
    expect(retireConnection(second)).to.equal(true);
  });
});
