import { Counter, Histogram, Registry } from "@prometheus-io/client";

// Upper bounds of the buckets in all histograms, in seconds. They are the same as in kube-apiserver's metrics for
// webhooks, with additional bounds up to 10 ms.
const BUCKETS = [0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.1, 0.5, 1, 2.5, 10, 25];

/**
 * Prometheus metrics of one webhook server. Labels never contain names of objects, users or namespaces, so the number
 * of time series is limited.
 */
export type Metrics = ReturnType<typeof createMetrics>;

/** Registers a histogram of seconds. `name` is given without the prefix `gatewright_`. */
export function createDurationHistogram<Label extends string>(
  registry: Registry,
  name: string,
  help: string,
  labelNames: Label[],
): Histogram<Label> {
  return new Histogram({ name: `gatewright_${name}`, help, labelNames, registers: [registry], buckets: BUCKETS });
}

/** Creates the metrics of one webhook server. If a process runs several servers, each server has its own metrics. */
export function createMetrics() {
  const registry = new Registry();
  const registers = [registry];
  const createCounter = <Label extends string>(name: string, help: string, labelNames: Label[] = []) =>
    new Counter({ name: `gatewright_${name}`, help, labelNames, registers });
  const createHistogram = <Label extends string>(name: string, help: string, labelNames: Label[]) =>
    createDurationHistogram(registry, name, help, labelNames);
  return {
    /** Other parts of the server, and the plugins, add their metrics to this registry. */
    registry,
    reviewDuration: createHistogram(
      "review_duration_seconds",
      "Duration of reviews, excluding reading and decoding; the result error means that a plugin failed",
      ["webhook", "phase", "result"],
    ),
    handlerDuration: createHistogram("handler_duration_seconds", "Duration of a plugin's handler", [
      "webhook",
      "plugin",
    ]),
    handlerErrors: createCounter("handler_errors_total", "Plugin errors, by error code", ["webhook", "plugin", "code"]),
    enforced: createCounter(
      "enforced_total",
      "Reviews in which a plugin denied the request, or changed the object outside of a dry run",
      ["webhook", "plugin", "kind"],
    ),
    unenforced: createCounter(
      "unenforced_total",
      "Results of plugins that were not enforced, because of warn, audit or an exception",
      ["webhook", "plugin", "kind", "enforcement"],
    ),
    removedWebhookReviews: createCounter(
      "removed_webhook_reviews_total",
      "Requests allowed without a review, because their webhook is registered but no longer configured",
      ["path"],
    ),
    badRequests: createCounter(
      "bad_requests_total",
      "Requests that were rejected because they are not valid reviews or the server is overloaded, by HTTP status",
      ["status"],
    ),
    certificateReloadFailures: createCounter("certificate_reload_failures_total", "Failed certificate reloads"),
    tlsHandshakeFailures: createCounter("tls_handshake_failures_total", "Failed TLS handshakes"),
  };
}
