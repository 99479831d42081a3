import { execFileSync } from "node:child_process";
import { expect } from "chai";
import type { Etcd3, IKeyValue } from "etcd3";
import { describe, it } from "mocha";
import { createPod } from "../test/guarded-etcd.ts";
import type { ClusterConfig } from "./config.ts";
import { type Member, NO_LEADER, type ResponsiveMember } from "./etcd.ts";
import { toPod } from "./pods.ts";
import { reviewDeletion } from "./review-deletion.ts";

const creationTimestamp = "2026-01-02T03:04:05Z";
const getNames = (count: number) => Array.from({ length: count }, (_, index) => `etcd-${index}`);

/** Returns a member of a cluster whose leader is etcd-0. */
function healthy(pod: string, more: Partial<ResponsiveMember> = {}): ResponsiveMember {
  return {
    pod,
    client: {} as Etcd3,
    id: pod,
    clusterId: "1",
    leaderId: "etcd-0",
    term: 7,
    voters: getNames(3),
    record: undefined,
    alarms: [],
    ...more,
  };
}

/** Returns a member's Pod, whose uid is its name. */
function memberPod(name: string, metadata: object = {}, status: object = {}) {
  return toPod(createPod(name, { uid: name, creationTimestamp, ...metadata }, status) as never);
}

interface Situation {
  readonly isDryRun?: boolean;
  readonly leader?: ClusterConfig["leader"];
  /** The status of all Pods, unless `pods` is set. */
  readonly status?: object;
  /** The URL of etcd-0. */
  readonly url?: string;
  /** By default, there is one Pod for each member. */
  readonly pods?: readonly ReturnType<typeof toPod>[];
}

function review(name: string, members: readonly Member[], situation: Situation = {}) {
  const { isDryRun = true, leader = "transfer", status, url = "http://etcd-0:2379" } = situation;
  const pods = situation.pods ?? members.map(({ pod }) => memberPod(pod, {}, status));
  const config = { name: "main", namespace: "etcd", members: { "etcd-0": url }, leader };
  return reviewDeletion({
    pod: memberPod(name, {}, status),
    readPods: async (names) => pods.filter((pod) => names.includes(pod.name)),
    members,
    config,
    isDryRun,
    deadline: Date.now() + 10_000,
  });
}

/** Returns the reason why a Pod cannot be deleted, or undefined. */
async function getDenial(name: string, members: readonly Member[], situation?: Situation) {
  return (await review(name, members, situation)).denial;
}

/** Returns three members that have a record of a deletion of the Pod `name`, allowed `ageSeconds` ago. */
function withRecord(name: string, ageSeconds: number, more: object = {}, client: object = {}): Member[] {
  const value = Buffer.from(JSON.stringify({ name, uid: name, creationTimestamp, ...more }));
  const record = { value, mod_revision: "5", lease: "9" } as unknown as IKeyValue;
  const leaseClient = {
    leaseTimeToLive: async () => ({ TTL: String(30 - ageSeconds) }),
    leaseGrant: async () => ({ ID: "10" }),
  };
  const connected = { leaseClient, ...client } as unknown as Etcd3;
  return getNames(3).map((podName) => healthy(podName, { record, client: connected }));
}

