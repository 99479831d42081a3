import { Counter, Gauge, Histogram, type Metric, type Registry } from "@prometheus-io/client";
import { GatewrightError } from "../../diagnostics/errors.ts";
import type { Logger } from "../../diagnostics/logger.ts";
import { isContainer } from "../../json/values.ts";
import type { MetricDeclaration, PluginMetrics } from "../../plugin/metric-types.ts";

/**
 * Maximum number of time series in one metric of a plugin. Without this limit, labels with user or object names would
 * fill the memory of the server and of Prometheus.
 */
const MAX_SERIES = 1_000;

/** Maximum length of the labels of one series as JSON, because their values can come from a review. */
const MAX_LABELS_LENGTH = 1_024;

/** The plugin that declares a metric. */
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
  return {
    counter(declaration) {
      const metric = ensureMetric(registry, owner, Counter, declaration);
      const series = new SeriesLimiter(owner, declaration.name);
      const inc = series.wrapUpdate((labels, value) => metric.inc(labels, toDelta(value)));
      // Start at 0, so that Prometheus sees the series before the first event.
      if ((declaration.labelNames ?? []).length === 0) inc(0);
      return { inc };
    },
    gauge(declaration) {
      const metric = ensureMetric(registry, owner, Gauge, declaration);
      const series = new SeriesLimiter(owner, declaration.name);
      return {
        set: series.wrapUpdate((labels, value) => metric.set(labels, value as number)),
        inc: series.wrapUpdate((labels, value) => metric.inc(labels, toDelta(value))),
        dec: series.wrapUpdate((labels, value) => metric.dec(labels, toDelta(value))),
        remove: series.wrapRemove((labels) => metric.remove(labels)),
      };
    },
    histogram(declaration) {
      const metric = ensureMetric(registry, owner, Histogram, declaration);
      const series = new SeriesLimiter(owner, declaration.name);
      return { observe: series.wrapUpdate((labels, value) => metric.observe(labels, value as number)) };
    },
  };
}

/** Registers a metric, or returns the existing one if the plugin has already declared it, as in another webhook. */
function ensureMetric<M extends Metric>(
  registry: Registry,
  owner: Owner,
  MetricClass: new (options: MetricOptions) => M,
  { name, help, labelNames = [], ...options }: MetricDeclaration<string>,
): M {
  // The prefix avoids collisions with the server's own metrics.
  const fullName = `gatewright_plugin_${owner.name.replaceAll("-", "_")}_${name}`;
  const existing = registry.getSingleMetric(fullName);
  // Another type or help text means another metric with the same name, which the constructor below rejects.
  if (existing instanceof MetricClass && (existing as unknown as { help: string }).help === help) return existing;
  try {
    return new MetricClass({
      name: fullName,
      help,
      labelNames: ["webhook", ...labelNames],
      registers: [registry],
      ...options,
    });
  } catch (error) {
    const message = `metric "${name}" of plugin "${owner.name}": ${(error as Error).message}`;
    throw new GatewrightError("GW_BAD_METRIC", message);
  }
}

/** Wraps the methods of one metric, to limit its cardinality and to add the `webhook` label. */
class SeriesLimiter {
  readonly #owner: Owner;
  readonly #metricName: string;
  readonly #labelsByKey = new Map<string, object>();
  #hasWarned = false;

  constructor(owner: Owner, metricName: string) {
    this.#owner = owner;
    this.#metricName = metricName;
  }

  /** Returns a method that takes either `(labels, value)` or just `(value)`. */
  wrapUpdate(update: (labels: object, value?: number) => void): (...args: unknown[]) => void {
    return (...args) => {
      const [labels, value] = typeof args[0] === "object" ? args : [{}, args[0]];
      const tracked = this.#track(toTextLabels(labels));
      if (tracked === undefined) this.#warnOnce();
      else update({ webhook: this.#owner.webhook, ...tracked }, value as number | undefined);
    };
  }

  wrapRemove(remove: (labels: object) => void): (...args: unknown[]) => void {
    return (...args) => {
      const labels = toTextLabels(typeof args[0] === "object" ? args[0] : {});
      this.#labelsByKey.delete(toSeriesKey(labels));
      remove({ webhook: this.#owner.webhook, ...labels });
    };
  }

  /** Stores the labels of a new series, and returns the stored labels. Returns undefined if a limit prevents that. */
  #track(labels: object): object | undefined {
    const key = toSeriesKey(labels);
    const isWithinLimits = this.#labelsByKey.size < MAX_SERIES && key.length <= MAX_LABELS_LENGTH;
    if (isWithinLimits && !this.#labelsByKey.has(key)) {
      // Copy the values, because in V8 a substring keeps the whole original string in memory.
      this.#labelsByKey.set(key, structuredClone(labels));
    }
    return this.#labelsByKey.get(key);
  }

  #warnOnce(): void {
    if (this.#hasWarned) return;
    this.#owner.log.warn(
      { metric: this.#metricName },
      "the metric has too many series or its labels are too long, so new series are dropped; use labels with few, short values",
    );
    this.#hasWarned = true;
  }
}

/** Ignores anything that isn't numeric, which the client would add to the series, and so corrupt it until a restart. */
function toDelta(value: unknown): number {
  return Number(value ?? 1) || 0;
}

/**
 * Converts label values to the text that Prometheus receives. A request can have any JSON where its schema has a
 * string, but the client escapes only strings, and would print two series for `null` and `"null"`.
 */
function toTextLabels(labels: unknown): Record<string, string> {
  return Object.fromEntries(Object.entries(labels ?? {}).map(([name, value]) => [name, toText(value)]));
}

function toText(value: unknown): string {
  // `String` recurses into nested lists, and throws for a map with the key `toString`.
  if (Array.isArray(value) && value.some(isContainer)) return "[object Array]";
  if (isContainer(value) && typeof value.toString !== "function") return "[object Object]";
  // UTF-8 has the same replacement character for all lone surrogates.
  return String(value).toWellFormed();
}

function toSeriesKey(labels: object): string {
  return JSON.stringify(Object.entries(labels).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
