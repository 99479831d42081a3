import { getEventListeners } from "node:events";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createFakeClock, settled } from "../../../test/fake-clock.ts";
import { WorkQueue } from "./work-queue.ts";

const SECOND = 1_000;

/** Starts a queue whose work ends when the test says so. */
function startQueue({ concurrency = 1 } = {}) {
  const clock = createFakeClock();
  const abortController = new AbortController();
  const begun: string[] = [];
  const running = new Map<string, () => void>();
  const work = (key: string) =>
    new Promise<void>((resolve) => {
      begun.push(key);
      running.set(key, resolve);
    });
  const queue = new WorkQueue({ work, concurrency, clock, signal: abortController.signal });
  const finish = async (key: string) => {
    await settled();
    running.get(key)?.();
    running.delete(key);
    await settled();
  };
  const finishAll = async () => {
    for (await settled(); running.size > 0; await settled()) {
      for (const key of running.keys()) await finish(key);
    }
  };
  const end = async () => {
    abortController.abort();
    await finishAll();
    await queue.waitForWorkers();
    expect(clock.waiting()).to.equal(0);
  };
  return { queue, clock, abortController, begun, running, finish, finishAll, end };
}

describe("WorkQueue", () => {
  it("processes a key again if it was added meanwhile, but never twice at the same time", async () => {
    const { queue, begun, finish, finishAll, end } = startQueue({ concurrency: 3 });
    queue.add("a");
    await settled();
    queue.add("a");
    queue.add("a");
    queue.addLowPriority("a");
    await settled();
    expect(begun).to.deep.equal(["a"]);
    await finish("a");
    expect(begun).to.deep.equal(["a", "a"]);
    await finishAll();
    expect(begun).to.deep.equal(["a", "a"]);
    await end();
  });

  it("processes at most the given number of keys in parallel", async () => {
    const { queue, begun, running, finish, end } = startQueue({ concurrency: 2 });
    for (const key of ["a", "b", "c"]) queue.add(key);
    await settled();
    expect([...running.keys()]).to.deep.equal(["a", "b"]);
    await finish("b");
    expect(begun).to.deep.equal(["a", "b", "c"]);
    await end();
  });

  it("alternates between high-priority and low-priority keys", async () => {
    const { queue, begun, finishAll, end } = startQueue();
    for (const key of ["a", "b", "c", "d"]) queue.addLowPriority(key);
    await settled();
    queue.add("new");
    queue.add("d");
    queue.addLowPriority("new");
    await finishAll();
    expect(begun).to.deep.equal(["a", "new", "b", "d", "c"]);
    await end();
  });

  it("processes a delayed key after the shorter of two delays", async () => {
    const { queue, clock, begun, finishAll, end } = startQueue();
    queue.addAfter("a", 60 * SECOND);
    queue.addAfter("b", 20 * SECOND);
    queue.addAfter("a", 30 * SECOND);
    queue.addAfter("a", 40 * SECOND);
    await clock.advance(19 * SECOND);
    expect(begun).to.deep.equal([]);
    await clock.advance(SECOND);
    await finishAll();
    expect(begun).to.deep.equal(["b"]);
    await clock.advance(10 * SECOND);
    await finishAll();
    expect(begun).to.deep.equal(["b", "a"]);
    await clock.advance(3_600 * SECOND);
    await finishAll();
    expect(begun).to.deep.equal(["b", "a"]);
    await end();
  });

  it("cancels a timer that an earlier one replaces", async () => {
    const { queue, clock, begun, end } = startQueue();
    for (const seconds of [60, 50, 40]) queue.addAfter("a", seconds * SECOND);
    await settled();
    expect(clock.waiting()).to.equal(1);
    expect(begun).to.deep.equal([]);
    await end();
  });

  it("does not add a listener to its signal for each delayed key, which would take quadratic time", async () => {
    const { queue, abortController, end } = startQueue();
    for (let index = 0; index < 1_000; index++) queue.addAfter(`key-${index}`, SECOND);
    expect(getEventListeners(abortController.signal, "abort")).to.have.length(1);
    await end();
  });

  it("shortens delays that are longer than the maximum of Node's timers", async () => {
    const { queue, clock, begun, end } = startQueue();
    queue.addAfter("a", 30 * 24 * 3_600 * SECOND);
    await clock.advance(24 * 24 * 3_600 * SECOND);
    expect(begun).to.deep.equal([]);
    await clock.advance(24 * 3_600 * SECOND);
    expect(begun).to.deep.equal(["a"]);
    await end();
  });

  it("retries after 5 ms, and doubles the delay up to a minute until the key is forgotten", async () => {
    const { queue, clock, begun, finish, end } = startQueue();
    for (let failure = 0; failure < 20; failure++) {
      expect(queue.retry("a")).to.equal(failure);
      const wait = Math.min(5 * 2 ** failure, 60_000);
      await clock.advance(wait - 1);
      expect(begun).to.have.length(failure);
      await clock.advance(1);
      expect(begun).to.have.length(failure + 1);
      await finish("a");
    }
    expect(queue.forget("a")).to.equal(20);
    expect(queue.retry("a")).to.equal(0);
    await end();
  });

  it("starts no key after its signal is aborted, and waits for running keys", async () => {
    const { queue, clock, abortController, begun, finish } = startQueue({ concurrency: 2 });
    for (const key of ["a", "b", "c"]) queue.add(key);
    await settled();
    queue.add("a");
    queue.addAfter("d", SECOND);
    abortController.abort();
    queue.add("e");
    queue.addAfter("f", 60 * SECOND);
    let ended = false;
    const ending = queue.waitForWorkers().then(() => (ended = true));
    await finish("a");
    await clock.advance(2 * SECOND);
    expect(ended).to.equal(false);
    await finish("b");
    await ending;
    expect(begun).to.deep.equal(["a", "b"]);
    expect(clock.waiting()).to.equal(0);
  });

  it("does not start a key that was added just before the signal is aborted", async () => {
    const { queue, abortController, begun } = startQueue();
    queue.add("a");
    abortController.abort();
    await queue.waitForWorkers();
    expect(begun).to.deep.equal([]);
  });
});
