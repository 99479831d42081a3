import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { hostname } from "node:os";
import { type Clock, systemClock } from "../cluster/clock.ts";
import type { ClusterConnection } from "../cluster/connection.ts";
import type { ClusterError } from "../errors.ts";
import type { Logger } from "../logger.ts";
import { createLeaseLock, type LeaseLock } from "./lease-lock.ts";

// The same durations as in client-go (tools/leaderelection), controller-runtime and kube-controller-manager.
/** Milliseconds after which a leader stops its task if it cannot renew the Lease. */
const RENEW_DEADLINE_MS = 10_000;
/** Milliseconds between two attempts to renew a Lease. */
const RETRY_PERIOD_MS = 2_000;

export interface ElectionOptions extends Pick<HoldLeaseOptions, "log" | "task" | "lead"> {
  readonly lock: LeaseLock;
  readonly clock: Clock;
}

const CALL_MS = 5_000;
const RELEASE_MS = 2_000;
/** Maximum time that `HeldLease.close` waits for the end of the leader's task, in milliseconds. */
const STOP_TIMEOUT_MS = 5_000;

/** Starts a leader election with a Kubernetes Lease, as in client-go. */
export function startLeaderElection(options: ElectionOptions): HeldLease {
  const { lock, clock, log, lead, task } = options;
  const closing = new AbortController();
  const { signal } = closing;
  let heldUntil = Number.NEGATIVE_INFINITY;
  let failures = 0;
  const isHeld = () => clock.now() < heldUntil;

  /** Gets or renews the Lease. Returns whether this server holds the Lease now, or undefined if the call failed. */
  const hold = async (timeoutMs: number): Promise<boolean | undefined> => {
    const attemptedAt = clock.now();
    try {
      const held = await lock.hold({ timeoutMs, signal });
      if (held) heldUntil = attemptedAt + RENEW_DEADLINE_MS;
      failures = 0;
      return held;
    } catch (err) {
      if (signal.aborted) return undefined;
      // 409 means that another server was faster.
      const { status } = err as Partial<ClusterError>;
      const first = status === 403 ? "error" : "warn";
      const level = status === 409 || failures++ > 0 ? "debug" : first;
      log[level]({ err }, "cannot acquire or renew the Lease; retrying");
      return undefined;
    }
  };
  const acquire = async (): Promise<void> => {
    while (!signal.aborted) {
      await hold(CALL_MS);
      if (isHeld()) return;
      await clock.delay(RETRY_PERIOD_MS * (1 + 1.2 * clock.random()), signal);
    }
  };
  /** Renews the Lease at regular intervals. Resolves when the Lease is lost or the election is closed. */
  const renew = async (): Promise<void> => {
    for (;;) {
      const wait = Math.min(RETRY_PERIOD_MS, heldUntil - clock.now());
      await clock.delay(Math.max(0, wait), signal);
      const remainingMs = heldUntil - clock.now();
      if (signal.aborted || remainingMs <= 0) return;
      if ((await hold(Math.min(remainingMs, CALL_MS))) === false) return;
    }
  };
  const release = async (): Promise<void> => {
    try {
      await lock.release({ timeoutMs: RELEASE_MS });
    } catch (err) {
      log.warn({ err }, "cannot release the Lease; another server becomes the leader when the Lease expires");
    }
  };
  const run = async (): Promise<void> => {
    for (;;) {
      await acquire();
      if (signal.aborted) return release();
      log.info(`this server is now the leader for ${task}`);
      const leadership = lead(isHeld);
      await renew();
      heldUntil = Number.NEGATIVE_INFINITY;
      const ended = leadership.end();
      if (!signal.aborted) {
        log.warn(`this server lost the Lease, so it is no longer the leader for ${task}`);
        // If this server got the Lease again now, it could reconcile one object twice at the same time.
        await Promise.race([ended, once(signal, "abort")]);
      }
      if (!signal.aborted) continue;
      const timeout = new AbortController();
      const late = clock.delay(STOP_TIMEOUT_MS, timeout.signal).then(() => "late");
      const result = await Promise.race([ended, late]);
      timeout.abort();
      if (result === "late")
        log.warn(
          "this server is no longer the leader, but its in-flight work did not finish in time; another server takes over when the Lease expires",
        );
      else await release();
      return;
    }
  };
  const running = run();
  return {
    isHeld,
    close() {
      closing.abort(new Error("the server is closed"));
      return running;
    },
  };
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

/**
 * Runs a task while this server holds a Lease, so that only one of several servers runs the task. After a loss of the
 * Lease, the server tries to get it again.
 *
 * The times are the same as in client-go: 15 s of validity, a renewal deadline of 10 s, and an attempt every 2 s.
 * @internal
 */
export function runWithLease({ lead, log, task, ...options }: HoldLeaseOptions): HeldLease {
  const { identity = `${hostname()}_${randomUUID()}` } = options;
  const clock = systemClock;
  const lock = createLeaseLock({ ...options, identity, clock });
  return startLeaderElection({ lock, clock, log, task, lead });
}

/**
 * Leader election options for plugins that reconcile objects. Each plugin has its own leader: the server that holds the
 * Lease `gatewright-<plugin>`.
 */
export interface LeaderElectionOptions {
  /**
   * The namespace for the Leases. All servers that take part in the same election must use the same namespace.
   * @default the pod's namespace; outside of a cluster, the namespace of the kubeconfig's context
   */
  namespace?: string;
  /**
   * This server's unique identity in the Leases.
   * @default the hostname plus a random UUID
   */
  identity?: string;
}
