import { setTimeout as delay } from "node:timers/promises";
import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { type Cache, startCache } from "@gatewright/core/cluster";
import type { RegistrationContext } from "@gatewright/core/config";
import { blocksInOwnNamespace } from "../configurations/exclusions.ts";
import { CONVERSIONS_REMAIN_WARNING } from "../registration/conversion-webhooks.ts";
import { DEPLOYMENTS, getDeployment, getRolloutStatus } from "../registration/deployment.ts";
import type { Unregistration } from "../registration/registrar.ts";
import type { RegistrationSettings } from "../registration/registration-settings.ts";
import { SERVICES } from "../registration/service.ts";
import { removeConfigurations } from "../registration/write-configurations.ts";

/** Time between two reads of a Deployment that may be about to be replaced. */
const REPLACEMENT_POLL_MS = 250;

interface UnregistrarOptions extends Pick<RegistrationContext, "log" | "endpoints" | "conversions"> {
  readonly connection: ClusterConnection;
  readonly settings: RegistrationSettings;
}

/**
 * Deletes the webhook configurations when the server is uninstalled, but not when its Service or Deployment is only
 * replaced. Every replica does this, because an uninstall can take away the Lease and its permissions at any moment.
 */
export class Unregistrar implements Unregistration {
  readonly #task: UnregistrarOptions;
  readonly #caches: Cache[] = [];
  readonly #listeners: (() => void)[] = [];
  /** The Service's name, once it's known to be gone. */
  #missingService: string | undefined;
  #isAccountDeleted = false;
  /** Whether the Deployment is known to be missing, being deleted or scaled to 0. */
  #isDeploymentLeaving = false;
  /** Resolves when all deletions of the configurations that watch events have started are over. */
  #unregistering: Promise<unknown> = Promise.resolve();

  constructor(task: UnregistrarOptions) {
    this.#task = task;
  }

