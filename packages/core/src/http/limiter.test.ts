import { setTimeout as delay, setImmediate as nextTurn } from "node:timers/promises";
import { expect } from "chai";
import { beforeEach, describe, it } from "mocha";
import { until } from "../../test/servers.ts";
import { type StoppedClock, stopClock } from "../../test/stopped-clock.ts";
import { Limiter, type Reservation } from "./limiter.ts";

const HOUR_MS = 3_600_000;

function reserve(bytes: number, waitMs = HOUR_MS, timeoutMs = HOUR_MS): Reservation {
  return { bytes, startBy: performance.now() + waitMs, deadline: performance.now() + timeoutMs };
}

describe("Limiter", () => {
  let clock: StoppedClock;
  beforeEach(() => void (clock = stopClock({ runsWhileIdle: true })));

  /** Queues requests of these sizes, and returns a list that collects them as they start. */
  function enqueue(limiter: Limiter, ...sizes: number[]): Reservation[] {
    const started: Reservation[] = [];
    for (const reservation of sizes.map((bytes) => reserve(bytes))) {
      void limiter.acquire(reservation).then(() => started.push(reservation));
    }
    return started;
  }

  async function acquire(limiter: Limiter, reservation: Reservation): Promise<Reservation> {
    await limiter.acquire(reservation);
    return reservation;
  }

  async function expectRejection(limiter: Limiter, bytes: number): Promise<void> {
    const result = await limiter.acquire(reserve(bytes, 20)).catch((error: unknown) => error);
    expect(result).to.have.property("status", 429);
  }

  it("starts requests in FIFO order, as soon as they fit", async () => {
    const limiter = new Limiter(10);
    const started = enqueue(limiter, 5, 4, 3, 1);
    await until("two have started", () => started.length === 2);
    await expectRejection(limiter, 1);
    expect(started.map(({ bytes }) => bytes)).to.deep.equal([5, 4]);
    limiter.release(started[0] as Reservation);
    await until("all have started", () => started.length === 4);
    expect(started.map(({ bytes }) => bytes)).to.deep.equal([5, 4, 3, 1]);
  });

  it("counts memory that a request reserves after it has started", async () => {
    const limiter = new Limiter(10);
    const reservation = await acquire(limiter, reserve(1));
    limiter.grow(reservation, 9);
    await expectRejection(limiter, 1);
    limiter.release(reservation);
    await limiter.acquire(reserve(10));
  });

  it("runs a request alone if it exceeds the whole budget", async () => {
    const limiter = new Limiter(10);
    const small = await acquire(limiter, reserve(1));
    await expectRejection(limiter, 20);
    limiter.release(small);
    await limiter.acquire(reserve(20));
    await expectRejection(limiter, 1);
  });

  it("releases a reservation at its deadline, and only once", async () => {
    const limiter = new Limiter(10);
    const lost = await acquire(limiter, reserve(10, HOUR_MS, 30));
    await limiter.acquire(reserve(10));
    limiter.release(lost);
    await expectRejection(limiter, 1);
  });

  it("rejects a request whose time ran out while the event loop was blocked", async () => {
    const limiter = new Limiter(0);
    const first = await acquire(limiter, reserve(1));
    const result = limiter.acquire(reserve(1, 1)).catch((error: unknown) => error);
    clock.block(2);
    limiter.release(first);
    expect(await result).to.have.property("status", 429);
  });

  it("lets timers run between requests that block the event loop", async () => {
    const limiter = new Limiter(10);
    const order: string[] = [];
    const handle = async () => {
      await limiter.acquire(reserve(1));
      clock.block(25);
      order.push("request");
      void delay(1).then(() => order.push("timer"));
    };
    await limiter.acquire(reserve(1));
    clock.block(25);
    await Promise.all([handle(), handle(), handle()]);
    expect(order.join()).to.equal("request,timer,request,timer,request");
    await delay(2);
  });

  it("lets the preferred limiter catch up between two long requests", async () => {
    const reviews = new Limiter(10);
    const conversions = new Limiter(0, reviews);
    const order: string[] = [];
    const run = async (limiter: Limiter, name: string, milliseconds: number) => {
      const reservation = await acquire(limiter, reserve(1));
      clock.block(milliseconds);
      order.push(name);
      limiter.release(reservation);
    };
    await run(conversions, "conversion", 60_000);
    await Promise.all([run(conversions, "conversion", 0), ...[1, 2, 3].map(() => run(reviews, "review", 21))]);
    expect(order.join()).to.equal("conversion,review,review,review,conversion");
  });

  it("keeps up while other code keeps the event loop busy in long turns", async () => {
    const limiter = new Limiter(100);
    clock.block(25);
    const started = enqueue(limiter, ...Array<number>(30).fill(1));
    let turns = 0;
    for (; started.length < 30; turns++) await nextTurn().then(() => clock.block(50));
    expect(turns).to.be.below(30);
  });
});
