import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { hostname } from "node:os";
import type { ClusterError } from "../../diagnostics/errors.ts";
import type { Logger } from "../../diagnostics/logger.ts";
import type { ClusterConnection } from "../../plugin/connection.ts";
import { type Clock, systemClock } from "../cluster/clock.ts";
import { createLeaseLock, type LeaseLock } from "./lease-lock.ts";

// The same durations as in client-go (tools/leaderelection), controller-runtime and kube-controller-manager.
/** Milliseconds after which a leader stops its task if it cannot renew the Lease. */
const RENEW_DEADLINE_MS = 10_000;
/** Milliseconds between two attempts to acquire or renew a Lease. */
const RETRY_PERIOD_MS = 2_000;
/** A candidate randomly waits up to this many extra retry periods. */
const JITTER_FACTOR = 1.2;

const CALL_TIMEOUT_MS = 5_000;
const RELEASE_TIMEOUT_MS = 2_000;
/** Maximum time that `HeldLease.close` waits for the end of the leader's task, in milliseconds. */
const STOP_TIMEOUT_MS = 5_000;

/**
 * Leader election options for plugins that reconcile objects. Each plugin has its own leader: the server that holds the
 * Lease `gatewright-<plugin>`.
 */
export interface LeaderElectionOptions {
  /**
   * The namespace for the Leases. All servers that take part in the same election must use the same namespace.
   *
   * A server that connects with a kubeconfig reconciles only if this is set. Set it only if no other installation runs
   * the same plugins in that cluster, because the two would undo each other's work.
   * @default the Pod's namespace
   */
  namespace?: string;
  /**
   * This server's unique identity in the Leases.
   * @default the hostname plus a random UUID
   */
  identity?: string;
}

/** Options of `runWithLease`, which runs a task on only one of several servers. @internal */
export interface HoldLeaseOptions {
  connection: Pick<ClusterConnection, "get" | "create" | "update">;
  /** The name of the Lease. */
  name: string;
  namespace: string;
  /**
   * The unique name of this server in the Lease.
   * @default the host's name and a random UUID
   */
  identity?: string;
  log: Logger;
  /** The holder's task, for the log: `registering webhooks`. */
  task: string;
  /**
   * Starts the holder's task. `end` is called when the Lease is lost or released, and resolves when the task has ended.
   * `isHeld` returns false well before another server can hold the Lease.
   */
  lead(isHeld: () => boolean): { end(): Promise<void> };
}

/** A Lease that this server holds or tries to get, so that only one of several servers runs a task. @internal */
export interface HeldLease {
  isHeld(): boolean;
  /** Ends the holder's task and releases the Lease. */
  close(): Promise<void>;
}

export interface ElectorOptions extends Pick<HoldLeaseOptions, "log" | "task" | "lead"> {
  readonly lock: LeaseLock;
  readonly clock: Clock;
}

/**
 * Runs a task while this server holds a Lease, so that only one of several servers runs the task. After a loss of the
 * Lease, the server tries to get it again.
 *
 * The times are the same as in client-go: 15 s of validity, a renewal deadline of 10 s, and an attempt every 2 s.
 * @internal
 */
export function runWithLease({ lead, log, task, ...options }: HoldLeaseOptions): HeldLease {
  const { identity = createIdentity() } = options;
  const clock = systemClock;
  const lock = createLeaseLock({ ...options, identity, clock });
  return startLeaderElection({ lock, clock, log, task, lead });
}

/** Starts a leader election with a Kubernetes Lease, as in client-go. */
export function startLeaderElection(options: ElectorOptions): HeldLease {
  const closing = new AbortController();
  const elector = new LeaderElector(options, closing.signal);
  const running = elector.run();
  return {
    isHeld: () => elector.isHeld(),
    close() {
      closing.abort(new Error("the server is closed"));
      return running;
    },
  };
}

class LeaderElector {
  readonly #options: ElectorOptions;
  readonly #signal: AbortSignal;
  #heldUntil = Number.NEGATIVE_INFINITY;
  #isFailing = false;

  constructor(options: ElectorOptions, signal: AbortSignal) {
    this.#options = options;
    this.#signal = signal;
  }

  isHeld(): boolean {
    return this.#options.clock.now() < this.#heldUntil;
  }

