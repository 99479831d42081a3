import { expect } from "chai";
import { describe, it } from "mocha";
import { createFakeClock, settled } from "../../../test/fake-clock.ts";
import { createRecordingLogger } from "../../../test/log-recorder.ts";
import { ClusterError } from "../../diagnostics/errors.ts";
import { startLeaderElection } from "./leader-election.ts";
import type { LeaseLock } from "./lease-lock.ts";

const SECOND = 1_000;
/** Long enough for one attempt to acquire the Lease, which is retried every 2 s plus jitter. */
const NEXT_ATTEMPT_MS = 5 * SECOND;
const createUnreachableError = () => new ClusterError("connection refused", { status: 0, reason: "Unreachable" });

/**
 * Starts an election with a fake Lease. `lease.result` is the outcome of each attempt to hold it: true if this server
 * gets it, and false if another server has it. `work` counts the leadership terms, and those that are still running.
 */
function startElection(initialResult: boolean | Error) {
  const clock = createFakeClock();
  const log = createRecordingLogger();
  const lease = { result: initialResult as boolean | Error | Promise<boolean>, holdCalls: 0, releases: 0 };
  const lock: LeaseLock = {
    async hold() {
      lease.holdCalls++;
      if (lease.result instanceof Error) throw lease.result;
      return lease.result;
    },
    async release() {
      lease.releases++;
    },
  };
  const work = { terms: 0, running: 0, ended: Promise.withResolvers<void>() };
  let isHeld: () => boolean = () => false;
  const election = startLeaderElection({
    task: "reconciling objects",
    lock,
    clock,
    log,
    lead(held) {
      isHeld = held;
      work.terms++;
      work.running++;
      return {
        async end() {
          await work.ended.promise;
          work.running--;
        },
      };
    },
  });
  // By default, the work ends as soon as it's told to. Tests replace `ended` to make it hang.
  work.ended.resolve();
  const getLogLines = () => log.lines.map(({ level, message }) => `${level}: ${message}`);
  return { clock, lease, work, election, isHeld: () => isHeld(), getLogLines };
}

describe("startLeaderElection(options): HeldLease", () => {
  it("acquires the Lease, renews it every 2 s, and releases it on close()", async () => {
    const { clock, lease, work, election } = startElection(false);
    await settled();
    expect(work.terms).to.equal(0);
    expect(election.isHeld()).to.equal(false);
    lease.result = true;
    await clock.advance(NEXT_ATTEMPT_MS);
    expect(work.terms).to.equal(1);
    expect(election.isHeld()).to.equal(true);
    const { holdCalls } = lease;
    await clock.advance(60 * SECOND);
    // 60 s at one renewal every 2 s, give or take one at the boundaries.
    expect(lease.holdCalls - holdCalls).to.be.within(29, 31);
    expect(work).to.include({ terms: 1, running: 1 });
    await Promise.all([election.close(), election.close()]);
    expect(lease.releases).to.equal(1);
    expect(work.running).to.equal(0);
    expect(election.isHeld()).to.equal(false);
    expect(clock.waiting()).to.equal(0);
  });

  it("stops the leader's work 10 s after the last renewal, and leads again once it can renew the Lease", async () => {
    const { clock, lease, work, election, isHeld, getLogLines } = startElection(true);
    await clock.advance(3 * SECOND);
    lease.result = createUnreachableError();
    // The last renewal was at 2 s, so the deadline is at 12 s. Stop 1 ms before it.
    await clock.advance(8 * SECOND + 999);
    expect(work).to.include({ terms: 1, running: 1 });
    expect(isHeld()).to.equal(true);
    await clock.advance(1);
    expect(work).to.include({ terms: 1, running: 0 });
    expect(isHeld()).to.equal(false);
    await clock.advance(60 * SECOND);
    expect(work.terms).to.equal(1);
    lease.result = true;
    await clock.advance(NEXT_ATTEMPT_MS);
    expect(work).to.include({ terms: 2, running: 1 });
    expect(getLogLines().filter((line) => !line.startsWith("debug"))).to.deep.equal([
      "info: this server is now the leader for reconciling objects",
      "warn: cannot acquire or renew the Lease; retrying",
      "warn: this server lost the Lease, so it is no longer the leader for reconciling objects",
      "info: this server is now the leader for reconciling objects",
    ]);
    await election.close();
  });

  it("stops the leader's work at the next renewal if another server has the Lease", async () => {
    const { clock, lease, work, election } = startElection(true);
    await settled();
    lease.result = false;
    await clock.advance(2 * SECOND);
    expect(work).to.include({ terms: 1, running: 0 });
    await election.close();
  });

  it("stops leading when the Lease expires, even if the renewal hangs", async () => {
    const { clock, lease, election, isHeld } = startElection(true);
    await settled();
    const hanging = Promise.withResolvers<boolean>();
    lease.result = hanging.promise;
    // The renewal deadline is 10 s.
    await clock.advance(10 * SECOND);
    expect(isHeld()).to.equal(false);
    expect(election.isHeld()).to.equal(false);
    hanging.resolve(false);
    await election.close();
  });

  it("does not lead again before the work of the last term has ended", async () => {
    const { clock, lease, work, election } = startElection(true);
    await settled();
    work.ended = Promise.withResolvers();
    lease.result = createUnreachableError();
    // Pass the renewal deadline of 10 s, which ends the first term.
    await clock.advance(15 * SECOND);
    lease.result = true;
    await clock.advance(60 * SECOND);
    expect(work).to.include({ terms: 1, running: 1 });
    work.ended.resolve();
    await clock.advance(NEXT_ATTEMPT_MS);
    expect(work).to.include({ terms: 2, running: 1 });
    await election.close();
  });

  it("does not release the Lease if the leader's work does not end within 5 s, and logs a warning", async () => {
    const { clock, lease, work, election, getLogLines } = startElection(true);
    await settled();
    work.ended = Promise.withResolvers();
    let closed = false;
    const closing = election.close().then(() => (closed = true));
    await clock.advance(4 * SECOND);
    expect(closed).to.equal(false);
    await clock.advance(SECOND);
    await closing;
    expect(lease.releases).to.equal(0);
    expect(getLogLines().at(-1)).to.equal(
      "warn: this server is no longer the leader, but its in-flight work did not finish in time; another server takes over when the Lease expires",
    );
    expect(clock.waiting()).to.equal(0);
  });

  it("logs only one error during a minute of conflicts and a minute of 403 responses", async () => {
    const { clock, lease, election, getLogLines } = startElection(
      new ClusterError("it exists", { status: 409, reason: "AlreadyExists" }),
    );
    await clock.advance(60 * SECOND);
    lease.result = new ClusterError("not you", { status: 403, reason: "Forbidden" });
    await clock.advance(60 * SECOND);
    expect(getLogLines().filter((line) => line.startsWith("error"))).to.have.length(1);
    await election.close();
  });
});