  /** Starts the watches, and calls `onChange` after each change to the Service or the ServiceAccount. */
  start(onChange: () => void): void {
    const { clientConfig, deployment, namespace, isDeploymentOptional } = this.#task.settings;
    const ownName = { name: deployment, namespace };
    if (!isDeploymentOptional) {
      this.#watch("v1/serviceaccounts", ownName, (account) => {
        this.#isAccountDeleted = isGone(account);
        if (this.#isAccountDeleted) this.#unregisterIfUninstalled();
        onChange();
      });
    }
    if (clientConfig.service === undefined) return;
    this.#watchService(clientConfig.service, onChange);
    this.#watchDeployment(ownName);
  }

  /** Stops the watches. */
  async close(): Promise<void> {
    await Promise.all(this.#caches.map((cache) => cache.close()));
    await this.#unregistering;
  }

  getDeletion(): string | undefined {
    const { endpoints, settings } = this.#task;
    // Don't wait for the Deployment: this server's token is about to stop working, even if the account is recreated.
    if (this.#isAccountDeleted) return `ServiceAccount ${settings.installation} was deleted`;
    if (this.#missingService === undefined) return undefined;
    // Without the Service, every call fails. That must leave a way to restore the Service, and one to uninstall.
    const isDeadlock =
      blocksInOwnNamespace(endpoints, "CREATE", ["services", "endpointslices"]) ||
      blocksInOwnNamespace(endpoints, "DELETE", ["deployments"]);
    return isDeadlock || this.#isDeploymentLeaving ? `Service ${this.#missingService} was deleted` : undefined;
  }

  onUnregister(listener: () => void): void {
    this.#listeners.push(listener);
  }

  async unregister(reason: string): Promise<void> {
    const { connection, settings, log } = this.#task;
    for (const listener of this.#listeners) listener();
    const removed = await removeConfigurations(connection, settings.name, settings.installation);
    if (removed.length === 0) return;
    log.warn({ removed, reason }, "unregistered the webhooks");
    const crds = this.#task.conversions.map(({ crd }) => crd);
    if (crds.length > 0) log.warn({ crds }, CONVERSIONS_REMAIN_WARNING);
  }

  /**
   * Unregisters the webhooks at shutdown if they must not outlive this server, for example on uninstall.
   *
   * @param isStillWatching - returns whether the configurations' caches were current at shutdown, and still are
   */
  async unregisterIfLeaving({
    wasLeader,
    isStillWatching,
  }: {
    wasLeader: boolean;
    isStillWatching(): boolean;
  }): Promise<void> {
    const { connection, settings } = this.#task;
    // Treat a 403 like a deleted object, because an uninstall can delete the server's Role first. A starting API server
    // also returns 403 until it has loaded the Roles, but unlike an uninstall, a restart ends the watches.
    const ignoreMissingRole = (error: { status?: number }): undefined => {
      if (error.status !== 403 || !isStillWatching()) throw error;
    };
    const deployment = await getDeployment(connection, settings).catch(ignoreMissingRole);
    if (deployment === undefined && settings.isDeploymentOptional) {
      // Without a Deployment, nothing will replace this server, so its webhooks would block requests.
      if (wasLeader) {
        await this.unregister("the server that registered the webhooks is shutting down");
      }
      return;
    }
    // After a foreground deletion, the Deployment still exists, and can't be replaced until this replica has exited.
    const rollout = getRolloutStatus(deployment ?? (await this.#waitForNewDeployment()), settings.installation);
    if (rollout.state === "leaving") return this.unregister(rollout.reason);
    const { namespace } = settings;
    const ownNamespace = await connection.get("v1/namespaces", namespace).catch(ignoreMissingRole);
    if (ownNamespace === undefined || ownNamespace.metadata?.deletionTimestamp !== undefined) {
      await this.unregister(`namespace ${namespace} is being deleted`);
    }
  }

  /**
   * Returns the Deployment that replaces a deleted one, as after `kubectl replace --force`. Waits for `settleSeconds`,
   * during which a terminating replica keeps serving anyway, and stops at any other sign of an uninstall.
   */
  async #waitForNewDeployment(): Promise<KubernetesObject | undefined> {
    const { connection, settings, endpoints } = this.#task;
    // The new replicas must be able to start after this one has exited.
    if (blocksInOwnNamespace(endpoints, "CREATE", ["deployments", "replicasets", "pods"])) return undefined;
    const deadline = performance.now() + settings.settleMs;
    try {
      while (performance.now() < deadline && this.getDeletion() === undefined) {
        await delay(REPLACEMENT_POLL_MS);
        const deployment = await getDeployment(connection, settings);
        if (deployment !== undefined) return deployment;
      }
    } catch {
      // The Deployment was deleted, and now the server is losing its access too.
    }
    return undefined;
  }

  #watchDeployment(selection: { name: string; namespace: string }): void {
    const onChange = (deployment: KubernetesObject | undefined): void => {
      this.#isDeploymentLeaving = getRolloutStatus(deployment, this.#task.settings.installation).state === "leaving";
      if (this.#isDeploymentLeaving) this.#unregisterIfUninstalled();
    };
    const cache = this.#watch(DEPLOYMENTS, selection, onChange);
    void cache.synced.then(() => {
      if (cache.size() === 0) onChange(undefined);
    });
  }

  #watchService({ name, namespace }: { name: string; namespace: string }, onChange: () => void): void {
    const label = `${namespace}/${name}`;
    const cache = this.#watch(SERVICES, { name, namespace }, (service) => {
      this.#missingService = isGone(service) ? label : undefined;
      if (isGone(service)) this.#unregisterIfUninstalled();
      if (service === undefined && this.getDeletion() === undefined) {
        const message =
          "the Service was deleted, so calls to the webhooks fail: apply the manifests again, or run gatewright unregister";
        this.#task.log.warn({ service: label }, message);
      }
      onChange();
    });
    // No event reports a deletion from before this replica started.
    void cache.synced.then(() => {
      if (cache.size() === 0) this.#missingService = label;
    });
  }

  #watch(
    resource: string,
    selection: { name: string; namespace: string },
    listener: (object: KubernetesObject | undefined) => void,
  ): Cache {
    const { connection, log } = this.#task;
    const cache = startCache({ connection, resource, selection, log });
    cache.subscribe((_, after) => listener(after));
    this.#caches.push(cache);
    return cache;
  }

  /** Acts at once, because the remaining steps of an uninstall fail for as long as the webhooks are registered. */
  #unregisterIfUninstalled(): void {
    const reason = this.getDeletion();
    if (reason === undefined) return;
    const attempt = this.unregister(reason).catch((err: unknown) => {
      const message =
        "cannot unregister the webhooks after an object was deleted. If requests fail, run gatewright unregister";
      this.#task.log.warn({ err, reason }, message);
    });
    this.#unregistering = Promise.all([this.#unregistering, attempt]);
  }
}

function isGone(object: KubernetesObject | undefined): boolean {
  return object === undefined || object.metadata?.deletionTimestamp !== undefined;
}
