import type { ClusterError } from "../../diagnostics/errors.ts";
import type { KubernetesObject } from "../../k8s/object.ts";
import type { CallOptions, ClusterConnection } from "../../plugin/connection.ts";
import type { Clock } from "../cluster/clock.ts";

export interface LeaseLockOptions {
  readonly connection: Pick<ClusterConnection, "get" | "create" | "update">;
  readonly name: string;
  readonly namespace: string;
  readonly identity: string;
  readonly clock: Clock;
}

/** Acquires, renews and releases a Kubernetes Lease, which only one of several servers can hold. */
export interface LeaseLock {
  /**
   * Takes a free or expired Lease, or renews the one that this server holds.
   *
   * @returns whether this server holds the Lease now
   * @throws ClusterError if the API server rejects the call or does not respond
   */
  hold(callOptions: CallOptions): Promise<boolean>;
  /** Releases the Lease if this server possibly holds it, so that other servers need not wait. */
  release(callOptions: CallOptions): Promise<void>;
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
  return new ClusterLeaseLock(options);
}

class ClusterLeaseLock implements LeaseLock {
  readonly #options: LeaseLockOptions;
  /** The Lease as this server last read or wrote it. */
  #observed: Lease | undefined;
  /** When this server last saw the Lease's spec change. */
  #observedAt = Number.NEGATIVE_INFINITY;
  /** Whether the stored Lease may name this server as its holder, so that `release` has to check it. */
  #mayBeHeld = false;

  constructor(options: LeaseLockOptions) {
    this.#options = options;
  }

  async hold(callOptions: CallOptions): Promise<boolean> {
    const { identity } = this.#options;
    if (this.#observed !== undefined && getHolder(this.#observed) === identity) {
      try {
        // Renew optimistically, and read the Lease only if it was changed or deleted since the last write.
        await this.#claim(this.#observed, callOptions);
        return true;
      } catch (error) {
        const { status } = error as Partial<ClusterError>;
        if (status !== 409 && status !== 404) throw error;
      }
    }
    const lease = await this.#read(callOptions);
    this.#observe(lease);
    const holder = getHolder(lease);
    this.#mayBeHeld = holder === identity;
    if (holder !== undefined && holder !== identity && !this.#hasExpired()) return false;
    await this.#claim(lease, callOptions);
    return true;
  }

  async release(callOptions: CallOptions): Promise<void> {
    if (!this.#mayBeHeld) return;
    const lease = await this.#read(callOptions);
    if (getHolder(lease) !== this.#options.identity) return;
    // Remove `holderIdentity`, because newer API servers reject an empty string.
    await this.#write(lease, { holderIdentity: undefined, leaseDurationSeconds: 1 }, callOptions);
  }

  async #claim(lease: Lease, callOptions: CallOptions): Promise<void> {
    const { identity } = this.#options;
    const { leaseTransitions = 0 } = lease.spec ?? {};
    const isNew = lease.spec === undefined;
    const isOurs = getHolder(lease) === identity;
    const spec: LeaseSpec = {
      holderIdentity: identity,
      leaseDurationSeconds: LEASE_DURATION_MS / 1_000,
      leaseTransitions: isNew || isOurs ? leaseTransitions : leaseTransitions + 1,
    };
    if (!isOurs) spec.acquireTime = getMicroTime();
    // Set this first, because the write can succeed even if its response is lost.
    this.#mayBeHeld = true;
    await this.#write(lease, spec, callOptions);
  }

  /** Returns the stored Lease, or a blank one if it doesn't exist yet. */
  async #read(callOptions: CallOptions): Promise<Lease> {
    const { connection, name, namespace } = this.#options;
    const lease = (await connection.get(LEASES, name, { namespace, ...callOptions })) as Lease | undefined;
    return lease ?? { apiVersion: "coordination.k8s.io/v1", kind: "Lease", metadata: { name, namespace } };
  }

  async #write(lease: Lease, spec: LeaseSpec, callOptions: CallOptions): Promise<void> {
    const verb = lease.metadata?.resourceVersion === undefined ? "create" : "update";
    const updated = { ...lease, spec: { ...lease.spec, ...spec, renewTime: getMicroTime() } };
    const stored = await this.#options.connection[verb](LEASES, updated, {
      fieldManager: "gatewright",
      ...callOptions,
    });
    this.#observe(stored as Lease);
  }

  #observe(lease: Lease): void {
    const hasChanged = JSON.stringify(lease.spec) !== JSON.stringify(this.#observed?.spec);
    if (hasChanged) this.#observedAt = this.#options.clock.now();
    this.#observed = lease;
  }

  /** Uses this server's clock instead of the Lease's timestamps, to tolerate clock skew between servers. */
  #hasExpired(): boolean {
    return this.#options.clock.now() >= this.#observedAt + LEASE_DURATION_MS;
  }
}

function getHolder(lease: Lease): string | undefined {
  return lease.spec?.holderIdentity || undefined;
}

/** Returns the current time in the format `metav1.MicroTime`, which has six decimal places. */
function getMicroTime(): string {
  return new Date().toISOString().replace("Z", "000Z");
}
