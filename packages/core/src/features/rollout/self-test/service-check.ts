import type { PluginError } from "../../../review/handler/plugin-error.ts";
import type { RunningPlugin, RunningWebhook } from "../../../webhook/running-plugin.ts";
import { hashService, listEnforced, type RegistrationRecord } from "../record.ts";

/** How a service of a plugin has failed. */
export interface ServiceFailure {
  readonly plugin: string;
  readonly service: NonNullable<PluginError["service"]>;
}

/**
 * The part of the self-test for the services of enforced plugins. A wrong address looks like an outage, so an outage is
 * only excused if the old replicas depend on the same address, and are no better off.
 */
export class ServiceCheck {
  readonly #plugins: readonly RunningPlugin[];
  readonly #getRecords: () => readonly RegistrationRecord[];

  constructor(webhooks: readonly RunningWebhook[], getRecords: () => readonly RegistrationRecord[]) {
    this.#plugins = listEnforced(webhooks);
    this.#getRecords = getRecords;
  }

  /**
   * Calls each service, and returns the failures that aren't excused. The samples aren't enough, because a plugin may
   * not call its service for them, or may catch the error.
   */
  async probe(): Promise<ServiceFailure[]> {
    const failures = this.#plugins.map(async (plugin) =>
      ((await plugin.services?.probe()) ?? [])
        .filter((service) => !this.#isExcused(plugin, service))
        .map((service) => ({ plugin: plugin.name, service })),
    );
    return (await Promise.all(failures)).flat();
  }

  /** Returns whether the failure of a sample is an outage that affects the old replicas too. */
  excuses({ plugin: name, service }: ServiceFailure): boolean {
    // A plugin can be listed with different settings, and its error doesn't say which of them have failed.
    const entries = this.#plugins.filter((plugin) => plugin.name === name);
    return entries.length > 0 && entries.every((plugin) => this.#isExcused(plugin, service));
  }

  #isExcused(plugin: RunningPlugin, { service, isOutage }: ServiceFailure["service"]): boolean {
    const own = hashService(plugin, service);
    return isOutage && this.#getRecords().some(({ services }) => services?.includes(own));
  }
}
