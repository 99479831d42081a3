import { type ClusterConfig, getHostLabel } from "./config.ts";
import { withMembers } from "./etcd.ts";
import type { Pod, PodReader } from "./pods.ts";

/** The longest that this check delays the deletion of a Pod that has nothing to do with etcd. */
const TIMEOUT_MS = 500;
const DEFAULT_CLIENT_PORT = 2379;

export interface UnlistedPodCheck {
  /** The clusters of which no listed member has a Pod. */
  readonly unguarded: readonly ClusterConfig[];
  /** Set if the Pod may be a member that has the wrong key in `members`. `evidence` is a sentence for the user. */
  readonly suspect?: { readonly pod: Pod; readonly cluster: ClusterConfig; readonly evidence: string };
}

/**
 * Looks for wrong Pod names in `members` when a Pod that isn't listed there is deleted. Finds nothing if the Pods can't
 * be read in time, or if the deleted Pod is already terminating.
 *
 * @param deadline - when all calls to etcd must have finished, in milliseconds since the epoch
 */
export async function checkUnlistedPod(
  clusters: readonly ClusterConfig[],
  name: string,
  readPods: PodReader,
  deadline: number,
): Promise<UnlistedPodCheck> {
  // Read the deleted Pod too, because an eviction doesn't contain it.
  const pods = await readPods([name, ...clusters.flatMap(({ members }) => Object.keys(members))], TIMEOUT_MS);
  const pod = pods?.find((candidate) => candidate.name === name);
  if (pods === undefined || pod?.deletionTimestamp) return { unguarded: [] };
  const unguarded = clusters.filter(({ members }) => !pods.some((listed) => Object.hasOwn(members, listed.name)));
  if (pod === undefined || pod.phase === "Failed" || pod.phase === "Succeeded") return { unguarded };
  for (const cluster of clusters) {
    const evidence = await findEvidence(pod, cluster, pods, deadline);
    if (evidence !== undefined) return { unguarded, suspect: { pod, cluster, evidence } };
  }
  return { unguarded };
}

async function findEvidence(
  pod: Pod,
  cluster: ClusterConfig,
  pods: readonly Pod[],
  deadline: number,
): Promise<string | undefined> {
  const entries = Object.entries(cluster.members);
  // Without an ordinal, the host is a Service that only has the same name as the Pod.
  const [key] = entries.find(([, url]) => getHostLabel(url) === pod.name && /-\d+$/.test(pod.name)) ?? [];
  if (key !== undefined) return `The URL of ${key} names this Pod.`;

  const withoutPod = entries.filter(([listed]) => !pods.some(({ name }) => name === listed));
  if (withoutPod.length === 0 || !resemblesMember(pod, cluster)) return undefined;
  if (withoutPod.length === entries.length) return "No listed member has a Pod.";
  // A member whose Pod is only being replaced doesn't respond.
  return withMembers({ ...cluster, members: Object.fromEntries(withoutPod) }, deadline, async (members) => {
    const misnamed = members.find(({ id }) => id !== undefined);
    return misnamed && `The member ${misnamed.pod} responds, but no Pod has that name.`;
  });
}

/** Also goes by the Pod's name, because a container doesn't have to declare its ports. */
function resemblesMember({ name, statefulPorts }: Pod, { members }: ClusterConfig): boolean {
  if (statefulPorts === undefined || /(proxy|restore)-\d+$/.test(name)) return false;
  const clientPorts = [DEFAULT_CLIENT_PORT, ...Object.values(members).map((url) => Number(url.split(":").at(-1)))];
  return /etcd-\d+$/.test(name) || statefulPorts.some((port) => clientPorts.includes(port));
}
