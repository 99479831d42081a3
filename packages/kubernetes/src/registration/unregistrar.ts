import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { type Cache, startCache } from "@gatewright/core/cluster";
import type { RegistrationContext } from "@gatewright/core/config";
import { CONVERSIONS_REMAIN_WARNING } from "./conversion-webhooks.ts";
import { createRolloutCheck, getDeployment } from "./deployment.ts";
import type { RegistrationSettings } from "./registration-settings.ts";
import { SERVICES } from "./service.ts";
import { removeConfigurations } from "./write-configurations.ts";

interface UnregistrarOptions extends Pick<RegistrationContext, "log" | "conversions"> {
  readonly connection: ClusterConnection;
  readonly settings: RegistrationSettings;
}

/** Deletes the webhook configurations when the server is uninstalled. Every replica does this, not only the leader. */
export class Unregistrar {
  readonly #task: UnregistrarOptions;
  /** The Service and the ServiceAccount, whose deletion unregisters the webhooks. */
  readonly #caches: Cache[] = [];
  /** The objects that the webhooks need, and whose deletion this server has seen. */
  readonly #deletedDependencies = new Set<string>();
  readonly #listeners: (() => void)[] = [];

  constructor(task: UnregistrarOptions) {
    this.#task = task;
  }

  /** Starts to watch the objects that the webhooks need, and calls `onChange` after each change to one of them. */
  start(onChange: () => void): void {
    const { settings } = this.#task;
    const { service } = settings.clientConfig;
    if (service !== undefined) this.#watchDependency("Service", SERVICES, service, onChange);
    if (!settings.isDeploymentOptional) {
      const account = { name: settings.deployment, namespace: settings.namespace };
      this.#watchDependency("ServiceAccount", "v1/serviceaccounts", account, onChange);
    }
  }

  /** Stops the watches. */
  async close(): Promise<void> {
    await Promise.all(this.#caches.map((cache) => cache.close()));
  }

  /** Returns which deletion has unregistered the webhooks, for as long as they must not be registered again. */
  getDeletion(): string | undefined {
    const [deleted] = this.#deletedDependencies;
    return deleted && `${deleted} was deleted`;
  }

  /** Calls `listener` before each attempt to delete the configurations. */
  onUnregister(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** Deletes the webhook configurations. */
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
   * Unregisters the webhooks if they must not outlive this server, for example on uninstall.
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
    const rollout = createRolloutCheck(settings)(deployment);
    if (rollout.state === "leaving") return this.unregister(rollout.reason);
    const { namespace } = settings;
    const ownNamespace = await connection.get("v1/namespaces", namespace).catch(ignoreMissingRole);
    if (ownNamespace === undefined || ownNamespace.metadata?.deletionTimestamp !== undefined) {
      await this.unregister(`namespace ${namespace} is being deleted`);
    }
  }

  #watchDependency(
    kind: string,
    resource: string,
    { name, namespace }: { name: string; namespace: string },
    onChange: () => void,
  ): void {
    const { connection, log } = this.#task;
    const label = `${kind} ${namespace}/${name}`;
    const cache = startCache({ connection, resource, selection: { name, namespace }, log });
    this.#caches.push(cache);
    cache.subscribe((_, after) => {
      this.#onDependencyChanged(label, after).catch((err: unknown) => {
        const message =
          "cannot unregister the webhooks after an object was deleted. If requests fail, run gatewright unregister";
        log.warn({ err, object: label }, message);
      });
      onChange();
    });
  }

  /**
   * Unregisters the webhooks when an object that they need is deleted. Each replica does this at once, because an
   * uninstall can take away the Lease and the server's permissions at any moment.
   *
   * @param label - kind and name of the object
   */
  async #onDependencyChanged(label: string, object: KubernetesObject | undefined): Promise<void> {
    if (object !== undefined && object.metadata?.deletionTimestamp === undefined) {
      this.#deletedDependencies.delete(label);
      return;
    }
    this.#deletedDependencies.add(label);
    await this.unregister(`${label} was deleted`);
  }
}
