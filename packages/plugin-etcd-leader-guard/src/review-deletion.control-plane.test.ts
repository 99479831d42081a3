import type { ClusterConnection } from "@gatewright/core";
import { type EtcdCluster, type EtcdMember, startEtcd } from "@gatewright/test-helpers";
import { createFakeCluster } from "@gatewright/testing";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, afterEach, before, describe, it } from "mocha";
import { createClusterWithPods, createGuard, createStatefulPod, type Guard } from "../test/guarded-etcd.ts";

const connections: ClusterConnection[] = [];
const closeConnections = () => Promise.all(connections.splice(0).map((connection) => connection.close()));

function guardCluster(etcd: Pick<EtcdCluster, "members">, config: Parameters<typeof createGuard>[2] = {}): Guard {
  const pods = createClusterWithPods(etcd.members.map(({ name }) => name));
  connections.push(pods);
  return createGuard(etcd, pods, config);
}
const getMessage = async (review: ReturnType<Guard["deletes"]>) => (await review).status?.message;

describe("etcd-leader-guard with added members", () => {
  afterEach(closeConnections);

  it("counts unstarted members toward the quorum size, but not learners", async () => {
    await using etcd = await startEtcd({ members: 3 });
    const { name: learner } = await etcd.addMember({ learner: true });
    const leader = await etcd.leader();
    const isFollower = ({ name }: { name: string }) => name !== leader.name && name !== learner;
    const follower = etcd.members.find(isFollower)?.name ?? "";
    let guard = guardCluster(etcd);
    expect(await guard.deletes(learner, { dryRun: true })).to.include({ allowed: true });
    expect(await guard.deletes(follower, { dryRun: true })).to.include({ allowed: true });
    await etcd.removeMember(learner);

    const { name: unstarted } = await etcd.addMember({ start: false });
    guard = guardCluster(etcd);
    expect(await getMessage(guard.deletes(follower))).to.include(
      "3 of 4 voters are healthy. Without it, 2 would be left, and the quorum is 3.",
    );
    expect(await guard.deletes(unstarted)).to.include({ allowed: true });
  });

  it("names a member that was added again but has formed its own cluster", async () => {
    await using etcd = await startEtcd({ members: 2 });
    const { name } = await etcd.addMember({ start: false });
    await using ownCluster = await startEtcd({ members: [name] });
    const members = [...etcd.members.slice(0, 2), ...ownCluster.members];
    const guard = guardCluster({ members });
    for (const member of members) {
      expect(await getMessage(guard.deletes(member.name)))
        .to.include("separate etcd clusters: [etcd-0, etcd-1] and [etcd-2].")
        .and.include(`kubectl annotate pod ${member.name} `);
    }

    // The first cluster loses its quorum, so only the odd member still serves reads.
    await etcd.members[0]?.stop("SIGKILL");
    expect(await getMessage(guard.deletes("etcd-1"))).to.include("separate etcd clusters: [etcd-1] and [etcd-2].");
  });

  it("advises a snapshot, and no wipe, if two of three members have lost their data", async () => {
    await using etcd = await startEtcd({ members: 3 });
    for (const member of etcd.members.slice(1)) await member.stop("SIGKILL");
    await using emptyCluster = await startEtcd({ members: ["etcd-1", "etcd-2"] });
    const guard = guardCluster({ members: [...etcd.members.slice(0, 1), ...emptyCluster.members] });
    const message = await getMessage(guard.deletes("etcd-1"));
    expect(message)
      .to.include("separate etcd clusters: [etcd-1, etcd-2] and [etcd-0].")
      .and.match(/Find the cluster that has your data.* snapshot/)
      .and.not.include("empty data directory");
    expect(message?.match(/kubectl annotate pod \S+/g)).to.deep.equal(["kubectl annotate pod etcd-1"]);
  });
});

describe("etcd-leader-guard with five members that aren't named like their Pods", () => {
  let etcd: EtcdCluster;
  before(async () => {
    etcd = await startEtcd({ members: ["a", "b", "c", "d", "e"] });
    await etcd.moveLeader("a");
  });
  after(() => etcd?.stop());
  afterEach(closeConnections);

  /** Gives the Pod etcd-N the URL of the member at `indexes[N]`. */
  const listMembers = (indexes: readonly number[]) => ({
    members: indexes.map((index, ordinal) => ({ ...etcd.members[index]!, name: `etcd-${ordinal}` })),
  });

  it("allows the deletion of a follower if every URL is right", async () => {
    const guard = guardCluster(listMembers([0, 1, 2, 3, 4]));
    expect(await guard.deletes("etcd-1", { dryRun: true })).to.include({ allowed: true });
    expect(await getMessage(guard.deletes("etcd-0"))).to.include("is the leader; 5 of 5 voters are healthy.");
  });

  it("distrusts and names the entries that reach one member", async () => {
    for (const index of [1, 0]) {
      for (const leader of ["deny", "transfer"] as const) {
        const guard = guardCluster(listMembers([index, index, 2, 3, 4]), { leader });
        for (const review of [guard.deletes, guard.evicts]) {
          expect(await getMessage(review("etcd-0")))
            .to.include("is possibly the leader; 3 of 5 voters are healthy.")
            .and.include("Pod etcd-0 has a URL that leads to the same member as that of etcd-1.")
            .and.include("Pod etcd-1 has a URL that leads to the same member as that of etcd-0.")
            .and.include('Correct the URLs in the "members" option.');
        }
      }
    }
  });

  it("denies the deletion of an unlisted Pod with etcd's port only while a member responds without a Pod", async () => {
    const pods = createFakeCluster({
      objects: [
        { apiVersion: "v1", kind: "Namespace", metadata: { name: "etcd" } },
        ...["store-0", "etcd-1", "etcd-2", "etcd-3", "etcd-4"].map((name) => createStatefulPod(name)),
      ],
    });
    connections.push(pods);
    const { members } = listMembers([0, 1, 2, 3, 4]);
    expect(await getMessage(createGuard({ members }, pods).evicts("store-0")))
      .to.include("pod store-0 may be a member")
      .and.include("kubectl annotate pod store-0 ");
    const stopped = members.with(0, { ...members[0]!, endpoint: "http://127.0.0.1:1" });
    expect(await createGuard({ members: stopped }, pods).evicts("store-0")).to.include({ allowed: true });
  });
});