  /** Competes for the Lease, and runs the task while holding it, until the signal aborts. */
  async run(): Promise<void> {
    const { log, lead, task } = this.#options;
    const signal = this.#signal;
    for (;;) {
      await this.#acquire();
      // Release even though no task has started, because an aborted write may have acquired the Lease.
      if (signal.aborted) return this.#release();
      log.info(`this server is now the leader for ${task}`);
      const leadership = lead(() => this.isHeld());
      await this.#keepRenewing();
      this.#heldUntil = Number.NEGATIVE_INFINITY;
      const ended = leadership.end();
      if (!signal.aborted) {
        log.warn(`this server lost the Lease, so it is no longer the leader for ${task}`);
        // Wait for the task to end before competing again, so that two terms never run concurrently.
        await Promise.race([ended, once(signal, "abort")]);
      }
      if (signal.aborted) return this.#releaseAfter(ended);
    }
  }

  async #acquire(): Promise<void> {
    const { clock } = this.#options;
    while (!this.#signal.aborted) {
      await this.#tryAcquireOrRenew(CALL_TIMEOUT_MS);
      if (this.isHeld()) return;
      await clock.delay(RETRY_PERIOD_MS * (1 + JITTER_FACTOR * clock.random()), this.#signal);
    }
  }

  /** Renews the Lease at regular intervals. Resolves when the Lease is lost or the election is closed. */
  async #keepRenewing(): Promise<void> {
    const { clock } = this.#options;
    for (;;) {
      const waitMs = Math.min(RETRY_PERIOD_MS, this.#heldUntil - clock.now());
      await clock.delay(Math.max(0, waitMs), this.#signal);
      const remainingMs = this.#heldUntil - clock.now();
      if (this.#signal.aborted || remainingMs <= 0) return;
      const result = await this.#tryAcquireOrRenew(Math.min(remainingMs, CALL_TIMEOUT_MS));
      if (result === "held-by-other") return;
    }
  }

  async #tryAcquireOrRenew(timeoutMs: number): Promise<"held" | "held-by-other" | "failed"> {
    const { lock, clock } = this.#options;
    const attemptedAt = clock.now();
    try {
      const isHeld = await lock.hold({ timeoutMs, signal: this.#signal });
      if (isHeld) this.#heldUntil = attemptedAt + RENEW_DEADLINE_MS;
      this.#isFailing = false;
      return isHeld ? "held" : "held-by-other";
    } catch (err) {
      if (!this.#signal.aborted) this.#recordFailure(err);
      return "failed";
    }
  }

  /**
   * Logs the first failure in a row as a warning, or as an error for a 403, which retries alone won't fix. Repeated
   * failures are logged at debug level, and so is a 409, which only means that another server was faster.
   */
  #recordFailure(err: unknown): void {
    const { status } = err as Partial<ClusterError>;
    const isConflict = status === 409;
    const firstLevel = status === 403 ? "error" : "warn";
    const level = isConflict || this.#isFailing ? "debug" : firstLevel;
    if (!isConflict) this.#isFailing = true;
    this.#options.log[level]({ err }, "cannot acquire or renew the Lease; retrying");
  }

  /** Releases the Lease once the task has ended. If that takes too long, the Lease is left to expire. */
  async #releaseAfter(ended: Promise<void>): Promise<void> {
    const { clock, log } = this.#options;
    const timer = new AbortController();
    const timeout = clock.delay(STOP_TIMEOUT_MS, timer.signal).then(() => "timeout");
    const result = await Promise.race([ended, timeout]);
    timer.abort();
    if (result === "timeout") {
      log.warn(
        "this server is no longer the leader, but its in-flight work did not finish in time; " +
          "another server takes over when the Lease expires",
      );
      return;
    }
    await this.#release();
  }

  async #release(): Promise<void> {
    const { lock, log } = this.#options;
    try {
      await lock.release({ timeoutMs: RELEASE_TIMEOUT_MS });
    } catch (err) {
      log.warn({ err }, "cannot release the Lease; another server becomes the leader when the Lease expires");
    }
  }
}

/** Returns a unique `holderIdentity` for this server. */
export function createIdentity(): string {
  return `${hostname()}_${randomUUID()}`;
}
