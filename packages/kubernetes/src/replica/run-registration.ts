import { setTimeout as delay } from "node:timers/promises";
import { type Cache, type HeldLease, runWithLease, startCache } from "@gatewright/core/cluster";
import type { Registration, RegistrationContext } from "@gatewright/core/config";
import { createRepeatFilter } from "@gatewright/core/diagnostics";
import { Gauge } from "@prometheus-io/client";
import { checkCustomResources } from "../configurations/check-custom-resources.ts";
import { checkExclusions } from "../configurations/check-exclusions.ts";
import { findOutageWarnings } from "../configurations/check-not-enforced.ts";
import { findUnservedVersions } from "../configurations/find-unserved-versions.ts";
import { CONFIGURATIONS, type LiveConfiguration } from "../configurations/webhook-configurations.ts";
import { getLeaseName } from "../names.ts";
import { addOwnCa, findServiceNameError, findUntrustingWebhooks } from "../registration/ca-bundle.ts";
import { createValidityCheck } from "../registration/check-validity.ts";
import { ConversionRegistrar } from "../registration/conversion-registrar.ts";
import { getDeployment, isRollingOut, waitForOtherReplica } from "../registration/deployment.ts";
import { checkWorkload, getControllerName, getPodName, getReplicaError } from "../registration/own-pod.ts";
import { createReachabilityEndpoint, watchReachability } from "../registration/reachability.ts";
import {
  DEFAULT_TIMINGS,
  Registrar,
  type RegistrationResult,
  type RegistrationTask,
} from "../registration/registrar.ts";
import { type RegisterWebhooksOptions, resolveRegistrationSettings } from "../registration/registration-settings.ts";
import { createSyncLoop, sleep } from "../wait.ts";
import { KnownRecords } from "./known-records.ts";
import { createResultLog, isFailure } from "./result-log.ts";
import { Unregistrar } from "./unregistrar.ts";

/** How long startup waits for the registered webhooks to be read. */
const SYNC_TIMEOUT_MS = 5_000;

/**
 * Registers a server's webhooks, and keeps them up to date until `close` is called on the returned `Registration`. Only
 * tests set the pod and the timings.
 */
export async function startRegistration(
  options: RegisterWebhooksOptions,
  context: RegistrationContext,
  { pod = getPodName(), ...timingOverrides }: Partial<typeof DEFAULT_TIMINGS> & { pod?: string } = {},
): Promise<Registration> {
  const connection = await context.connection();
  const settings = resolveRegistrationSettings(options, connection);
  // `gatewright status` selects log lines by their fields `part` and `state`.
  const log = context.log.child({ part: "registration" });
  const endpoints = [...context.endpoints, createReachabilityEndpoint(settings.name)];
  checkExclusions(endpoints, settings.namespace, log);
  await checkWorkload(connection, settings, pod);
  for (const { webhook, problem, fix } of findOutageWarnings(endpoints)) {
    log.warn({ webhook }, `the webhook ${problem}: ${fix}`);
  }
  void checkCustomResources(endpoints, connection, log, context.optionalResources);
  const timings = { ...DEFAULT_TIMINGS, ...timingOverrides };
  const registration = new ReplicaRegistration({ ...context, connection, settings, log, endpoints, pod, timings });
  // Read the registered webhooks first, because the API server may already be calling those of a crashed server.
  await Promise.race([registration.synced(), delay(SYNC_TIMEOUT_MS, undefined, { ref: false })]);
  return registration;
}

/**
 * Keeps the webhooks registered while this replica runs. Each replica adds its CA to the registered webhooks before it
 * becomes ready. Only the leader, which holds the Lease, changes the webhooks.
 */
class ReplicaRegistration implements Registration {
  readonly checkValidity: () => Promise<string[]>;
  readonly #task: RegistrationTask;
  readonly #closing = new AbortController();
  readonly #loop = createSyncLoop(this.#closing.signal);
  readonly #registrar: Registrar;
  readonly #unregistrar: Unregistrar;
  readonly #conversions: ConversionRegistrar;
  readonly #lease: HeldLease;
  readonly #configurationCaches: readonly Cache[];
  readonly #records: KnownRecords;
  readonly #nameErrorFilter = createRepeatFilter();
  readonly #unwatchCertificate: () => void;
  readonly #logResult: (result: RegistrationResult) => void;
  /** Resolves when the current attempt has ended. */
  #updating = Promise.resolve();
  #lastResult: RegistrationResult = { state: "standby" };
  /** Whether API servers have trusted this replica. It stays set, so a later change of CAs can't make it unready. */
  #wasTrusted = false;
  /** The result of the first call to `close`, which later calls share. */
  #closeResult: Promise<void> | undefined;

