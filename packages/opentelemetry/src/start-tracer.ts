import type { Logger } from "@gatewright/core";
import { isSpanContextValid, type Tracer, trace } from "@opentelemetry/api";
import { callWithTimeout } from "@opentelemetry/core";
import { defaultResource, detectResources, envDetector, resourceFromAttributes } from "@opentelemetry/resources";
import { BatchSpanProcessor, type SpanExporter, TracerProvider } from "@opentelemetry/sdk-trace";
import { readSettings, type Settings } from "./settings.ts";

const SCOPE = "@gatewright/opentelemetry";

/** Maximum time for the export of the last spans, in milliseconds. */
const SHUTDOWN_MS = 2_000;

/** Minimum time between two log lines about failed exports, in milliseconds. */
const WARNING_INTERVAL_MS = 60_000;

export interface StartedTracer {
  readonly tracer: Tracer;
  /** Exports the remaining spans. Never rejects. */
  close(): Promise<void>;
}

/**
 * Returns a tracer of the application's SDK, or starts an SDK that is not registered globally. Returns undefined if the
 * variables turn tracing off.
 */
export async function startTracer(log: Logger): Promise<StartedTracer | undefined> {
  const registered = trace.getTracer(SCOPE);
  // Only an SDK gives IDs to a span. This span never ends, so it is not exported.
  if (isSpanContextValid(registered.startSpan("probe", { root: true }).spanContext())) {
    log.info("tracing with the application's OpenTelemetry SDK");
    return { tracer: registered, close: async () => {} };
  }
  const settings = readSettings(process.env);
  if (settings === undefined) {
    log.info("tracing is turned off by OTEL_SDK_DISABLED or OTEL_TRACES_EXPORTER");
    return undefined;
  }
  const { protocol, sampler, batch } = settings;
  const exporter = logFailures(await createExporter(protocol), log);
  const provider = new TracerProvider({
    resource: defaultResource()
      .merge(resourceFromAttributes({ "service.name": "gatewright" }))
      .merge(detectResources({ detectors: [envDetector] })),
    sampler,
    spanProcessors: [new BatchSpanProcessor({ exporter, ...batch })],
  });
  log.info({ protocol, sampler: sampler.toString() }, "tracing with OTLP");
  return {
    tracer: provider.getTracer(SCOPE),
    async close() {
      try {
        await callWithTimeout(provider.shutdown(), SHUTDOWN_MS);
      } catch (error) {
        log.warn({ cause: String(error) }, "cannot export the last spans before the shutdown");
      }
    },
  };
}

/** The exporters read the variables `OTEL_EXPORTER_OTLP_*` themselves. Only servers that use gRPC load its library. */
async function createExporter(protocol: Settings["protocol"]): Promise<SpanExporter> {
  const { OTLPTraceExporter } =
    protocol === "grpc"
      ? await import("@opentelemetry/exporter-trace-otlp-grpc")
      : await import("@opentelemetry/exporter-trace-otlp-proto");
  return new OTLPTraceExporter();
}

/** The SDK reports failed exports only to a global logger, which belongs to the application. */
function logFailures(exporter: SpanExporter, log: Logger): SpanExporter {
  let loggedAt = -Infinity;
  return {
    export(spans, done) {
      exporter.export(spans, (result) => {
        if (result.error !== undefined && performance.now() - loggedAt >= WARNING_INTERVAL_MS) {
          loggedAt = performance.now();
          const message = "cannot export spans; check the collector, OTEL_EXPORTER_OTLP_ENDPOINT and the NetworkPolicy";
          log.warn({ err: result.error }, message);
        }
        done(result);
      });
    },
    shutdown: () => exporter.shutdown(),
  };
}
