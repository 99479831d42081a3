import type { DeepReadonly, Kinds } from "@gatewright/core";
import { BREAK_GLASS, type ClusterConfig } from "./config.ts";
import {
  type ResponsiveMember,
  describeError,
  getRecordAge,
  type Member,
  moveLeader,
  RECORD_SECONDS,
  type RecordedPod,
  recordDeletion,
} from "./etcd.ts";

/** Returns what the plugin keeps of a Pod. */
export function toPod({ metadata, status }: DeepReadonly<Kinds["v1/pods"]>) {
  const { name = "", namespace, uid = "", creationTimestamp, deletionTimestamp } = metadata;
  return {
    name,
    namespace,
    uid,
    creationTimestamp,
    deletionTimestamp,
    breakGlass: metadata.annotations?.[BREAK_GLASS] ?? "",
    phase: status?.phase,
    isReady: status?.conditions?.find(({ type }) => type === "Ready")?.status === "True",
  };
}

type Pod = ReturnType<typeof toPod>;

export interface Deletion {
  readonly pod: Pod;
  /** The Pods of the namespace, listed before the members were asked. */
  readonly pods: readonly Pod[];
  readonly members: readonly Member[];
  readonly config: ClusterConfig;
  readonly isDryRun: boolean;
}

export interface Result {
  /** For the user: the reason why the Pod cannot be deleted now. */
  readonly denial?: string;
  /** The Pod of the new leader, if the leadership was transferred. */
  readonly newLeader?: string;
}

/**
 * Seconds after which an allowed deletion is visible in the Pod lists of all replicas. The API server also waits for
 * other webhooks, by default for 10 s.
 */
const VISIBLE_SECONDS = 20;
/** Seconds in which the API server can repeat a review, because the Pod has changed meanwhile. */
const REPEAT_SECONDS = 5;

/**
 * Decides whether the Pod of an etcd member can be deleted. The other healthy members must be a quorum. A leader must
 * first transfer its leadership.
 */
export async function reviewDeletion(deletion: Deletion): Promise<Result> {
  const { pod, pods, members, config, isDryRun } = deletion;
  const { name, namespace, uid, creationTimestamp } = pod;
  const target = members.find((member) => member.pod === name);
  const responsive = members.filter((member) => "term" in member);
  const [latest] = responsive.toSorted((a, b) => b.term - a.term);
  const problems = new Map(members.map((member) => [member.pod, findProblem(member, pods, latest)]));
  const [first] = problems.values();
  const isSame = members.length > 1 && [...problems.values()].every((problem) => problem === first);
  // A member without a quorum may not know that an alarm was disarmed.
  const alarms = [...new Set(latest?.alarms ?? members.flatMap((member) => member.alarms ?? []))];
  // Every denial that may not end by itself names the override.
  const override = `To delete it anyway, which can stop etcd: kubectl annotate pod ${name} --namespace ${namespace} '${BREAK_GLASS}=<reason>', then try again.`;
  const advice = [
    ...(isSame && first !== undefined
      ? [`Each member ${first}.`]
      : [...problems].flatMap(([podName, problem]) => (problem ? [`Pod ${podName} ${problem}.`] : []))),
    ...(latest && latest.voters.length > members.length
      ? [`List all ${latest.voters.length} voters in the "members" option, or remove old members from etcd.`]
      : []),
    alarms.length > 0
      ? `etcd has the alarm ${alarms.join(" and ")}, so it rejects writes until you fix the cause and run etcdctl alarm disarm.`
      : "Wait until the other members are healthy.",
    override,
  ].join(" ");
  if (latest === undefined) {
    // The StatefulSet creates the next Pod only after this one is deleted.
    if (hasEnded(pod, target)) return {};
    return { denial: `may be needed, because no member is serving reads. ${advice}` };
  }
  if (responsive.some(({ clusterId }) => clusterId !== latest.clusterId)) {
    const ids = responsive.map((member) => `${member.pod} ${member.clusterId}`).join(", ");
    return { denial: `may be needed: the members have different cluster ids (${ids}). ${advice}` };
  }

  const { leaderId, voters } = latest;
  const healthy = responsive.filter((member) => problems.get(member.pod) === undefined);
  const left = healthy.filter(({ id }) => id !== target?.id);
  const leader = responsive.find(({ id }) => id === leaderId);
  // A leader may respond to the other members, but not to this server.
  const isSilentLeader = target?.id === undefined && !members.some(({ id }) => id === leaderId);
  const isLeader = target?.id === leaderId || isSilentLeader;
  const role = isSilentLeader ? "possibly the leader" : isLeader ? "the leader" : "a follower";
  const deny = (reason: string): Result => ({
    denial: `is ${role}; ${healthy.length} of ${voters.length} voters are healthy. ${reason}`,
  });

  const quorum = Math.floor(voters.length / 2) + 1;
  const [next] = left;
  // Two URLs may lead to the same member.
  if (next === undefined || new Set(left.map(({ id }) => id)).size < quorum) {
    const count = `Without it, ${left.length} would be left, and the quorum is ${quorum}.`;
    return deny(`${count} ${advice}`);
  }
  if (isLeader && leader === undefined) return deny(advice);
  // The deletion couldn't be recorded. A dry run writes nothing, so it wouldn't notice that by itself.
  if (alarms.length > 0) return deny(advice);
  if (isLeader && config.leader === "deny") {
    const command = `etcdctl move-leader ${BigInt(next.id).toString(16)} --endpoints ${config.members[name]}`;
    return deny(`First transfer the leadership to ${next.pod}: ${command} (or set "leader: transfer"). ${override}`);
  }

  try {
    const { wait, isRecorded = false } = await checkLastDeletion(next, pods, uid, isLeader);
    if (wait !== undefined) return deny(wait);
    if (isDryRun) return {};
    // Also for a recorded Pod: another replica may be reviewing another Pod at this moment.
    if (!(await recordDeletion(next, { name, uid, creationTimestamp: creationTimestamp ?? "" }, isRecorded))) {
      return deny("Another Pod is being deleted. Try again.");
    }
    if (!isLeader || leader === undefined) return {};
    if (await moveLeader(leader, next.id)) return { newLeader: next.pod };
    return deny(`The leadership was not transferred. ${override}`);
  } catch (error) {
    return deny(`A call to etcd failed: ${describeError(error)}. This may be temporary. ${override}`);
  }
}

