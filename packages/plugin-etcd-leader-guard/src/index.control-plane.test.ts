import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { ClusterConnection } from "@gatewright/core";
import type { EtcdCluster, EtcdMember } from "@gatewright/test-helpers";
import { createFakeCluster } from "@gatewright/testing";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, afterEach, before, beforeEach, it } from "mocha";
import { describeWithEtcd } from "../test/etcd-releases.ts";
import {
  copyRecord,
  createClusterWithPods,
  createGuard,
  createPod,
  deleteRecord,
  readRecordedUid,
  readRecordLease,
} from "../test/guarded-etcd.ts";

const BREAK_GLASS_ANNOTATION = "etcd-leader-guard.gatewright.dev/break-glass";

describeWithEtcd("etcd-leader-guard with three members", (start) => {
  let etcd: EtcdCluster;
  let pods: ClusterConnection;
  before(async () => {
    etcd = await start({ members: 3 });
  });
  after(() => etcd?.stop());
  beforeEach(() => {
    pods = createClusterWithPods(etcd.members.map(({ name }) => name));
  });
  afterEach(async () => {
    await pods.close();
    for (const member of etcd.members) {
      member.resume();
      await member.start();
    }
    await etcd.healthy();
    await deleteRecord(etcd);
  });

  async function getRoles(): Promise<[leader: EtcdMember, one: EtcdMember, other: EtcdMember]> {
    const leader = await etcd.leader();
    const followers = etcd.members.filter((member) => member !== leader);
    return [leader, ...followers] as [EtcdMember, EtcdMember, EtcdMember];
  }
  const remove = (name: string) => pods.delete("v1/pods", name, { namespace: "etcd" });

  it("denies the deletion of the leader with 403, and its eviction with 429", async () => {
    const [leader] = await getRoles();
    const guard = createGuard(etcd, pods);
    const { status } = await guard.deletes(leader.name);
    expect(status?.code).to.equal(403);
    expect(status?.message).to.match(
      /etcd cluster "main": pod etcd-\d is the leader; 3 of 3 voters are healthy. First transfer the leadership to etcd-\d: etcdctl move-leader [0-9a-f]+ --endpoints http/,
    );
    expect(status?.message).to.include(BREAK_GLASS_ANNOTATION);
    const evicted = await guard.evicts(leader.name);
    expect(evicted.status).to.deep.include({ code: 429, message: status?.message });
    expect(await readRecordedUid(etcd)).to.equal(undefined);
  });

  it("treats an unlisted member as possibly the leader if the leader's key in members has a typo", async () => {
    const [leader] = await getRoles();
    const members = Object.fromEntries(
      etcd.members.map(({ name, endpoint }) => [name === leader.name ? "ectd-0" : name, endpoint]),
    );
    const { status } = await createGuard(etcd, pods, { members }).deletes(leader.name);
    expect(status?.message)
      .to.include("is possibly the leader; 2 of 3 voters are healthy.")
      .and.include("as ectd-0, but no Pod has that name");
    const transferring = createGuard(etcd, pods, { members, leader: "transfer" });
    expect(await transferring.deletes(leader.name)).to.include({ allowed: false });
    expect(await etcd.leader()).to.equal(leader);
  });

  it("allows the deletion of only one Pod if all Pods are deleted at the same time", async () => {
    const guard = createGuard(etcd, pods, { leader: "transfer" });
    const names = etcd.members.flatMap(({ name }) => [name, name]);
    const results = await Promise.all(
      names.map((name, index) => (index % 2 === 0 ? guard.deletes(name) : guard.evicts(name))),
    );
    const allowed = names.filter((_, index) => results[index]?.allowed);
    expect(new Set(allowed).size).to.equal(1);
    expect((await etcd.leader()).name).not.to.be.oneOf(allowed);
  });

  it("denies the deletion of a second Pod while the first Pod is being deleted", async () => {
    const [, follower, otherFollower] = await getRoles();
    const guard = createGuard(etcd, pods);
    expect(await guard.evicts(follower.name)).to.include({ allowed: true });
    await remove(follower.name);
    const { status } = await guard.deletes(otherFollower.name);
    expect(status?.message).to.include(
      `2 of 3 voters are healthy. Without it, 1 would be left, and the quorum is 2. Pod ${follower.name} is being deleted. `,
    );
  });

  it("does not count a member that responds while its Pod is not ready", async () => {
    const [, follower, unready] = await getRoles();
    const status = { conditions: [{ type: "Ready", status: "False" }] };
    await pods.close();
    const objects = etcd.members.map(({ name }) => createPod(name, {}, name === unready.name ? status : {}));
    pods = createFakeCluster({
      objects: [{ apiVersion: "v1", kind: "Namespace", metadata: { name: "etcd" } }, ...objects],
    });
    const denied = await createGuard(etcd, pods).deletes(follower.name);
    expect(denied.status?.message).to.include(`the quorum is 2. Pod ${unready.name} is not ready.`);
  });

  it("stores a key that expires after 30 s, even if the review is repeated", async () => {
    const [, follower] = await getRoles();
    const guard = createGuard(etcd, pods);
    expect(await guard.evicts(follower.name)).to.include({ allowed: true });
    const lease = await readRecordLease(etcd);
    expect(lease.grantedTTL).to.equal("30");
    await guard.evicts(follower.name);
    expect((await readRecordLease(etcd)).ID).to.equal(lease.ID);
  });

  for (const state of ["allowed", "transferring"]) {
    it(`ignores and replaces a key in the state ${state} that was copied without its lease`, async () => {
      const [, follower, otherFollower] = await getRoles();
      const guard = createGuard(etcd, pods);
      expect(await guard.evicts(follower.name)).to.include({ allowed: true });
      for (const { name } of [follower, otherFollower]) {
        await copyRecord(etcd, { state });
        expect((await guard.evicts(name)).status, name).to.equal(undefined);
        expect((await readRecordLease(etcd)).grantedTTL).to.equal("30");
      }
      expect((await guard.evicts(follower.name)).status?.message).to.include(`${otherFollower.name} is being deleted`);
      await copyRecord(etcd, { state, uid: "of-another-cluster", creationTimestamp: "2999-01-01T00:00:00Z" });
      expect((await guard.evicts(follower.name)).status).to.equal(undefined);
    });
  }

  it("works with the login option while etcd's authentication is off", async () => {
    const [leader] = await getRoles();
    const login = { username: "root", passwordFile: join(etcd.dir, "password") };
    await writeFile(login.passwordFile, "unused");
    const { status } = await createGuard(etcd, pods, { login, leader: "transfer" }).evicts(leader.name);
    expect(status).to.equal(undefined);
    expect(await etcd.leader()).not.to.equal(leader);
  });

  it("denies the deletion if a member's URL in the configuration leads to another member", async () => {
    const [leader, follower, otherFollower] = await getRoles();
    const members = {
      [leader.name]: follower.endpoint,
      [follower.name]: leader.endpoint,
      [otherFollower.name]: otherFollower.endpoint,
    };
    const guard = createGuard(etcd, pods, { members });
    const { status } = await guard.evicts(leader.name);
    expect(status?.message).to.include(`Pod ${leader.name} has the URL of ${follower.name} in the "members" option.`);
  });

  it("does not change etcd in a dry run", async () => {
    const [leader, follower, otherFollower] = await getRoles();
    const guard = createGuard(etcd, pods, { leader: "transfer" });
    for (const { name } of [leader, follower, otherFollower]) {
      expect(await guard.deletes(name, { dryRun: true })).to.include({ allowed: true });
      const deleteOptions = { dryRun: ["All"] };
      expect(await guard.evicts(name, { deleteOptions })).to.include({ allowed: true });
    }
    expect(await readRecordedUid(etcd)).to.equal(undefined);
    expect(await etcd.leader()).to.equal(leader);
  });

  for (const alarm of ["NOSPACE", "CORRUPT"]) {
    it(`reports a ${alarm} alarm and suggests the break-glass annotation, even in a dry run`, async () => {
      const [leader, follower] = await getRoles();
      const setAlarm = (action: string) => etcd.call("/v3/maintenance/alarm", { action, alarm, memberID: leader.id });
      const guard = createGuard(etcd, pods, { leader: "transfer" });
      await setAlarm("ACTIVATE");
      try {
        for (const { name } of [follower, leader]) {
          const { status } = await guard.deletes(name);
          expect(status?.message).to.include(`alarm ${alarm}`).and.include(BREAK_GLASS_ANNOTATION);
          expect(status?.message).not.to.match(/Try again|Wait until/);
          expect((await guard.deletes(name, { dryRun: true })).status).to.deep.equal(status);
        }
      } finally {
        await setAlarm("DEACTIVATE");
      }
      await etcd.healthy();
      expect(await guard.deletes(follower.name)).to.include({ allowed: true });
    });
  }

  it("transfers the leadership before the leader's Pod is deleted", async () => {
    const [leader] = await getRoles();
    const guard = createGuard(etcd, pods, { leader: "transfer" });
    const { allowed, warnings } = await guard.evicts(leader.name);
    expect(allowed).to.equal(true);
    const { name } = await etcd.leader();
    expect(name).not.to.equal(leader.name);
    expect(warnings).to.deep.equal([`etcd cluster "main": the leadership was moved to ${name}`]);
    expect(await guard.deletes(name)).to.include({ allowed: false });
  });

  it("denies the deletion of a healthy member while another member is frozen", async () => {
    const [, frozen, other] = await getRoles();
    const guard = createGuard(etcd, pods);
    await frozen.freeze();
    const { status } = await guard.evicts(other.name);
    expect(status?.message).to.match(/Without it, 1 would be left.* is not responding \(.*Deadline/);
    expect(await guard.evicts(frozen.name), "the frozen member").to.include({ allowed: true });
  });

  it("denies the deletion of a frozen leader until another member is the leader", async () => {
    const [leader] = await getRoles();
    const guard = createGuard(etcd, pods, { leader: "transfer" });
    await leader.freeze();
    await waitUntil(async () => (await guard.evicts(leader.name)).allowed, { what: "an election" });
    expect((await etcd.leader()).name).not.to.equal(leader.name);
  });

  it("allows only the deletion of terminated Pods while etcd has no quorum", async () => {
    const [leader, follower, otherFollower] = await getRoles();
    await follower.stop();
    await otherFollower.stop();
    const guard = createGuard(etcd, pods);
    const { status } = await guard.deletes(follower.name);
    expect(status?.message).to.include(`pod ${follower.name} may be needed, because no member is serving reads. `);
    const ended = createClusterWithPods([leader.name, follower.name], { phase: "Failed" });
    const guardOfEnded = createGuard(etcd, ended);
    expect(await guardOfEnded.deletes(follower.name)).to.include({ allowed: true });
    // The status says "Failed", but the member responds.
    expect(await guardOfEnded.deletes(leader.name)).to.include({ allowed: false });
    await ended.close();
  });
});
