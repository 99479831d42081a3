import { ignoreAccessDenied, LEASE_NAME, type Namespace, type QuotaCluster } from "./reads.ts";

/** Milliseconds after which writes in a namespace no longer wait for its quota. */
const MAX_WAIT_MS = 600_000;

/** Returns whether a namespace is young enough for its writes to wait. One without a `creationTimestamp` isn't. */
export function isYoung({ createdAt }: Namespace, now: number): boolean {
  return createdAt >= now - MAX_WAIT_MS;
}

/**
 * Returns whether a namespace was created after the plugin was installed. Can call the API server.
 *
 * @param startedAt - the time at which this replica started
 */
export async function isCreatedAfterInstallation(
  { createdAt }: Namespace,
  startedAt: number,
  cluster: QuotaCluster,
): Promise<boolean> {
  // The first replica can get requests before it has created the Lease.
  if (createdAt >= startedAt) return true;
  // The Lease outlives every replica, and its timestamp is from the same clock as the namespace's.
  const lease = await cluster
    .get("coordination.k8s.io/v1/leases", LEASE_NAME, { namespace: cluster.namespace })
    .catch(ignoreAccessDenied);
  if (lease !== undefined) return lease.createdAt <= createdAt;
  // `leaderElection.namespace` can put the Lease where the plugin can't find it.
  const lists = await Promise.all([cluster.list("v1/resourcequotas"), cluster.list("v1/limitranges")]);
  return lists.some((objects) => objects.some((object) => object.isManaged && object.createdAt <= createdAt));
}
