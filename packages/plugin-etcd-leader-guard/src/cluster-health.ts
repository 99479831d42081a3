import { type Member, NO_LEADER, type ResponsiveMember } from "./etcd.ts";
import type { Pod } from "./pods.ts";

export const POD_PROBLEMS = { missing: "does not exist", terminating: "is being deleted", unready: "is not ready" };

export interface ClusterHealth {
  readonly responsive: readonly ResponsiveMember[];
  /** The responsive member with the highest Raft term, which has the most recent view of the cluster. */
  readonly latest: ResponsiveMember | undefined;
  /** Why each member doesn't count toward the quorum, by Pod name. Healthy members have no entry. */
  readonly problems: ReadonlyMap<string, string>;
  readonly alarms: readonly string[];
  /** Whether no member responds to this server although Pods are ready, so etcd itself may be healthy. */
  readonly isInaccessible: boolean;
  readonly hasSuspectUrls: boolean;
}

export function assessHealth(members: readonly Member[], pods: readonly Pod[]): ClusterHealth {
  const responsive = members.filter((member) => "term" in member);
  const [latest] = responsive.toSorted((a, b) => b.term - a.term);
  const problems = new Map<string, string>();
  for (const member of members) {
    const problem = findProblem(member, pods, latest);
    if (problem !== undefined) problems.set(member.pod, problem);
  }
  // Prefer the latest member's alarms, because a member without a quorum may not know that one was disarmed.
  const alarms = [...new Set(latest?.alarms ?? members.flatMap((member) => member.alarms ?? []))];
  const isInaccessible =
    members.every((member) => "problem" in member && (member.id === undefined || member.isUnauthorized)) &&
    [...problems.values()].some((problem) => !isPodProblem(problem));
  const hasSuspectUrls = members.some((member) => "problem" in member && member.hasSuspectUrl);
  return { responsive, latest, problems, alarms, isInaccessible, hasSuspectUrls };
}

/** Returns the reason why a member does not count for the quorum: "is not ready". Returns undefined if it counts. */
function findProblem(member: Member, pods: readonly Pod[], latest: ResponsiveMember | undefined): string | undefined {
  const pod = pods.find(({ name }) => name === member.pod);
  if (pod === undefined) return POD_PROBLEMS.missing;
  if (pod.deletionTimestamp) return POD_PROBLEMS.terminating;
  // A PodDisruptionBudget also counts only ready Pods.
  if (!pod.isReady) return POD_PROBLEMS.unready;
  if ("problem" in member) return member.problem;
  const { leaderId, term } = member;
  const knowsLatestLeader = leaderId !== NO_LEADER && leaderId === latest?.leaderId && term === latest.term;
  return knowsLatestLeader ? undefined : "does not know the latest leader";
}

export function isPodProblem(problem: string): boolean {
  return Object.values(POD_PROBLEMS).includes(problem);
}

/** Returns the Pod names of each etcd cluster that the members report, starting with the largest. */
export function groupByCluster(members: readonly Member[], responsive: readonly ResponsiveMember[]): string[][] {
  // `--force-new-cluster` keeps the cluster id, so tell such clusters apart by their leaders. A single voter counts
  // even if no responsive member contradicts it, because the cluster that it has left may have lost its quorum.
  const sides = responsive.filter(
    (member) => member.voters.length === 1 || responsive.some((other) => areSplit(member, other)),
  );
  const clusters = new Map<string, string[]>();
  for (const member of members) {
    if (member.clusterId === undefined) continue;
    const side =
      sides.find(({ leaderId }) => "leaderId" in member && member.leaderId === leaderId) ??
      sides.find(({ voters }) => voters.some((id) => id === member.id));
    const key = `${member.clusterId}/${side?.leaderId}`;
    clusters.getOrInsert(key, []).push(member.pod);
  }
  return [...clusters.values()].sort((a, b) => b.length - a.length);
}

/** Returns whether two members are in separate clusters, as opposed to an election or a membership change. */
function areSplit(a: ResponsiveMember, b: ResponsiveMember): boolean {
  const haveDifferentLeaders = a.leaderId !== b.leaderId && a.leaderId !== NO_LEADER && b.leaderId !== NO_LEADER;
  return haveDifferentLeaders && !(a.voters.includes(b.id) && b.voters.includes(a.id));
}

/** Returns whether a Pod has terminated. Users can forge its status, so its member must also have stopped listening. */
export function hasTerminated({ name, phase }: Pod, members: readonly Member[]): boolean {
  const member = members.find(({ pod }) => pod === name);
  const isReported = phase === "Failed" || phase === "Succeeded";
  return isReported && member !== undefined && "isStopped" in member && member.isStopped === true;
}
