import type { ClusterConnection } from "@gatewright/core";
import { type EtcdCluster, startEtcd } from "@gatewright/test-helpers";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { createClusterWithPods, createGuard, type Guard } from "../test/guarded-etcd.ts";

describe("etcd-leader-guard with added members", () => {
  let pods: ClusterConnection | undefined;
  afterEach(() => pods?.close());

  function guardCluster(etcd: Pick<EtcdCluster, "members">, config: Parameters<typeof createGuard>[2] = {}): Guard {
    pods = createClusterWithPods(etcd.members.map(({ name }) => name));
    return createGuard(etcd, pods, config);
  }
  const getMessage = async (review: ReturnType<Guard["deletes"]>) => (await review).status?.message;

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
    await pods?.close();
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
        .and.include("kubectl annotate pod etcd-2 ");
    }

    // The first cluster loses its quorum, so only the odd member still serves reads.
    await etcd.members[0]?.stop("SIGKILL");
    expect(await getMessage(guard.deletes("etcd-1"))).to.include("separate etcd clusters: [etcd-1] and [etcd-2].");
  });
});
