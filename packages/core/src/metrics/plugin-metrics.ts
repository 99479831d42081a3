import { Counter, Gauge, Histogram, type Metric, type Registry } from "prom-client";
import { GatewrightError } from "../errors.ts";
import type { Logger } from "../logger.ts";
import type { MetricDeclaration, PluginMetrics } from "./types.ts";

/**
 * Maximum number of time series in one metric of a plugin. Without this limit, labels with user or object names would
 * fill the memory of the server and of Prometheus.
 */
const MAX_SERIES = 1_000;

/** Maximum length of the labels of one series as JSON, because their values can come from a review. */
const MAX_LABELS_LENGTH = 1_024;

interface Owner {
  readonly name: string;
  readonly webhook: string;
  readonly log: Logger;
}

interface MetricOptions {
  name: string;
  help: string;
  labelNames: string[];
  registers: Registry[];
  buckets?: number[];
}

export function createPluginMetrics(registry: Registry, owner: Owner): PluginMetrics {
  const declare = <M extends Metric>(
    Type: new (options: MetricOptions) => M,
    { name, help, labelNames = [], ...more }: MetricDeclaration<string>,
  ): M => {
    // The server's own metrics do not use this prefix.
    const fullName = `gatewright_plugin_${owner.name.replaceAll("-", "_")}_${name}`;
    const known = registry.getSingleMetric(fullName);
    // Several webhooks can have the same plugin.
    if (known instanceof Type && (known as unknown as { help: string }).help === help) return known;
    try {
      const names = ["webhook", ...labelNames];
      return new Type({ name: fullName, help, labelNames: names, registers: [registry], ...more });
    } catch (error) {
      const message = `metric "${name}" of plugin "${owner.name}": ${(error as Error).message}`;
      throw new GatewrightError("GW_BAD_METRIC", message);
    }
  };
  /** Returns a function that wraps methods of a metric: adds the label `webhook`, and limits the number of series. */
  const createLimit = (metric: string) => {
    const series = new Map<string, object>();
    let isLogged = false;
    return (call: (labels: object, value?: number) => void, isRemoval = false) =>
      (...args: unknown[]): void => {
        const [labels, value] = typeof args[0] === "object" ? args : [{}, args[0]];
        const key = JSON.stringify(Object.entries(labels ?? {}).toSorted(([a], [b]) => (a < b ? -1 : 1)));
        if (isRemoval) {
          series.delete(key);
        } else if (!series.has(key)) {
          if (series.size >= MAX_SERIES || key.length > MAX_LABELS_LENGTH) {
            const message =
              "the metric has too many series or its labels are too long, so new series are dropped; use labels with few, short values";
            if (!isLogged) owner.log.warn({ metric }, message);
            isLogged = true;
            return;
          }
          // In V8, a part of a string keeps the whole string in memory. A copy does not.
          series.set(key, structuredClone({ ...(labels as object) }));
        }
        call({ webhook: owner.webhook, ...(series.get(key) ?? (labels as object)) }, value as number | undefined);
      };
  };
  return {
    counter(declaration) {
      const metric = declare(Counter, declaration);
      const inc = createLimit(declaration.name)((labels, value) => metric.inc(labels, value));
      // Prometheus gets a 0 before the first event.
      if ((declaration.labelNames ?? []).length === 0) inc(0);
      return { inc };
    },
    gauge(declaration) {
      const metric = declare(Gauge, declaration);
      const limit = createLimit(declaration.name);
      return {
        set: limit((labels, value) => metric.set(labels, value as number)),
        inc: limit((labels, value) => metric.inc(labels, value)),
        dec: limit((labels, value) => metric.dec(labels, value)),
        remove: limit((labels) => metric.remove(labels), true),
      };
    },
    histogram(declaration) {
      const metric = declare(Histogram, declaration);
      return {
        observe: createLimit(declaration.name)((labels, value) => metric.observe(labels, value as number)),
      };
    },
  };
}
