import { Histogram, type Registry } from "@prometheus-io/client";
import type { ServiceError } from "../../diagnostics/errors.ts";
import { type PluginIdentity, toLoggableError } from "../../webhook/running-plugin.ts";
import type { Backend } from "./backend.ts";
import type { Call } from "./call.ts";

const RESULTS = ["ok", "cached", "outage", "error"] as const;
const LOG_INTERVAL_MS = 10_000;

type CallHistogram = Histogram<"plugin" | "service" | "result">;

/** Records a finished call. `startedAt` is on the clock of `performance.now()`. */
export type CallObserver = (
  outcome: "ok" | "cached" | ServiceError,
  startedAt: number,
  call: Pick<Call, "method" | "url">,
) => void;

export function createCallHistogram(registry: Registry): CallHistogram {
  return new Histogram({
    name: "gatewright_service_call_duration_seconds",
    help: "Duration of a plugin's calls to a service, by result: ok, cached, outage or error",
    labelNames: ["plugin", "service", "result"],
    buckets: [0.005, 0.025, 0.1, 0.25, 1, 2.5, 10],
    registers: [registry],
  });
}

/** Counts each call, and logs failures, because the plugin may catch them. */
export function createCallObserver(duration: CallHistogram, plugin: PluginIdentity, backend: Backend): CallObserver {
  const { name: service, url } = backend;
  // Without a sample of 0, `increase()` misses the first failures.
  for (const result of RESULTS) duration.zero({ plugin: plugin.name, service, result });
  const loggedAt = { outage: Number.NEGATIVE_INFINITY, error: Number.NEGATIVE_INFINITY };
  return (outcome, startedAt, call) => {
    const now = performance.now();
    const count = (result: string) =>
      duration.observe({ plugin: plugin.name, service, result }, (now - startedAt) / 1_000);
    if (typeof outcome === "string") return count(outcome);
    const result = outcome.isOutage ? "outage" : "error";
    count(result);
    if (now - loggedAt[result] < LOG_INTERVAL_MS) return;
    loggedAt[result] = now;
    // Leave out the query, which can be signed. A path can have text from a Secret, so it's redacted like an error.
    const details = [`${call.method} ${call.url.pathname}`, (outcome.cause as Error | undefined)?.message];
    const { message: cause } = toLoggableError(plugin, new Error(details.filter(Boolean).join(": "))) as Error;
    plugin.log.warn({ service, url, result, cause }, outcome.message);
  };
}
