import { createFakeCluster } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createFakeClock } from "../../../test/fake-clock.ts";
import type { KubernetesObject } from "../../k8s/object.ts";
import { createLeaseLock } from "./lease-lock.ts";

const SECOND = 1_000;
const LEASES = "coordination.k8s.io/v1/leases";
const limits = { timeoutMs: 1_000 };

/** Creates two locks for the same Lease. */
function createLocks() {
  const clock = createFakeClock();
  const connection = createFakeCluster();
  const createLock = (identity: string) =>
    createLeaseLock({
      connection,
      name: "gatewright-quota",
      namespace: "default",
      identity,
      clock,
    });
  const stored = async () =>
    (await connection.get(LEASES, "gatewright-quota", { namespace: "default" })) as
      | (KubernetesObject & { spec: Record<string, unknown> })
      | undefined;
  return { clock, connection, first: createLock("one"), second: createLock("two"), stored };
}

/** The Lease contains real times, which the fake clock does not change. */
function untilNextMillisecond(): void {
  const now = Date.now();
  while (Date.now() === now);
}

describe("createLeaseLock(options): LeaseLock", () => {
  it("creates and renews the Lease like client-go", async () => {
    const { first, stored } = createLocks();
    expect(await first.hold(limits)).to.equal(true);
    const made = await stored();
    expect(made?.metadata).to.include({ name: "gatewright-quota", namespace: "default" });
    const { acquireTime, renewTime, ...rest } = made?.spec ?? {};
    expect(rest).to.deep.equal({
      holderIdentity: "one",
      leaseDurationSeconds: 15,
      leaseTransitions: 0,
    });
    expect(acquireTime).to.match(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z$/);
    untilNextMillisecond();
    expect(await first.hold(limits)).to.equal(true);
    const renewed = await stored();
    expect(renewed?.spec["renewTime"]).to.not.equal(renewTime);
    expect(renewed?.spec).to.include({ acquireTime, leaseTransitions: 0, holderIdentity: "one" });
  });

  it("takes the Lease of another server only after it has expired", async () => {
    const { clock, first, second, stored } = createLocks();
    await first.hold(limits);
    expect(await second.hold(limits)).to.equal(false);
    await clock.advance(14 * SECOND);
    untilNextMillisecond();
    await first.hold(limits);
    await clock.advance(14 * SECOND);
    // The second server sees the renewal only now. The times in the Lease do not matter.
    expect(await second.hold(limits)).to.equal(false);
    await clock.advance(14 * SECOND);
    expect(await second.hold(limits)).to.equal(false);
    await clock.advance(SECOND);
    expect(await second.hold(limits)).to.equal(true);
    expect((await stored())?.spec).to.include({ holderIdentity: "two", leaseTransitions: 1 });
    expect(await first.hold(limits)).to.equal(false);
  });

  it("gives the Lease to one of two servers that request it at the same time", async () => {
    const { clock, first, second } = createLocks();
    const both = () => Promise.all([first, second].map((lock) => lock.hold(limits).catch(() => false)));
    expect((await both()).filter(Boolean)).to.have.length(1);
    await both();
    await clock.advance(20 * SECOND);
    untilNextMillisecond();
    expect((await both()).filter(Boolean)).to.have.length(1);
  });

  it("lets only the holder release the Lease, and takes a released Lease immediately", async () => {
    const { first, second, stored } = createLocks();
    await first.hold(limits);
    await second.hold(limits);
    await second.release(limits);
    expect((await stored())?.spec).to.include({ holderIdentity: "one" });
    await first.release(limits);
    expect((await stored())?.spec).to.not.have.property("holderIdentity");
    expect(await second.hold(limits)).to.equal(true);
    expect((await stored())?.spec).to.include({ holderIdentity: "two", leaseTransitions: 1 });
    await first.release(limits);
    expect((await stored())?.spec).to.include({ holderIdentity: "two" });
  });

  it("renews the Lease after users have changed or deleted it", async () => {
    const { connection, first, stored } = createLocks();
    await first.hold(limits);
    const lease = await stored();
    const labels = { team: "a" };
    const labelled = { ...lease, metadata: { ...lease?.metadata, labels } } as KubernetesObject;
    await connection.update(LEASES, labelled, { fieldManager: "test" });
    expect(await first.hold(limits)).to.equal(true);
    expect((await stored())?.metadata?.labels).to.deep.equal(labels);
    await connection.delete(LEASES, "gatewright-quota", { namespace: "default" });
    expect(await first.hold(limits)).to.equal(true);
    expect((await stored())?.spec).to.include({ holderIdentity: "one" });
  });

  it("sends no request to release a Lease that it has never held", async () => {
    const { connection, first } = createLocks();
    // Any request would fail on the closed connection.
    await connection.close();
    await first.release(limits);
  });
});