/**
 * Checks the record of the last allowed deletion. Returns a text if the Pod with this `uid` must wait, or whether the
 * record is already for this Pod.
 */
async function checkLastDeletion(
  member: ResponsiveMember,
  pods: readonly Pod[],
  uid: string,
  isLeader: boolean,
): Promise<{ readonly wait?: string; readonly isRecorded?: boolean }> {
  if (member.record === undefined) return {};
  const recorded = JSON.parse(member.record.value.toString()) as RecordedPod;
  const last = pods.find(({ name }) => name === recorded.name);
  // As soon as the deletion is visible, the state of the Pod is enough.
  if (last === undefined || last.deletionTimestamp) return {};
  if (last.uid !== recorded.uid) {
    const isReplaced = Date.parse(last.creationTimestamp ?? "") > Date.parse(recorded.creationTimestamp);
    return isReplaced ? {} : { wait: "This server's Pod cache is out of date. Try again." };
  }
  const age = await getRecordAge(member);
  if (recorded.uid !== uid) {
    const seconds = VISIBLE_SECONDS - age;
    if (seconds <= 0) return {};
    return { wait: `Pod ${recorded.name} is being deleted. Try again in ${seconds} s.` };
  }
  if (age < REPEAT_SECONDS) return { isRecorded: true };
  // The last transfer of the leadership has failed, so the deletion was not allowed.
  if (isLeader) return {};
  // Until the record expires, only other Pods can be deleted, so that one rejected eviction does not block them.
  return {
    wait:
      `Its deletion was allowed ${age} s ago, but was then cancelled or rejected, for example by a ` +
      `PodDisruptionBudget. Try again in ${RECORD_SECONDS - age} s.`,
  };
}

/** Returns the reason why a member does not count for the quorum: "is not ready". Returns undefined if it counts. */
function findProblem(member: Member, pods: readonly Pod[], latest: ResponsiveMember | undefined): string | undefined {
  const pod = pods.find(({ name }) => name === member.pod);
  if (pod === undefined) return "does not exist";
  if (pod.deletionTimestamp) return "is being deleted";
  // A PodDisruptionBudget also counts only ready Pods.
  if (!pod.isReady) return "is not ready";
  if ("problem" in member) return member.problem;
  const { leaderId, term } = member;
  const isLatest = leaderId !== "0" && leaderId === latest?.leaderId && term === latest.term;
  return isLatest ? undefined : "does not know the latest leader";
}

/** Returns whether a Pod has ended. Its status is not enough, because users may change it. */
function hasEnded({ phase }: Pod, member: Member | undefined): boolean {
  const isReported = phase === "Failed" || phase === "Succeeded";
  return isReported && member !== undefined && "isStopped" in member && member.isStopped === true;
}
