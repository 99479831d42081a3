import type { Registry } from "@prometheus-io/client";
import { ServiceError } from "../../diagnostics/errors.ts";
import type { PluginServices, Service } from "../../plugin/service-types.ts";
import type { GuardedPlugin } from "../../webhook/running-plugin.ts";
import { AnswerCache } from "./answer-cache.ts";
import { Backend } from "./backend.ts";
import { createClient, type OpenService } from "./client.ts";
import { createCallHistogram, createCallObserver } from "./observe-calls.ts";
import { startTimeLimit } from "./time-limit.ts";

const PROBE_TIMEOUT_MS = 5_000;

/** Returns the services of a plugin, or undefined if it declares none. Nothing connects before the first call. */
export type ServiceOpener = (plugin: GuardedPlugin) => PluginServices | undefined;

export function createServiceOpener(registry: Registry): ServiceOpener {
  const duration = createCallHistogram(registry);
  return (plugin) => {
    const services = Object.entries(plugin.serviceSettings).map(([name, settings]): OpenService => {
      const backend = new Backend(name, settings);
      return { backend, cache: new AnswerCache(backend), observe: createCallObserver(duration, plugin, backend) };
    });
    if (services.length === 0) return undefined;
    return {
      open(scope) {
        const clients: Record<string, Service> = {};
        for (const service of services) clients[service.backend.name] = createClient(service, scope);
        return clients;
      },
      probe: async () => (await Promise.all(services.map(probe))).flat(),
      close() {
        for (const { backend } of services) backend.close();
      },
    };
  };
}

/** Returns a failure unless the service itself answers at its `url`. Even a 401 or 404 shows that the address is right. */
async function probe({ backend, observe }: OpenService): Promise<ServiceError[]> {
  const call = { method: "GET", url: new URL(backend.url), headers: {}, body: undefined, readOnly: true };
  const limit = startTimeLimit(PROBE_TIMEOUT_MS);
  try {
    await backend.send(call, limit);
    return [];
  } catch (error) {
    // Only a mock throws anything else, and it needn't expect this call.
    if (!(error instanceof ServiceError) || (!error.isOutage && error.status !== 0)) return [];
    observe(error, limit.startedAt, call);
    return [error];
  }
}
