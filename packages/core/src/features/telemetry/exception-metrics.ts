import { Gauge, type Registry } from "@prometheus-io/client";
import type { LoadedPlugin } from "../../webhook/loaded-plugin.ts";

/** Adds a gauge with the expiry of each exception. Expired exceptions are left out. */
export function addExceptionMetrics(registry: Registry, plugins: readonly LoadedPlugin[]): void {
  new Gauge({
    name: "gatewright_exception_expiry_timestamp_seconds",
    help: "Expiry of a plugin's exception, in Unix time",
    labelNames: ["webhook", "plugin", "exception"],
    registers: [registry],
    collect() {
      this.reset();
      for (const { webhook, name: plugin, exceptions } of plugins) {
        // Go backwards, so that among exceptions with the same labels, the first one wins. It expires last.
        for (const { namespace, name, endsAt } of exceptions.toReversed()) {
          const labels = { webhook, plugin, exception: `${namespace}/${name}` };
          if (endsAt > Date.now()) this.set(labels, endsAt / 1000);
        }
      }
    },
  });
}
