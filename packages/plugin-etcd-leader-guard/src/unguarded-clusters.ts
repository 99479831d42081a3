import type { ClusterConfig } from "./config.ts";
import type { Pod } from "./review-deletion.ts";

/** The longest that this check delays the deletion of a Pod that has nothing to do with etcd. */
const TIMEOUT_MS = 200;

/**
 * Returns the clusters of which no listed member has a Pod. Returns none if the Pods can't be listed in time, or if the
 * deleted Pod is already terminating.
 *
 * @param deadline - when the handler times out, in milliseconds since the epoch
 */
export async function findUnguardedClusters(
  clusters: readonly ClusterConfig[],
  deletedPod: string,
  listPods: () => Promise<readonly Pod[]>,
  deadline: number,
): Promise<ClusterConfig[]> {
  const timeout = Promise.withResolvers<never>();
  const timer = setTimeout(timeout.reject, Math.max(0, Math.min(TIMEOUT_MS, (deadline - Date.now()) / 2)));
  try {
    const pods = await Promise.race([listPods(), timeout.promise]);
    // An eviction doesn't contain the Pod, so only the list shows this.
    if (pods.some(({ name, deletionTimestamp }) => name === deletedPod && deletionTimestamp)) return [];
    return clusters.filter(({ members }) => !pods.some(({ name }) => Object.hasOwn(members, name)));
  } catch {
    // The result is only a warning, which must not fail the request.
    return [];
  } finally {
    clearTimeout(timer);
  }
}
