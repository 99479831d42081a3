import type { ConversionEndpoint } from "@gatewright/core";
import { type Cache, startCache } from "@gatewright/core/cluster";
import { Gauge } from "prom-client";
import { addCas, findUntrusting, getCaBundle } from "./ca-bundle.ts";
import {
  CRDS,
  findConversionConflict,
  findMissingConversion,
  findUnknownVersions,
  hasConversion,
  type LiveCrd,
  withoutSchemas,
  writeConversion,
} from "./conversion-webhooks.ts";
import { createRolloutCheck, getDeployment, getReplicaError } from "./deployment.ts";
import type { Registrar, RegistrationTask } from "./registrar.ts";
import { sleep } from "./sleep.ts";
import type { LiveConfiguration } from "../configurations/webhook-configurations.ts";

/** Why the conversion of a CustomResourceDefinition is not in order. */
interface Problem {
  readonly level: "info" | "warn" | "error";
  readonly message: string;
  readonly reason: string;
  /** Whether only a change of the CustomResourceDefinition ends the problem. */
  readonly isLasting?: boolean;
}

const FAILED = "cannot register the conversion webhook; retrying";

/**
 * Keeps `spec.conversion` of CustomResourceDefinitions up to date. It runs apart from the admission webhooks: their
 * errors must not affect it, and it continues after `gatewright unregister`. It never removes a conversion.
 */
export class ConversionRegistrar {
  /** One cache for each CustomResourceDefinition. */
  readonly caches: readonly Cache[];
  /** Resolves when the current update has ended. */
  updating: Promise<unknown> = Promise.resolve();
  readonly #task: RegistrationTask;
  readonly #registrar: Pick<Registrar, "getCallError">;
  readonly #checkRollout: ReturnType<typeof createRolloutCheck>;
  /** The last problem of each CustomResourceDefinition, and when it was logged. */
  readonly #logged = new Map<string, { readonly reason: string; readonly at: number }>();
  /** The last write to each CustomResourceDefinition: its uid and the CAs, and the time if it reverted drift. */
  readonly #written = new Map<string, { readonly content: string; readonly revertedAt: number }>();
  #changed = new AbortController();

  constructor(task: RegistrationTask, registrar: Pick<Registrar, "getCallError">) {
    const { connection, conversions, settings, log } = task;
    this.#task = task;
    this.#registrar = registrar;
    this.#checkRollout = createRolloutCheck(settings);
    this.caches = conversions.map(({ crd: name }) =>
      startCache({ connection, resource: CRDS, selection: { name }, transform: withoutSchemas, log }),
    );
    for (const cache of this.caches) cache.subscribe(() => this.wake());
  }

  wake(): void {
    this.#changed.abort();
  }

