import { freePorts, waitUntil } from "@gatewright/testing/control-plane";
import { EtcdCallError, type EtcdGateway, readMemberList, readStatus } from "./gateway.ts";
import { createMember, type MemberContext, type OwnMember, READY_TIMEOUT_MS } from "./member.ts";
import type { EtcdCluster, EtcdMember, EtcdMemberEntry, EtcdStatus } from "./types.ts";

/**
 * Creates the methods that add or remove members, and transfer the leadership. They update `own` (the members by name),
 * `members` and `closers`.
 */
export function createMembership({
  context,
  view,
  own,
  members,
  closers,
}: {
  context: MemberContext;
  view: ClusterView;
  own: Map<string, OwnMember>;
  members: EtcdMember[];
  closers: (() => Promise<void>)[];
}): Pick<EtcdCluster, "addMember" | "removeMember" | "moveLeader"> {
  const member = (name: string) => {
    const found = own.get(name)?.member;
    if (found) return found;
    throw new Error(`no etcd member "${name}" here: ${[...own.keys()].join(", ")}`);
  };

  /** Returns the flags of a member that joins, which etcd compares with the current member list. */
  const joined = async (name: string) => {
    const urls = new Map([...own].map(([of, { peerUrl }]) => [peerUrl, of]));
    const list = await view.memberList();
    const entries = list.flatMap(({ peerURLs }) => peerURLs.map((url) => `${urls.get(url) ?? name}=${url}`));
    return ["--initial-cluster", entries.join(","), "--initial-cluster-state", "existing"];
  };

  return {
    async addMember({ learner = false, start = true } = {}) {
      const name = `etcd-${own.size}`;
      const [client, peer] = (await freePorts(2)) as [number, number];
      const added = await createMember(context, name, { client, peer }, () => joined(name));
      closers.push(added.close);
      const response = await view.callAny("/v3/cluster/member/add", {
        peerURLs: [added.peerUrl],
        isLearner: learner,
      });
      added.learnId(response.member.ID);
      own.set(name, added);
      members.push(added.member);
      if (start) await added.member.start();
      return added.member;
    },
    async removeMember(name) {
      const leaving = member(name);
      await view.callAny("/v3/cluster/member/remove", { ID: leaving.id });
      own.delete(name);
      members.splice(members.indexOf(leaving), 1);
      await leaving.stop("SIGKILL");
    },
    async moveLeader(name) {
      const target = member(name);
      const leader = await view.leader();
      if (leader === target) return;
      const path = "/v3/maintenance/transfer-leadership";
      const { endpoint } = leader;
      await context.gateway.call(endpoint, path, { targetID: target.id }, READY_TIMEOUT_MS);
      await waitUntil(async () => (await view.leader()) === target, {
        what: `${name} to lead etcd`,
        timeoutMs: READY_TIMEOUT_MS,
      });
    },
  };
}

/** The state of a cluster, read directly from its members and not through proxies. */
export interface ClusterView {
  memberList(): Promise<EtcdMemberEntry[]>;
  leader(): Promise<EtcdMember>;
  healthy(): Promise<void>;
  /** Calls the running members one after another, until one responds or rejects the call. */
  // oxlint-disable-next-line typescript/no-explicit-any -- as many shapes as there are paths
  callAny(path: string, body?: object): Promise<any>;
}

/**
 * Creates the view of a cluster.
 *
 * @param learnId - is called with the id of each member that responds
 */
export function createClusterView(
  members: readonly EtcdMember[],
  learnId: (member: EtcdMember, id: string) => void,
  gateway: EtcdGateway,
): ClusterView {
  const awake = () => members.filter(({ running, frozen }) => running && !frozen);
  const status = async (member: EtcdMember): Promise<EtcdStatus> => {
    const response = await readStatus(gateway, member.endpoint);
    learnId(member, response.memberId);
    return response;
  };

  const askAny = async <Response>(ask: (member: EtcdMember) => Promise<Response>): Promise<Response> => {
    let failure: unknown = new Error("no member of this etcd cluster runs");
    for (const member of awake()) {
      try {
        return await ask(member);
      } catch (error) {
        failure = error;
        // Another member would reject the call, too. Only a learner rejects most calls that other members accept.
        if (error instanceof EtcdCallError && !error.message.includes("learner")) throw error;
      }
    }
    throw failure;
  };

  /** Returns the id of the leader, if a majority of the voters reports this leader at the highest term. */
  const named = async (): Promise<string | undefined> => {
    const all = await Promise.all(awake().map((member) => status(member).catch(() => undefined)));
    const responses = all.flatMap((response) => (response && !response.isLearner ? [response] : []));
    const voters = (await memberList()).filter(({ isLearner }) => !isLearner).length;
    const terms = responses.map(({ raftTerm }) => BigInt(raftTerm));
    const highest = terms.toSorted((a, b) => (a < b ? 1 : -1))[0];
    const votes = responses.filter((_, index) => terms[index] === highest).map(({ leader }) => leader);
    return votes.find((id) => id !== "0" && votes.filter((vote) => vote === id).length > voters / 2);
  };
  const memberList = () => askAny((member) => readMemberList(gateway, member.endpoint));

  const isHealthy = async () => {
    const asked = awake();
    const responses = await Promise.all(asked.map(status));
    const [first] = responses;
    if (!first || first.leader === "0") throw new Error("nobody leads");
    for (const [index, { leader, raftTerm, isLearner }] of responses.entries()) {
      const { name, endpoint } = asked[index] as EtcdMember;
      if (leader !== first.leader || raftTerm !== first.raftTerm) {
        throw new Error(`${name} does not name the leader that others do`);
      }
      // A learner serves no linearizable reads.
      if (!isLearner) await gateway.call(endpoint, "/v3/kv/range", { key: "AA==" });
    }
    return true;
  };

  return {
    memberList,
    leader: () =>
      waitUntil(
        async () => {
          const id = await named();
          return members.find((member) => getId(member) === id);
        },
        { what: "a leader of etcd", timeoutMs: READY_TIMEOUT_MS },
      ) as Promise<EtcdMember>,
    async healthy() {
      await waitUntil(isHealthy, { what: "etcd to be healthy", timeoutMs: READY_TIMEOUT_MS });
    },
    callAny: (path, body) => askAny((member) => gateway.call(member.endpoint, path, body)),
  };
}

/** Returns the member's id. Undefined if the member has not run yet. */
function getId(member: EtcdMember): string | undefined {
  try {
    return member.id;
  } catch {
    return undefined;
  }
}
