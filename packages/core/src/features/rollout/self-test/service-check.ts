import type { ServiceError } from "../../../diagnostics/errors.ts";
import type { PluginError } from "../../../review/handler/plugin-error.ts";
import type { RunningPlugin, RunningWebhook } from "../../../webhook/running-plugin.ts";
import { listEnforced } from "../record.ts";

/** Returns whether the registered version enforces a plugin with the same settings of a service. */
export type IsRegistered = (plugin: RunningPlugin, service: string) => boolean;

/**
 * The part of the self-test for the services of enforced plugins. A wrong address looks like an outage, so an outage is
 * only excused if the old replicas depend on the same address, and are no better off.
 */
export class ServiceCheck {
  readonly #plugins: readonly RunningPlugin[];
  readonly #isRegistered: IsRegistered;

  constructor(webhooks: readonly RunningWebhook[], isRegistered: IsRegistered) {
    this.#plugins = listEnforced(webhooks).filter(({ services }) => services !== undefined);
    this.#isRegistered = isRegistered;
  }

  /**
   * Calls each service, and returns the reasons why the self-test fails. The samples aren't enough, because a plugin may
   * not call its service for them, or may catch the error.
   */
  async probe(): Promise<string[]> {
    const reasons = this.#plugins.map(async (plugin) => {
      const failures = (await plugin.services?.probe()) ?? [];
      return failures
        .filter((failure) => !this.#isExcused(plugin, failure))
        .map(({ message }) => `plugin ${plugin.name} failed the self-test: ${message}`);
    });
    return [...new Set((await Promise.all(reasons)).flat())];
  }

  /** Returns whether the error of a sample is an outage that affects the old replicas too. */
  excuses({ plugin: name, service: failure }: PluginError): boolean {
    if (failure === undefined) return false;
    return this.#plugins.every((plugin) => plugin.name !== name || this.#isExcused(plugin, failure));
  }

  #isExcused(plugin: RunningPlugin, { service, isOutage }: Pick<ServiceError, "service" | "isOutage">): boolean {
    return isOutage && this.#isRegistered(plugin, service);
  }
}
