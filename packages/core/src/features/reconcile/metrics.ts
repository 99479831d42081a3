import { Counter, Gauge, type Registry } from "@prometheus-io/client";

const RESULTS = ["success", "requeue_after", "error"] as const;

export type ResultLabel = (typeof RESULTS)[number];

export interface ReconcileMetrics {
  readonly total: Counter<"plugin" | "result">;
  readonly seconds: Counter<"plugin">;
  readonly active: Gauge<"plugin">;
}

/** Creates the metrics for `reconcile.handle` calls, and initializes each plugin's series to zero. */
export function createReconcileMetrics(registry: Registry, plugins: readonly string[]): ReconcileMetrics {
  const registers = [registry];
  const metrics = {
    total: new Counter({
      name: "gatewright_reconcile_total",
      help: "Calls to reconcile.handle, by result",
      labelNames: ["plugin", "result"],
      registers,
    }),
    seconds: new Counter({
      name: "gatewright_reconcile_seconds_total",
      help: "Total duration of calls to reconcile.handle",
      labelNames: ["plugin"],
      registers,
    }),
    active: new Gauge({
      name: "gatewright_reconcile_active",
      help: "In-flight calls to reconcile.handle",
      labelNames: ["plugin"],
      registers,
    }),
  };
  for (const plugin of plugins) {
    for (const result of RESULTS) metrics.total.inc({ plugin, result }, 0);
    metrics.active.set({ plugin }, 0);
    metrics.seconds.inc({ plugin }, 0);
  }
  return metrics;
}
