import type { ClusterConfig } from "./config.ts";
import type { PodReader } from "./pods.ts";

/** The longest that this check delays the deletion of a Pod that has nothing to do with etcd. */
const TIMEOUT_MS = 500;

/**
 * Returns the clusters of which no listed member has a Pod. Returns none if the Pods can't be read in time, or if the
 * deleted Pod is already terminating.
 */
export async function findUnguardedClusters(
  clusters: readonly ClusterConfig[],
  deletedPod: string,
  readPods: PodReader,
): Promise<ClusterConfig[]> {
  // Read the deleted Pod too, because an eviction doesn't contain it.
  const pods = await readPods([deletedPod, ...clusters.flatMap(({ members }) => Object.keys(members))], TIMEOUT_MS);
  if (pods === undefined || pods.some(({ name, deletionTimestamp }) => name === deletedPod && deletionTimestamp)) {
    return [];
  }
  return clusters.filter(({ members }) => !pods.some(({ name }) => Object.hasOwn(members, name)));
}
