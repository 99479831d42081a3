import type { Logger } from "@gatewright/core";
import {
  context,
  DiagLogLevel,
  diag,
  isSpanContextValid,
  logs,
  propagation,
  type Tracer,
  trace,
} from "@opentelemetry/api";
import { callWithTimeout } from "@opentelemetry/core";
import { defaultResource, envDetector, resourceFromAttributes } from "@opentelemetry/resources";

const SCOPE = "@gatewright/opentelemetry";

/** Maximum time for the export of the last spans, in milliseconds. */
export const SHUTDOWN_TIMEOUT_MS = 2_000;

/** Minimum time between two warnings of a running SDK, in milliseconds. */
const WARNING_INTERVAL_MS = 60_000;

/** The user name and password in a URL: `user:secret@` in `https://user:secret@host`. */
const URL_USER_INFO = /[^\s/'"]+@/g;

export interface StartedTracer {
  /** Undefined if the `OTEL_*` environment variables disable tracing. */
  readonly tracer: Tracer | undefined;
  /** Exports the remaining spans. Never rejects. */
  close(): Promise<void>;
}

/** Returns a tracer from the application's SDK, or starts an SDK configured by the `OTEL_*` environment variables. */
export async function startTracer(log: Logger): Promise<StartedTracer> {
  // Import lazily, so that commands that only read a configuration don't load the SDK and its exporters.
  const { NodeSDK } = await import("@opentelemetry/sdk-node");
  if (hasSdk()) {
    log.info("tracing with the application's OpenTelemetry SDK");
    return { tracer: trace.getTracer(SCOPE), close: async () => {} };
  }
  const startRateLimiting = forwardSdkWarnings(log);
  const sdk = new NodeSDK({
    resource: defaultResource().merge(resourceFromAttributes({ "service.name": "gatewright" })),
    // The default detectors would also export the arguments of the process.
    resourceDetectors: [envDetector],
    // Without these lists, the SDK would also export metrics and logs.
    metricReaders: [],
    logRecordProcessors: [],
  });
  try {
    sdk.start();
  } catch (error) {
    // The gRPC exporter throws for an invalid endpoint. Log it and continue: admission matters more than traces.
    diag.error(String(error));
  }
  // Start only now, so that every warning about the configuration is logged.
  startRateLimiting();
  const isEnabled = hasSdk();
  log.info(isEnabled ? "tracing with OpenTelemetry" : "tracing is disabled by the OTEL_* environment variables");
  return {
    tracer: isEnabled ? trace.getTracer(SCOPE) : undefined,
    async close() {
      try {
        await callWithTimeout(sdk.shutdown(), SHUTDOWN_TIMEOUT_MS);
      } catch (error) {
        log.warn({ cause: String(error) }, "failed to export the remaining spans before shutdown");
      }
      // Unregister the SDK, which its shutdown doesn't do, so that a later server in this process can start its own.
      for (const api of [diag, trace, logs, context, propagation]) api.disable();
    },
  };
}

function hasSdk(): boolean {
  // Only an SDK gives IDs to a span. This span never ends, so it is not exported.
  return isSpanContextValid(trace.getTracer(SCOPE).startSpan("probe", { root: true }).spanContext());
}

/**
 * Writes the warnings and errors of the SDK to the server's log.
 *
 * @returns a function that turns on rate limiting, because every failed export causes a warning
 */
function forwardSdkWarnings(log: Logger): () => void {
  let intervalMs = 0;
  let nextWarningAt = 0;
  const warn = (message: string) => {
    if (performance.now() < nextWarningAt) return;
    nextWarningAt = performance.now() + intervalMs;
    // Redact credentials, because the SDK quotes invalid URLs.
    const cause = message.replaceAll(URL_USER_INFO, "…@");
    log.warn(
      { cause },
      "OpenTelemetry reported a problem; check the OTEL_* environment variables, the collector and the NetworkPolicy",
    );
  };
  const ignore = () => {};
  const logger = { error: warn, warn, info: ignore, debug: ignore, verbose: ignore };
  diag.setLogger(logger, { logLevel: DiagLogLevel.WARN, suppressOverrideMessage: true });
  return () => {
    intervalMs = WARNING_INTERVAL_MS;
  };
}