  constructor(task: Omit<RegistrationTask, "signal">) {
    const { connection, settings, certificate, log } = task;
    const { name, namespace } = settings;
    const wake = (): void => this.#loop.wake();
    this.#task = { ...task, signal: this.#closing.signal };
    this.checkValidity = createValidityCheck(this.#task);
    this.#records = new KnownRecords(this.#task);
    this.#logResult = createResultLog(this.#task);
    this.#unregistrar = new Unregistrar(this.#task);
    this.#registrar = new Registrar(this.#task, this.#unregistrar);
    this.#conversions = new ConversionRegistrar(this.#task, this.#registrar);
    this.#configurationCaches = Object.values(CONFIGURATIONS).map((resource) =>
      startCache({ connection, resource, selection: { name }, log }),
    );
    for (const cache of this.#configurationCaches) {
      cache.subscribe((_, after) => {
        if (after !== undefined) {
          this.#records.add(after);
          this.#registrar.onConfigurationChanged(after);
        }
        wake();
      });
    }
    this.#unregistrar.start(wake);
    this.#unwatchCertificate = certificate.onChange(wake);
    this.#lease = runWithLease({
      connection,
      name: getLeaseName(name),
      namespace,
      log,
      task: "registering webhooks",
      lead: () => {
        wake();
        this.#conversions.wake();
        return {
          end: async () => {
            await Promise.all([this.#updating, this.#conversions.updating]);
            if (this.#lastResult.state === "registered") this.#lastResult = { state: "standby" };
          },
        };
      },
    });
    this.#addMetrics();
    void this.#run();
    void watchVersions(this.#task);
    void this.#conversions.run(() => this.#lease.isHeld());
    void watchReachability(this.#task, {
      isCurrent: () => this.#isCurrent(),
      isPending: () => this.#lastResult.state === "unreachable" && this.#lease.isHeld(),
    });
  }

  #run(): Promise<void> {
    return this.#loop.run(async () => {
      await (this.#updating = this.#update());
      return getDelayMs(this.#lastResult, this.#task.timings);
    });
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
    const isLeader = (): boolean => this.#lease.isHeld();
    const isIdle = this.#isTrustedByWebhooks() && !isLeader();
    // Keep trying after a failure, so that a server that has released the Lease continues to report it.
    if (isIdle && !isFailure(this.#lastResult)) return { state: "standby" };
    const replicaError = await getReplicaError(connection, settings, pod);
    if (replicaError !== undefined) {
      // Not awaited, because closing the Lease waits for the end of this function.
      void this.#lease.close();
      const reason = `${replicaError.message}, so the API server cannot call it`;
      if (replicaError.code === "terminating") return { state: "waiting", reason };
      return { state: "failed", reason: `${reason}: check deployment.name, or set registration.url` };
    }
    // Add this replica's CA without waiting for the leader, whose CA may differ.
    if (!this.#isTrustedByWebhooks()) await addOwnCa(connection, settings, certificate);
    return isLeader() ? this.#registrar.register(isLeader) : { state: "standby" };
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
    add("leader", "1 if this server holds the registration Lease", () => this.#lease.isHeld());
    add("current", "1 if the webhook configurations are up to date; only the leader sets it", () => this.#isCurrent());
  }

  #getRegistered(): LiveConfiguration[] {
    return this.#configurationCaches.flatMap((cache) => cache.get(this.#task.settings.name) ?? []);
  }

  #isTrustedByWebhooks(): boolean {
    const { settings, certificate } = this.#task;
    return this.#getRegistered().every((live) => findUntrustingWebhooks(live, settings, certificate).length === 0);
  }

  #isTrustedEverywhere(): boolean {
    return this.#isTrustedByWebhooks() && this.#conversions.isTrusted();
  }

  /** Resolves when the webhook configurations and the CustomResourceDefinitions of the conversions have been read. */
  async synced(): Promise<void> {
    await Promise.all([...this.#configurationCaches, ...this.#conversions.caches].map((cache) => cache.synced));
  }

  findRecord(id: string): ReturnType<KnownRecords["find"]> {
    return this.#records.find(id);
  }

  unready(): string[] {
    if (!this.#configurationCaches.every((cache) => cache.isSynced())) {
      return ["the webhook configurations have not been read yet"];
    }
    if (!this.#conversions.caches.every((cache) => cache.isSynced())) {
      return ["the CustomResourceDefinitions of the conversions have not been read yet"];
    }
    if (this.#wasTrusted) return [];
    const registered = [...this.#getRegistered(), ...this.#conversions.getRegistered()];
    const nameError = findServiceNameError(registered, this.#task.settings, this.#task.certificate);
    if (nameError !== undefined) {
      // Log it too, because the kubelet's event for a failed probe doesn't include the response.
      if (this.#nameErrorFilter.shouldLog(nameError)) {
        this.#task.log.error({ reason: nameError }, "not ready, because API servers would reject the certificate");
      }
      return [nameError];
    }
    this.#wasTrusted = this.#isTrustedEverywhere();
    return this.#wasTrusted ? [] : ["the registered webhooks do not trust this server's CA yet"];
  }

  async isRollingOut(): Promise<boolean> {
    const { connection, settings, pod } = this.#task;
    try {
      const [deployment, ownPod] = await Promise.all([
        getDeployment(connection, settings),
        connection.get("v1/pods", pod, { namespace: settings.namespace }).catch(() => undefined),
      ]);
      return deployment !== undefined && isRollingOut(deployment, pod, getControllerName(ownPod));
    } catch {
      // If in doubt, assume a rollout, so that the server doesn't skip its self-test.
      return true;
    }
  }

  async trusted(): Promise<boolean> {
    const { timings, signal } = this.#task;
    while (!signal.aborted && !this.#isTrustedEverywhere()) await sleep(timings.retryMs, signal);
    // Give the other API servers time to receive the new caBundle.
    await sleep(timings.trustMs, signal);
    return !signal.aborted;
  }

  close(): Promise<void> {
    return (this.#closeResult ??= this.#close());
  }

  async #close(): Promise<void> {
    const { connection, settings, pod, log } = this.#task;
    const wasLeader = this.#lease.isHeld();
    const isWatching = (): boolean => this.#configurationCaches.every((cache) => cache.isCurrent());
    const wasWatching = isWatching();
    this.#closing.abort();
    this.#unwatchCertificate();
    await Promise.all([this.#lease, ...this.#conversions.caches].map((part) => part.close()));
    // Keep the configurations' caches open until the decision, because the API server can restart in the meantime.
    const isStillWatching = (): boolean => wasWatching && isWatching();
    await this.#unregistrar.unregisterIfLeaving({ wasLeader, isStillWatching }).catch((err: unknown) => {
      const message = "cannot tell whether the server is being uninstalled; keeping the webhook configurations";
      log.warn({ err }, message);
    });
    await Promise.all(this.#configurationCaches.map((cache) => cache.close()));
    await waitForOtherReplica(connection, settings, pod).catch((err: unknown) => {
      log.debug({ err }, "cannot wait for another replica");
    });
    // Close it last, because an uninstall can begin while this is the only replica.
    await this.#unregistrar.close();
  }
}

/** Warns when the cluster stops serving the API versions that a webhook selects, once per change. */
async function watchVersions({ connection, endpoints, log, signal, timings }: RegistrationTask): Promise<void> {
  let logged = new Set<string>();
  await createSyncLoop(signal).run(async () => {
    const { warnings, failures } = await findUnservedVersions(endpoints, connection);
    for (const warning of warnings) if (!logged.has(warning)) log.warn(warning);
    // Failed discovery isn't a change, so don't repeat a warning after it.
    logged = new Set(failures.length === 0 ? warnings : [...logged, ...warnings]);
    return timings.checkMs;
  });
}

/** Returns the time until the next attempt. */
function getDelayMs(result: RegistrationResult, { checkMs, retryMs }: RegistrationTask["timings"]): number {
  // Poll faster until the rollout completes, because the next version may need fewer permissions than this one.
  const isSettled = result.state === "standby" || (result.state === "registered" && result.isRolledOut);
  return isSettled ? checkMs : retryMs;
}