describe("etcd-leader-guard after --force-new-cluster", () => {
  afterEach(closeConnections);

  it("names both clusters if a second member has joined the new one", async () => {
    await using etcd = await startEtcd({ members: 5 });
    await etcd.moveLeader("etcd-0");
    await etcd.forceNewCluster("etcd-3", ["etcd-4"]);
    const guard = guardCluster(etcd, { leader: "transfer" });
    for (const { name } of etcd.members) {
      expect(await getMessage(guard.deletes(name)), name).to.include(
        "separate etcd clusters: [etcd-0, etcd-1, etcd-2] and [etcd-3, etcd-4].",
      );
    }
  });
});

describe("etcd-leader-guard while the membership changes", () => {
  afterEach(closeConnections);

  /** Reviews deletions before, during and after a change, and expects that none of them reports a split. */
  async function expectNoSplit(members: readonly EtcdMember[], change: () => Promise<unknown>): Promise<void> {
    const guard = guardCluster({ members });
    const review = async () =>
      expect((await getMessage(guard.deletes("etcd-1", { dryRun: true }))) ?? "").not.to.include("separate");
    const changed = new AbortController();
    const keepReviewing = async () => {
      while (!changed.signal.aborted) await review();
      await review();
    };
    const results = await Promise.allSettled([keepReviewing(), change().finally(() => changed.abort())]);
    for (const result of results) if (result.status === "rejected") throw result.reason;
  }

  it("doesn't report a split while a single member grows to three", async () => {
    await using etcd = await startEtcd({ members: 1 });
    const learner = await etcd.addMember({ learner: true, start: false });
    await expectNoSplit(etcd.members, async () => {
      await learner.start();
      await waitUntil(() => etcd.call("/v3/cluster/member/promote", { ID: learner.id }), { what: "the promotion" });
      await etcd.healthy();
    });
    const voter = await etcd.addMember({ start: false });
    await expectNoSplit(etcd.members, async () => {
      await voter.start();
      await etcd.healthy();
    });
  });

  it("doesn't report a split during an election, or while a removed follower or leader still responds", async () => {
    await using etcd = await startEtcd({ members: 4 });
    await expectNoSplit(etcd.members, async () => {
      await etcd.moveLeader("etcd-3");
      await etcd.moveLeader("etcd-2");
    });
    for (const removed of etcd.members.slice(2).toReversed()) {
      await expectNoSplit(etcd.members, async () => {
        // Unlike `removeMember`, this leaves the process running until it learns of its removal.
        await etcd.call("/v3/cluster/member/remove", { ID: removed.id });
        await waitUntil(() => !removed.isRunning, { what: `${removed.name} to exit` });
        await etcd.healthy();
      });
    }
  });
});

describe("etcd-leader-guard with leader: transfer", () => {
  afterEach(closeConnections);

  it("denies the deletion and its retries if the other follower can't reach the new leader", async () => {
    await using etcd = await startEtcd({ members: 3 });
    await etcd.moveLeader("etcd-0");
    const followers = etcd.members.slice(1);
    for (const follower of followers) {
      await follower.changePeerAddress();
      await follower.start();
      // The restart can cause an election.
      await etcd.moveLeader("etcd-0");
      await etcd.healthy();
    }
    const guard = guardCluster(etcd, { leader: "transfer" });
    expect(await getMessage(guard.evicts("etcd-0")))
      .to.include("The leadership was moved to etcd-1")
      .and.include("Without it, 1 would be left, and the quorum is 2. Pod etcd-2 ");
    expect(await getMessage(guard.evicts("etcd-0"))).to.include("Without it, 1 would be left");
    expect((await etcd.leader()).name).to.equal("etcd-1");
    expect(await guard.evicts("etcd-2", { dryRun: true }), "the disconnected follower").to.include({ allowed: true });

    for (const { id, peerUrl } of followers) {
      await etcd.call("/v3/cluster/member/update", { ID: id, peerURLs: [peerUrl] });
    }
    await etcd.healthy();
    expect(await getMessage(guard.evicts("etcd-0"))).to.equal(undefined);
  });

  it("allows the deletion in one request if one of five members drops packets", async () => {
    await using etcd = await startEtcd({ members: 5 });
    await etcd.moveLeader("etcd-0");
    await etcd.members[1]?.freeze();
    const { status, warnings } = await guardCluster(etcd, { leader: "transfer" }).evicts("etcd-0");
    expect(status?.message).to.equal(undefined);
    expect(warnings).to.deep.equal(['etcd cluster "main": the leadership was moved to etcd-2']);
  });
});
