import { type HeldLease, runWithLease } from "@gatewright/core/cluster";
import { Gauge } from "@prometheus-io/client";
import { getLeaseName } from "../names.ts";
import { addOwnCa } from "../registration/ca-bundle.ts";
import type { ConversionRegistrar } from "../registration/conversion-registrar.ts";
import { getReplicaError } from "../registration/own-pod.ts";
import type { Registrar, RegistrationResult, RegistrationTask } from "../registration/registrar.ts";
import { createSyncLoop, type SyncLoop } from "../wait.ts";
import { createResultLog, isFailure } from "./result-log.ts";
import type { ConfigurationWatch } from "./watch-configurations.ts";
import { watchReachability } from "./watch-reachability.ts";

interface Parts {
  readonly configurations: ConfigurationWatch;
  readonly registrar: Registrar;
  readonly conversions: ConversionRegistrar;
}

/**
 * Keeps the webhooks registered until the task's signal aborts. Each replica adds its CA to the registered webhooks.
 * Only the leader, which holds the Lease, changes the webhooks.
 */
export class RegistrationLoop {
  readonly #task: RegistrationTask;
  readonly #parts: Parts;
  readonly #loop: SyncLoop;
  readonly #logResult: (result: RegistrationResult) => void;
  #lease: HeldLease | undefined;
  /** Resolves when the current attempt has ended. */
  #updating = Promise.resolve();
  #lastResult: RegistrationResult = { state: "standby" };

  constructor(task: RegistrationTask, parts: Parts) {
    this.#task = task;
    this.#parts = parts;
    this.#loop = createSyncLoop(task.signal);
    this.#logResult = createResultLog(task);
  }

  /** Starts to compete for the Lease, and starts the loops that depend on it. */
  start(): void {
    const { connection, settings, log, timings } = this.#task;
    const { conversions } = this.#parts;
    this.#lease = runWithLease({
      connection,
      name: getLeaseName(settings.name),
      namespace: settings.namespace,
      log,
      task: "registering webhooks",
      lead: () => {
        this.wake();
        conversions.wake();
        return {
          end: async () => {
            await Promise.all([this.#updating, conversions.updating]);
            if (this.#isCurrent()) this.#lastResult = { state: "standby" };
          },
        };
      },
    });
    this.#addMetrics();
    void this.#loop.run(async () => {
      await (this.#updating = this.#update());
      return getDelayMs(this.#lastResult, timings);
    });
    void conversions.run(() => this.isLeader());
    void watchReachability(this.#task, {
      isCurrent: () => this.#isCurrent(),
      isPending: () => this.#lastResult.state === "unreachable" && this.isLeader(),
    });
  }

  /** Starts the next attempt without waiting for its interval. */
  wake(): void {
    this.#loop.wake();
  }

  isLeader(): boolean {
    return this.#lease?.isHeld() ?? false;
  }

  /** Gives up the Lease for good, once the current attempt has ended. */
  async resign(): Promise<void> {
    await this.#lease?.close();
  }

  /** Makes one attempt, and records its result. Never rejects. */
  async #update(): Promise<void> {
    try {
      this.#lastResult = await this.#attempt();
    } catch (error) {
      this.#lastResult = { state: "failed", reason: (error as Error).message, error };
    }
    this.#logResult(this.#lastResult);
  }

  async #attempt(): Promise<RegistrationResult> {
    const { connection, settings, certificate, pod } = this.#task;
    const { configurations, registrar } = this.#parts;
    const isIdle = configurations.isTrusted() && !this.isLeader();
    // Keep trying after a failure, so that a server that has released the Lease continues to report it.
    if (isIdle && !isFailure(this.#lastResult)) return { state: "standby" };
    const replicaError = await getReplicaError(connection, settings, pod);
    if (replicaError !== undefined) {
      // Not awaited, because it waits for the end of this function.
      void this.resign();
      const reason = `${replicaError.message}, so the API server cannot call it`;
      if (replicaError.code === "terminating") return { state: "waiting", reason };
      return { state: "failed", reason: `${reason}: check deployment.name, or set registration.url` };
    }
    // Add this replica's CA without waiting for the leader, whose CA may differ.
    if (!configurations.isTrusted()) await addOwnCa(connection, settings, certificate);
    return this.isLeader() ? registrar.register(() => this.isLeader()) : { state: "standby" };
  }

  /** Returns whether this replica is the leader, and the registered webhooks are up to date. */
  #isCurrent(): boolean {
    return this.#lastResult.state === "registered";
  }

  #addMetrics(): void {
    const registers = [this.#task.registry];
    const add = (name: string, help: string, isTrue: () => boolean) =>
      new Gauge({
        name: `gatewright_registration_${name}`,
        help,
        registers,
        collect() {
          this.set(Number(isTrue()));
        },
      });
    add("leader", "1 if this server holds the registration Lease", () => this.isLeader());
    add("current", "1 if the webhook configurations are up to date; only the leader sets it", () => this.#isCurrent());
  }
}

/** Returns the time until the next attempt. */
function getDelayMs(result: RegistrationResult, { checkMs, retryMs }: RegistrationTask["timings"]): number {
  // Poll faster until the rollout completes, because the next version may need fewer permissions than this one.
  const isSettled = result.state === "standby" || (result.state === "registered" && result.isRolledOut);
  return isSettled ? checkMs : retryMs;
}