  /** Returns whether API servers trust this replica's certificate for all conversions that call it. */
  isTrusted(): boolean {
    return this.caches.flatMap((cache) => cache.list()).every((crd) => this.#trusts(crd as LiveCrd));
  }

  /** Updates the CustomResourceDefinitions until the server ends. */
  async run(isLeader: () => boolean): Promise<void> {
    const { conversions, certificate, registry, times, signal } = this.#task;
    if (conversions.length === 0) return;
    const current = new Gauge({
      name: "gatewright_registration_conversion_current",
      help: "1 if a CustomResourceDefinition calls this server, which knows all its versions; only the leader has this metric",
      labelNames: ["crd"],
      registers: [registry],
    });
    const forgetCertificate = certificate.onChange(() => this.wake());
    const update = async (endpoint: ConversionEndpoint): Promise<boolean> => {
      const { crd } = endpoint;
      const problem = await this.#update(endpoint, isLeader).catch(toProblem);
      this.#report(crd, problem);
      if (isLeader()) current.set({ crd }, Number(problem === undefined));
      else current.remove({ crd });
      return problem !== undefined && problem.isLasting !== true;
    };
    while (!signal.aborted) {
      this.#changed = new AbortController();
      const updating = Promise.all(conversions.map(update));
      this.updating = updating;
      const mustRetry = (await updating).includes(true);
      await sleep(mustRetry ? times.retryMs : times.checkMs, AbortSignal.any([signal, this.#changed.signal]));
    }
    forgetCertificate();
  }

  async #update(endpoint: ConversionEndpoint, isLeader: () => boolean): Promise<Problem | undefined> {
    const { connection } = this.#task;
    if (!isLeader() && this.isTrusted()) return undefined;
    const live = (await connection.get(CRDS, endpoint.crd)) as LiveCrd | undefined;
    if (live === undefined) {
      const message = "the conversion webhook will be registered once its CustomResourceDefinition is installed";
      return { level: "warn", message, reason: "the CustomResourceDefinition does not exist", isLasting: true };
    }
    // A new replica does not wait for the leader, which can have another CA. The write starts the next update.
    if (!this.#trusts(live)) return this.#addOwnCa(live, endpoint);
    if (!isLeader()) return undefined;
    const problem = await this.#register(live, endpoint, isLeader);
    // The webhook is registered anyway. Without it, API servers would silently drop fields in all versions.
    const unknown = findUnknownVersions(live, endpoint);
    if (problem !== undefined || unknown === undefined) return problem;
    return { level: "error", message: "requests for a version fail", reason: unknown, isLasting: true };
  }

  async #addOwnCa(live: LiveCrd, endpoint: ConversionEndpoint): Promise<undefined> {
    const { connection, settings, certificate, pod } = this.#task;
    // The registration of the admission webhooks reports this error.
    if ((await getReplicaError(connection, settings, pod)) !== undefined) return;
    const caBundle = addCas(live.spec?.conversion?.webhook?.clientConfig?.caBundle, certificate.caBundle?.() ?? "");
    await writeConversion(connection, live, endpoint, { ...settings, caBundle, caAddedAt: new Date().toISOString() });
  }

  async #register(live: LiveCrd, endpoint: ConversionEndpoint, isLeader: () => boolean): Promise<Problem | undefined> {
    const { connection, settings, certificate, log, times } = this.#task;
    const { crd } = endpoint;
    const conflict = findConversionConflict(live, settings);
    if (conflict !== undefined) return { level: "error", message: FAILED, reason: conflict, isLasting: true };
    const deployment = await getDeployment(connection, settings);
    const rollout = this.#checkRollout(deployment);
    // A rollout is no reason to wait. Old replicas may fail a conversion, but the strategy `None` loses fields.
    if (rollout.state === "leaving") return waitFor(rollout.reason);
    const own = certificate.caBundle?.();
    const overlap = { isRolledOut: rollout.state === "complete", overlapMs: times.overlapMs };
    const registered = { mutate: undefined, validate: asConfiguration(live) };
    const options = { ...settings, caBundle: own && getCaBundle(own, registered, settings.clientConfig, overlap) };
    if (hasConversion(live, endpoint, options)) return undefined;
    const error = await this.#registrar.getCallError(deployment);
    if (error !== undefined) throw new Error(error);
    const content = `${live.metadata?.uid} ${options.caBundle}`;
    const last = this.#written.get(crd);
    const isDrift = last?.content === content;
    // Each write makes all API servers close their watches on this resource, so repeated reverts back off. The strategy
    // `None` can't wait, because it silently drops fields.
    const canWait = live.spec?.conversion?.strategy === "Webhook";
    if (isDrift && canWait && performance.now() < last.revertedAt + times.revertIntervalMs) {
      return waitFor("another client has changed the conversion again");
    }
    if (!isLeader()) return undefined;
    await writeConversion(connection, live, endpoint, options);
    this.#written.set(crd, { content, revertedAt: isDrift ? performance.now() : -Infinity });
    if (isDrift) log.warn({ crd }, "reverted another client's change to the conversion webhook");
    else log.info({ crd }, "registered the conversion webhook");
    const missing = findMissingConversion(live);
    if (missing !== undefined) log.warn({ crd }, missing);
    return undefined;
  }

  #trusts(crd: LiveCrd): boolean {
    const { settings, certificate } = this.#task;
    return findUntrusting(asConfiguration(crd), settings, certificate).length === 0;
  }

  #report(crd: string, problem: Problem | undefined): void {
    const { log, times, signal } = this.#task;
    if (problem === undefined || signal.aborted) return void this.#logged.delete(crd);
    const { level, message, reason } = problem;
    const last = this.#logged.get(crd);
    if (last?.reason === reason && performance.now() - last.at < times.repeatMs) return;
    this.#logged.set(crd, { reason, at: performance.now() });
    log[level]({ crd, reason }, message);
  }
}

function waitFor(reason: string): Problem {
  return { level: "info", message: "waiting to register the conversion webhook", reason };
}

function toProblem({ status, message }: { status?: number; message: string }): Problem {
  // 409 means that another client has written at the same time.
  return status === 409 ? waitFor(message) : { level: "error", message: FAILED, reason: message };
}

/** Returns a CustomResourceDefinition in the form of a webhook configuration, because CAs have the same rules in both. */
function asConfiguration(crd: LiveCrd): LiveConfiguration {
  const { clientConfig } = crd.spec?.conversion?.webhook ?? {};
  return { ...crd, webhooks: clientConfig === undefined ? [] : [{ clientConfig }] };
}
