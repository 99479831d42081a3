import type { Clock } from "../cluster/clock.ts";
import type { CallOptions, ClusterConnection } from "../cluster/connection.ts";
import type { ClusterError } from "../errors.ts";
import type { KubernetesObject } from "../k8s/object.ts";

export interface LeaseLockOptions {
  readonly connection: Pick<ClusterConnection, "get" | "create" | "update">;
  readonly name: string;
  readonly namespace: string;
  readonly identity: string;
  readonly clock: Clock;
}

/** Gets, renews and releases a Kubernetes Lease, which only one of several servers can hold. */
export interface LeaseLock {
  /**
   * Takes a free Lease, or renews the one that this server holds.
   *
   * @returns whether this server holds the Lease now
   * @throws ClusterError if the API server rejects the call or does not respond
   */
  hold(limits: CallOptions): Promise<boolean>;
  /** Releases the Lease if this server possibly holds it, so that other servers need not wait. */
  release(limits: CallOptions): Promise<void>;
}

type Lease = KubernetesObject & { spec?: LeaseSpec | undefined };
interface LeaseSpec {
  holderIdentity?: string | undefined;
  leaseDurationSeconds?: number;
  acquireTime?: string;
  renewTime?: string;
  leaseTransitions?: number;
}

/** Milliseconds after which another server can take over a Lease that was not renewed, as in client-go. */
const LEASE_DURATION_MS = 15_000;
const LEASES = "coordination.k8s.io/v1/leases";

/** Creates a lock that uses a Kubernetes Lease, like `tools/leaderelection` in client-go. */
export function createLeaseLock(options: LeaseLockOptions): LeaseLock {
  const { connection, name, namespace, identity, clock } = options;
  let observed: Lease | undefined;
  let observedAt = Number.NEGATIVE_INFINITY;
  let mayBeHeld = false;
  const observe = (lease: Lease): void => {
    const hasChanged = JSON.stringify(lease.spec) !== JSON.stringify(observed?.spec);
    if (hasChanged) observedAt = clock.now();
    observed = lease;
  };
  const getHolder = (lease: Lease | undefined) => lease?.spec?.holderIdentity || undefined;
  /**
   * Returns whether the Lease of another server has expired, by this server's clock. The Lease's own timestamps are
   * ignored, because the clocks of servers differ.
   */
  const hasExpired = () => clock.now() >= observedAt + LEASE_DURATION_MS;

  const write = async (lease: Lease, spec: LeaseSpec, limits: CallOptions): Promise<void> => {
    const verb = lease.metadata?.resourceVersion === undefined ? "create" : "update";
    const whole = { ...lease, spec: { ...lease.spec, ...spec, renewTime: microTime() } };
    const writeOptions = { fieldManager: "gatewright", ...limits };
    observe((await connection[verb](LEASES, whole, writeOptions)) as Lease);
  };
  const take = async (lease: Lease, limits: CallOptions): Promise<void> => {
    const { leaseTransitions = 0 } = lease.spec ?? {};
    const isNew = lease.spec === undefined;
    const isOurs = getHolder(lease) === identity;
    // The write can succeed even if the response is lost.
    mayBeHeld = true;
    await write(
      lease,
      {
        holderIdentity: identity,
        leaseDurationSeconds: LEASE_DURATION_MS / 1_000,
        leaseTransitions: isNew || isOurs ? leaseTransitions : leaseTransitions + 1,
        ...(!isOurs && { acquireTime: microTime() }),
      },
      limits,
    );
  };
  const find = async (limits: CallOptions): Promise<Lease> =>
    ((await connection.get(LEASES, name, { namespace, ...limits })) as Lease | undefined) ?? {
      apiVersion: "coordination.k8s.io/v1",
      kind: "Lease",
      metadata: { name, namespace },
    };
  return {
    async hold(limits) {
      if (observed !== undefined && getHolder(observed) === identity) {
        try {
          // The Lease is probably unchanged since the last write, so no read is needed.
          await take(observed, limits);
          return true;
        } catch (error) {
          const { status } = error as Partial<ClusterError>;
          if (status !== 409 && status !== 404) throw error;
        }
      }
      const lease = await find(limits);
      observe(lease);
      const holder = getHolder(lease);
      mayBeHeld = holder === identity;
      if (holder !== undefined && holder !== identity && !hasExpired()) return false;
      await take(lease, limits);
      return true;
    },
    async release(limits) {
      if (!mayBeHeld) return;
      const lease = await find(limits);
      if (getHolder(lease) !== identity) return;
      // Removes the field `holderIdentity`, because newer API servers reject an empty text in it.
      await write(lease, { holderIdentity: undefined, leaseDurationSeconds: 1 }, limits);
    },
  };
}

/** Returns the current time in the format `metav1.MicroTime`, which has six decimal places. */
function microTime(): string {
  return new Date().toISOString().replace("Z", "000Z");
}
