import { type ClusterHealth, isPodProblem } from "./cluster-health.ts";
import { BREAK_GLASS_ANNOTATION } from "./config.ts";
import type { Member } from "./etcd.ts";
import type { Pod } from "./pods.ts";

/** The size of the smallest cluster that keeps its quorum without one voter. */
const MIN_VOTERS = 3;

/** Describes members that form separate clusters. It recommends none, because even the smallest can have the data. */
export function formatSplitDenial(pod: Pod, clusters: readonly (readonly string[])[]): string {
  const list = clusters.map((names) => `[${names.join(", ")}]`).join(" and ");
  return (
    `may be needed, because the members form separate etcd clusters: ${list}. Waiting won't fix this. ` +
    "Find the cluster that has your data, whatever its size, and save a snapshot of it before you change any member. " +
    formatOverrideHint(pod)
  );
}

/** The override ends with a deletion, because an eviction doesn't contain the Pod with its annotation. */
export function formatUnreadablePodsDenial(pod: Pick<Pod, "name" | "namespace">): string {
  return (
    "was not checked, because the webhook server can't read etcd's Pods from the API server. Try again, or see its log. " +
    `To delete it anyway, which can stop etcd: ${formatOverrideCommand(pod)}, then delete the Pod instead of evicting it.`
  );
}

/** Describes what is wrong with the cluster, and what the user can do about it. */
export function formatAdvice(
  { latest, problems, alarms, isInaccessible, hasSuspectUrls }: ClusterHealth,
  memberCount: number,
  target: Member | undefined,
): string {
  const distinctProblems = [...new Set(problems.values())];
  const allHaveSameProblem = memberCount > 1 && problems.size === memberCount && distinctProblems.length === 1;
  const sentences = allHaveSameProblem
    ? distinctProblems.map((problem) => `Each ${isPodProblem(problem) ? "member's Pod" : "member"} ${problem}.`)
    : [...problems].map(([podName, problem]) => `Pod ${podName} ${problem}.`);
  if (latest && latest.voters.length > memberCount) {
    sentences.push(`List all ${latest.voters.length} voters in the "members" option, or remove old members from etcd.`);
  }
  if (alarms.length > 0) {
    const remedy = "fix the cause and run etcdctl alarm disarm";
    sentences.push(`etcd has the alarm ${alarms.join(" and ")}, so it rejects writes until you ${remedy}.`);
  } else if (hasSuspectUrls) {
    sentences.push('Correct the URLs in the "members" option.');
  } else if (isInaccessible) {
    sentences.push(
      "Pods are ready, so either the network keeps the webhook server from reaching them, " +
        'or the "members", "tls" or "login" option is wrong.',
    );
  } else if (latest && latest.voters.length < MIN_VOTERS && latest.voters.some((id) => id === target?.id)) {
    sentences.push(`The cluster is too small to lose a member: it needs at least ${MIN_VOTERS} voters.`);
  } else {
    sentences.push("Wait until the other members are healthy.");
  }
  return sentences.join(" ");
}

export function formatOverrideHint(pod: Pod): string {
  return `To delete it anyway, which can stop etcd: ${formatOverrideCommand(pod)}, then try again.`;
}

/** Needs no quotes, because `checkConfig`, `hasMember` and the API server accept only plain names. */
function formatOverrideCommand({ name, namespace }: Pick<Pod, "name" | "namespace">): string {
  return `kubectl annotate pod ${name} --namespace ${namespace} '${BREAK_GLASS_ANNOTATION}=<reason>'`;
}

export function quoteForShell(word: string): string {
  return /^[\w:/.-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
