import { NO_LEASE, RECORD_TTL_SECONDS, type RecordedPod, type ResponsiveMember, readRecordAgeSeconds } from "./etcd.ts";
import type { Pod } from "./pods.ts";

/** Seconds after which an allowed deletion has begun. The API server also waits for other webhooks, by default 10 s. */
const DELETION_DELAY_SECONDS = 20;
/** Seconds in which the API server can repeat a review, because the Pod has changed meanwhile. */
const REPEAT_WINDOW_SECONDS = 5;

/**
 * Checks the record of the last allowed deletion. Returns why the Pod with this `uid` must wait, or whether the
 * record is already for this Pod.
 */
export async function checkLastDeletion(
  member: ResponsiveMember,
  pods: readonly Pod[],
  { uid, isLeader }: { uid: string; isLeader: boolean },
): Promise<{ readonly waitReason?: string; readonly isRecorded?: boolean }> {
  // A record without a lease is a copy, such as from a backup, and would never expire.
  if (member.record === undefined || member.record.lease === NO_LEASE) return {};
  const recorded = JSON.parse(member.record.value.toString()) as RecordedPod;
  if (recorded.state === "transferring") {
    // No deletion was allowed, so the Pod itself can retry.
    return recorded.uid === uid
      ? {}
      : { waitReason: `Pod ${recorded.name} is transferring its leadership. Try again.` };
  }
  // Once the Pod is terminating, gone or replaced, the quorum check has accounted for its deletion.
  const isPending = pods.some((pod) => pod.uid === recorded.uid && !pod.deletionTimestamp);
  if (!isPending) return {};
  const ageSeconds = await readRecordAgeSeconds(member);
  if (recorded.uid !== uid) {
    const waitSeconds = DELETION_DELAY_SECONDS - ageSeconds;
    if (waitSeconds <= 0) return {};
    return { waitReason: `Pod ${recorded.name} is being deleted. Try again in ${waitSeconds} s.` };
  }
  if (ageSeconds < REPEAT_WINDOW_SECONDS) return { isRecorded: true };
  // The Pod has become the leader since its deletion was allowed, so don't delay the transfer.
  if (isLeader) return {};
  // Until the record expires, only other Pods can be deleted, so that one rejected eviction does not block them.
  return {
    waitReason:
      `Its deletion was allowed ${ageSeconds} s ago, but was then cancelled or rejected, for example by a ` +
      `PodDisruptionBudget. Try again in ${RECORD_TTL_SECONDS - ageSeconds} s.`,
  };
}
