import { setImmediate } from "node:timers/promises";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createSyncLoop } from "./wait.ts";

/** Longer than the timeout of a test. */
const HOUR_MS = 3_600_000;

describe("createSyncLoop(signal)", () => {
  it("syncs at once, and again after the delay that the sync returns", async () => {
    const closing = new AbortController();
    let count = 0;
    const running = createSyncLoop(closing.signal).run(async () => {
      if (++count < 3) return 1;
      closing.abort();
      return HOUR_MS;
    });
    expect(count).to.equal(1);
    await running;
    expect(count).to.equal(3);
  });

  it("syncs once more after it was woken during a sync", async () => {
    const closing = new AbortController();
    const loop = createSyncLoop(closing.signal);
    let count = 0;
    const running = loop.run(async () => {
      count++;
      return HOUR_MS;
    });
    loop.wake();
    loop.wake();
    expect(count).to.equal(1);
    await setImmediate();
    closing.abort();
    await running;
    expect(count).to.equal(2);
  });

  it("waits for the initial delay, unless it's woken", async () => {
    const closing = new AbortController();
    const loop = createSyncLoop(closing.signal);
    let count = 0;
    const sync = async () => {
      count++;
      closing.abort();
      return HOUR_MS;
    };
    const running = loop.run(sync, { initialDelayMs: HOUR_MS });
    await setImmediate();
    expect(count).to.equal(0);
    loop.wake();
    await running;
    expect(count).to.equal(1);
  });
});