describe("reviewDeletion({ pod, readPods, members, config, isDryRun })", () => {
  it("denies a deletion if fewer healthy members than the quorum would be left", async () => {
    const getMembers = (count: number, silent: readonly string[]) =>
      getNames(count).map((pod) =>
        silent.includes(pod)
          ? { pod, id: pod, problem: "is not responding" }
          : healthy(pod, { voters: getNames(count) }),
      );
    expect(await getDenial("etcd-1", getMembers(2, []))).to.include("1 would be left, and the quorum is 2.");
    expect(await getDenial("etcd-1", getMembers(5, ["etcd-4"]))).to.equal(undefined);
    expect(await getDenial("etcd-1", getMembers(5, ["etcd-3", "etcd-4"]))).to.include(
      "3 of 5 voters are healthy. Without it, 2 would be left, and the quorum is 3.",
    );
  });

  it("says that a cluster of one or two voters is too small, instead of advising to wait", async () => {
    for (const voters of [getNames(1), getNames(2)]) {
      const members = voters.map((pod) => healthy(pod, { voters }));
      for (const name of voters) {
        expect(await getDenial(name, members))
          .to.match(/too small to lose a member.*To delete it anyway/)
          .and.not.include("Wait until");
      }
    }
  });

  it("advises to wait if that helps: with three voters, or for a Pod that doesn't vote", async () => {
    const pods = [memberPod("etcd-0"), memberPod("etcd-1", {}, { conditions: [] }), memberPod("etcd-2")];
    for (const voters of [getNames(2), getNames(3)]) {
      const members = voters.map((pod) => healthy(pod, { voters }));
      expect(await getDenial("etcd-2", members, { pods }))
        .to.include("Wait until")
        .and.not.include("too small");
    }
  });

  for (const [wrongKey, keys, unlisted] of [
    ["ectd-0", ["ectd-0", "etcd-1", "etcd-2"], "etcd-0"],
    ["ectd-1", ["etcd-0", "ectd-1", "etcd-2"], "etcd-1"],
    ["etcd-3", ["etcd-1", "etcd-2", "etcd-3"], "etcd-0"],
  ] as const) {
    it(`treats an unlisted Pod as possibly the leader while ${wrongKey} responds without a Pod`, async () => {
      const pods = getNames(3).map((name) => memberPod(name));
      const members = keys.map((key, index) => healthy(key, { id: `etcd-${index}` }));
      expect(await getDenial(unlisted, members, { pods }))
        .to.include("is possibly the leader")
        .and.include(`as ${wrongKey}, but no Pod has that name`);
    });
  }

  it("suspects the network or the options only if no member responds although Pods are ready", async () => {
    const silent = getNames(3).map((pod) => ({ pod, problem: "is not responding" }));
    const withoutQuorum = silent.map((member) => ({ ...member, id: member.pod, problem: "has no quorum" }));
    const options = '"members", "tls" or "login"';
    expect(await getDenial("etcd-1", silent)).to.include(options);
    expect(await getDenial("etcd-1", silent, { status: { conditions: [] } })).not.to.include(options);
    expect(await getDenial("etcd-1", withoutQuorum)).not.to.include(options);
    // Before etcd 3.6, a member reports its status without a login.
    const unauthorized = withoutQuorum.map((member) => ({ ...member, isUnauthorized: true }));
    expect(await getDenial("etcd-1", unauthorized)).to.include(options);
  });

  it("denies the deletion of the only member", async () => {
    expect(await getDenial("etcd-0", [healthy("etcd-0", { voters: ["etcd-0"] })])).to.include(
      "Without it, 0 would be left, and the quorum is 1. The cluster is too small",
    );
  });

  it("denies the deletion of the leader with leader: deny, and shows how to transfer the leadership", async () => {
    const members = [healthy("etcd-0"), healthy("etcd-1", { id: "255" }), healthy("etcd-2")];
    expect(await getDenial("etcd-0", members, { leader: "deny" })).to.include(
      "is the leader; 3 of 3 voters are healthy. First transfer the leadership to etcd-1: " +
        "etcdctl move-leader ff --endpoints http://etcd-0:2379 ",
    );
    expect(await getDenial("etcd-2", members, { leader: "deny" })).to.equal(undefined);
  });

  it("quotes a URL that a shell would expand or split", async () => {
    const members = [healthy("etcd-0"), healthy("etcd-1", { id: "255" }), healthy("etcd-2")];
    for (const url of ["http://[fd00::1]:2379", "http://a';echo $HOME;':2379"]) {
      const denial = await getDenial("etcd-0", members, { leader: "deny", url });
      const [, command] = /etcdctl (.*) \(or set/.exec(denial ?? "") ?? [];
      expect(command).to.include("--endpoints '");
      const words = execFileSync("sh", ["-c", `printf '%s\\n' ${command}`], { encoding: "utf8" });
      expect(words).to.equal(`move-leader\nff\n--endpoints\n${url}\n`);
    }
  });

  const unhealthyPods = {
    "does not exist": [],
    "is being deleted": [memberPod("etcd-2", { deletionTimestamp: creationTimestamp })],
    "is not ready": [memberPod("etcd-2", {}, { conditions: [] })],
  };
  for (const [problem, others] of Object.entries(unhealthyPods)) {
    it(`does not count a responsive member whose Pod ${problem}`, async () => {
      const members = getNames(3).map((pod) => healthy(pod));
      const pods = [memberPod("etcd-0"), memberPod("etcd-1"), ...others];
      expect(await getDenial("etcd-1", members, { pods })).to.include(`the quorum is 2. Pod etcd-2 ${problem}.`);
    });
  }

  const outdatedViews = { "reports another leader": { leaderId: "etcd-2" }, "is in an earlier term": { term: 6 } };
  for (const [problem, view] of Object.entries(outdatedViews)) {
    it(`does not count a member that ${problem}`, async () => {
      expect(await getDenial("etcd-1", [healthy("etcd-0"), healthy("etcd-1"), healthy("etcd-2", view)])).to.include(
        "the quorum is 2. Pod etcd-2 does not know the latest leader.",
      );
    });
  }

  it("denies a deletion while no member knows a leader", async () => {
    const members = getNames(3).map((pod) => healthy(pod, { leaderId: NO_LEADER }));
    expect(await getDenial("etcd-1", members)).to.include("Each member does not know the latest leader.");
  });

  it("allows the deletion of an unresponsive or unlisted member if another member is the leader", async () => {
    const others = [healthy("etcd-0"), healthy("etcd-1")];
    const silent = { pod: "etcd-2", problem: "is not responding" };
    expect(await getDenial("etcd-2", [...others, silent], { leader: "deny" })).to.equal(undefined);
    expect(await getDenial("etcd-2", others, { leader: "deny" })).to.equal(undefined);
  });

  it("allows the deletion of a follower while the leader is unreachable, if a quorum is left", async () => {
    const [, ...followers] = getNames(5).map((pod) => healthy(pod, { voters: getNames(5) }));
    const members = [{ pod: "etcd-0", problem: "is not responding" }, ...followers];
    expect(await getDenial("etcd-1", members)).to.equal(undefined);
  });

  it("suggests listing all voters if the configuration lacks one", async () => {
    expect(await getDenial("etcd-1", [healthy("etcd-0"), healthy("etcd-1")])).to.include(
      'List all 3 voters in the "members" option',
    );
  });

  it("allows only the deletion of a terminated Pod whose member has stopped, if no member serves reads", async () => {
    const getMembers = (isStopped: boolean) => [{ pod: "etcd-0", isStopped, problem: "is not responding" }];
    const denial = "no member is serving reads. Pod etcd-0 is not responding. Pods are ready, so either";
    for (const status of [{ phase: "Failed" }, { phase: "Succeeded" }]) {
      expect(await getDenial("etcd-0", getMembers(true), { status })).to.equal(undefined);
      expect(await getDenial("etcd-0", getMembers(false), { status })).to.include(denial);
      expect(await getDenial("etcd-1", getMembers(true), { status }), "an unlisted member").to.include(denial);
    }
    expect(await getDenial("etcd-0", getMembers(true))).to.include(denial);
  });

  it("delays the deletion of other Pods for 20 s after an allowed deletion", async () => {
    expect(await getDenial("etcd-1", withRecord("etcd-2", 19))).to.include(
      "Pod etcd-2 is being deleted. Try again in 1 s.",
    );
    expect(await getDenial("etcd-1", withRecord("etcd-2", 20))).to.equal(undefined);
  });

  it("does not delay other Pods once the last Pod is terminating or gone", async () => {
    const members = withRecord("etcd-4", 1).concat(
      getNames(5)
        .slice(3)
        .map((pod) => healthy(pod)),
    );
    const pods = getNames(4).map((name) => memberPod(name));
    const terminating = memberPod("etcd-4", { deletionTimestamp: creationTimestamp });
    expect(await getDenial("etcd-1", members, { pods: [...pods, memberPod("etcd-4")] })).to.include("Try again in");
    expect(await getDenial("etcd-1", members, { pods: [...pods, terminating] })).to.equal(undefined);
    expect(await getDenial("etcd-1", members, { pods })).to.equal(undefined);
  });

  it("delays the deletion of the same Pod for 30 s after a cancelled deletion, unless the Pod leads", async () => {
    expect(await getDenial("etcd-1", withRecord("etcd-1", 4))).to.equal(undefined);
    expect(await getDenial("etcd-1", withRecord("etcd-1", 5))).to.include("Try again in 25 s.");
    expect(await getDenial("etcd-1", withRecord("etcd-1", 20))).to.match(
      /^is a follower.* Its deletion was allowed 20 s ago, but was then .* Try again in 10 s\.$/,
    );
    expect(await getDenial("etcd-0", withRecord("etcd-0", 20))).to.equal(undefined);
  });

  it("does not delay other Pods once the last Pod is replaced, whatever the clocks say", async () => {
    for (const time of ["2026-01-02T03:04:04Z", creationTimestamp, "2026-01-02T03:04:06Z"]) {
      const members = withRecord("etcd-2", 1, { uid: "replaced", creationTimestamp: time });
      expect(await getDenial("etcd-1", members), time).to.equal(undefined);
    }
  });

  it("records an allowed deletion with a new lease, unless the review is repeated", async () => {
    const record = async (lastPod: string, ageSeconds: number) => {
      const puts: { value: Buffer; lease: string }[] = [];
      const txn = async ({ success }: { success: [{ request_put: (typeof puts)[number] }] }) => {
        puts.push(success[0].request_put);
        return { succeeded: true };
      };
      const members = withRecord(lastPod, ageSeconds, {}, { kv: { txn } });
      expect(await review("etcd-1", members, { isDryRun: false })).to.deep.equal({});
      return puts.map(({ value, lease }) => ({ ...JSON.parse(value.toString()), lease }));
    };
    const pod = { state: "allowed", name: "etcd-1", uid: "etcd-1", creationTimestamp };
    expect(await record("etcd-2", 20)).to.deep.equal([{ ...pod, lease: "10" }]);
    expect(await record("etcd-1", 1)).to.deep.equal([{ ...pod, lease: "9" }]);
  });

  it("denies a deletion if another replica allows the deletion of another Pod at the same time", async () => {
    const kv = { txn: async () => ({ succeeded: false }) };
    const members = withRecord("etcd-1", 0, {}, { kv });
    expect(await getDenial("etcd-1", members, { isDryRun: false })).to.include("Another Pod is being deleted.");
  });

  it("suggests the break-glass annotation if recording the deletion fails", async () => {
    const kv = { txn: () => Promise.reject(new Error("etcdserver: permission denied")) };
    expect(await getDenial("etcd-1", withRecord("etcd-1", 0, {}, { kv }), { isDryRun: false })).to.match(
      /permission denied\. .*kubectl annotate pod etcd-1 /,
    );
  });

  it("suggests the break-glass annotation if the leadership transfer fails", async () => {
    const kv = { txn: async () => ({ succeeded: true }) };
    const maintenance = { moveLeader: async () => ({}), status: async () => ({ leader: "etcd-0" }) };
    expect(await getDenial("etcd-0", withRecord("etcd-0", 0, {}, { kv, maintenance }), { isDryRun: false })).to.match(
      /not transferred\. .*kubectl annotate pod etcd-0 /,
    );
  });

  it("denies a deletion during an alarm, even in a dry run", async () => {
    const members = getNames(3).map((pod) => healthy(pod, { alarms: ["NOSPACE"] }));
    expect(await getDenial("etcd-1", members)).to.include("3 of 3 voters are healthy. etcd has the alarm NOSPACE");
  });

  it("ignores the alarm of a member without a quorum, unless no member serves reads", async () => {
    const isolated = { pod: "etcd-2", id: "etcd-2", alarms: ["NOSPACE"], problem: "has no quorum" };
    expect(await getDenial("etcd-2", [healthy("etcd-0"), healthy("etcd-1"), isolated])).to.equal(undefined);
    const silent = { pod: "etcd-1", problem: "is not responding" };
    expect(await getDenial("etcd-2", [silent, isolated])).to.include("etcd has the alarm NOSPACE, so");
  });

  it("names an alarm that has made the Pods fail their readiness probes", async () => {
    const members = getNames(3).map((pod) => healthy(pod, { alarms: ["NOSPACE"] }));
    const denial = await getDenial("etcd-1", members, { status: { conditions: [] } });
    expect(denial)
      .to.include("Each member's Pod is not ready. etcd has the alarm NOSPACE")
      .and.not.include("Wait until");
  });

  it("denies the deletion of a leader that does not serve reads, or does not respond at all", async () => {
    const others = [healthy("etcd-1"), healthy("etcd-2")];
    const withoutQuorum = { pod: "etcd-0", id: "etcd-0", problem: "has no quorum" };
    expect(await getDenial("etcd-0", [withoutQuorum, ...others])).to.include(
      "is the leader; 2 of 3 voters are healthy. Pod etcd-0 has no quorum. ",
    );
    const silent = { pod: "etcd-0", problem: "is not responding" };
    expect(await getDenial("etcd-0", [silent, ...others])).to.match(/^is possibly the leader/);
  });

  it("denies the deletion of the previous leader during an election", async () => {
    const next = { leaderId: "etcd-1", term: 8 };
    const members = [healthy("etcd-0"), healthy("etcd-1", next), healthy("etcd-2")];
    expect(await getDenial("etcd-0", members)).to.include(
      "Without it, 1 would be left, and the quorum is 2. Pod etcd-0 does not know the latest leader.",
    );
  });

  const alone = { leaderId: "etcd-2", voters: ["etcd-2"] };
  const ownClusters = {
    "another cluster id": { ...alone, clusterId: "2", term: 2 },
    "another cluster id and the highest term": { ...alone, clusterId: "2", term: 9 },
    "the same cluster id": { ...alone, term: 2 },
    "the same cluster id and the highest term": { ...alone, term: 9 },
  };
  for (const [what, view] of Object.entries(ownClusters)) {
    it(`names a member that has formed its own cluster with ${what}, and overrides only the requested Pod`, async () => {
      const members = [healthy("etcd-0"), healthy("etcd-1"), healthy("etcd-2", view)];
      for (const name of getNames(3)) {
        const denial = await getDenial(name, members);
        expect(denial, name)
          .to.include("separate etcd clusters: [etcd-0, etcd-1] and [etcd-2]. Waiting won't fix this.")
          .and.include("Find the cluster that has your data, whatever its size, and save a snapshot")
          .and.not.match(/Wait until|empty/);
        expect(denial?.match(/kubectl annotate pod \S+/g)).to.deep.equal([`kubectl annotate pod ${name}`]);
      }
    });
  }

  it("doesn't take a member's own cluster for a quorum, or guess which of two clusters is the right one", async () => {
    const members = [
      { pod: "etcd-0", problem: "is not responding" },
      { pod: "etcd-1", id: "etcd-1", clusterId: "1", problem: "has no quorum" },
      healthy("etcd-2", { ...alone, clusterId: "2" }),
    ];
    expect(await getDenial("etcd-1", members))
      .to.include("separate etcd clusters: [etcd-1] and [etcd-2].")
      .and.include("To delete it anyway, which can stop etcd: kubectl annotate pod etcd-1 ");
  });

  it("names both clusters even if neither has a quorum", async () => {
    const members = getNames(2).map((pod) => ({ pod, id: pod, clusterId: pod, problem: "has no quorum" }));
    expect(await getDenial("etcd-1", members)).to.include("separate etcd clusters: [etcd-0] and [etcd-1].");
  });

  const oldCluster = getNames(3).map((pod) => healthy(pod, { voters: getNames(5) }));
  /** Returns the members of a cluster that etcd-3 has forced. etcd-4 has joined it with a new id. */
  const getNewCluster = (view: Partial<ResponsiveMember> = {}) => {
    const shared = { leaderId: "etcd-3", voters: ["etcd-3", "joined"], ...view };
    return [healthy("etcd-3", shared), healthy("etcd-4", { ...shared, id: "joined" })];
  };
  const splits = {
    "a lower term": [...oldCluster, ...getNewCluster({ term: 2 })],
    "the same term": [...oldCluster, ...getNewCluster()],
    "a higher term": [...oldCluster, ...getNewCluster({ term: 9 })],
    "a leader that has joined later": [...oldCluster, ...getNewCluster({ leaderId: "joined" })],
    "the first Pods in the configuration": [...getNewCluster(), ...oldCluster],
  };
  for (const [what, members] of Object.entries(splits)) {
    it(`names both clusters if a new cluster of two members has the same cluster id and ${what}`, async () => {
      for (const name of getNames(5)) {
        expect(await getDenial(name, members), name).to.include(
          "separate etcd clusters: [etcd-0, etcd-1, etcd-2] and [etcd-3, etcd-4].",
        );
      }
    });
  }

  it("lists a member without a quorum or a leader in the cluster that has it as a voter", async () => {
    const members = [
      ...getNewCluster(),
      healthy("etcd-0", { voters: getNames(5) }),
      healthy("etcd-1", { voters: getNames(5), leaderId: NO_LEADER }),
      { pod: "etcd-2", id: "etcd-2", clusterId: "1", problem: "has no quorum" },
    ];
    expect(await getDenial("etcd-0", members)).to.include("clusters: [etcd-0, etcd-1, etcd-2] and [etcd-3, etcd-4].");
  });

  it("names a single member with the same cluster id while the other cluster has no quorum", async () => {
    const members = [
      { pod: "etcd-1", id: "etcd-1", clusterId: "1", problem: "has no quorum" },
      healthy("etcd-2", alone),
    ];
    expect(await getDenial("etcd-1", members)).to.include("separate etcd clusters: [etcd-1] and [etcd-2].");
  });

  const elected = { leaderId: "etcd-1", term: 8, voters: ["etcd-1", "etcd-2"] };
  const ordinaryChanges = {
    "an election": [healthy("etcd-0"), healthy("etcd-1", { leaderId: "etcd-1", term: 8 }), healthy("etcd-2")],
    "the promotion of a second member": [
      healthy("etcd-0", { voters: ["etcd-0"] }),
      healthy("etcd-1", { voters: getNames(2) }),
    ],
    "the start of an added member": [
      healthy("etcd-0", { voters: getNames(2) }),
      healthy("etcd-1"),
      healthy("etcd-2", { leaderId: NO_LEADER }),
    ],
    "the removal of a follower": [healthy("etcd-0", { voters: getNames(2) }), healthy("etcd-1"), healthy("etcd-2")],
    "the removal of the leader": [
      { pod: "etcd-0", id: "etcd-0", clusterId: "1", problem: "has no quorum" },
      healthy("etcd-1", elected),
      healthy("etcd-2", elected),
    ],
  };
  for (const [change, members] of Object.entries(ordinaryChanges)) {
    it(`doesn't report a split during ${change}`, async () => {
      expect((await getDenial("etcd-1", members)) ?? "").not.to.include("separate");
    });
  }
});
