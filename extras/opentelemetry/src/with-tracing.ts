import type { ServerOptions } from "@gatewright/core";
import { Spans } from "./spans.ts";
import { startTracer } from "./start-tracer.ts";

/** The hooks that `withTracing` wraps. Existing hooks are still called. */
type TracingOptions = Pick<ServerOptions, "aroundReview" | "aroundHandler" | "aroundClusterCall" | "onStart">;

/**
 * Adds OpenTelemetry tracing to a server's options. Each review's span continues the API server's trace, with child
 * spans for every plugin and for the API calls it makes.
 *
 * If the application registers an OpenTelemetry SDK before the server starts, that SDK receives the spans. Otherwise,
 * the server starts its own SDK, configured by the `OTEL_*` environment variables. Unknown values are logged as
 * warnings.
 *
 * @param options - for `serve`, `createServer`, `createWebhooks` or `defineConfig`
 * @example
 * await serve(withTracing({ webhooks: { "pods.example.com": { plugins: [noHostNetwork()] } } }));
 */
export function withTracing<const Options extends TracingOptions & { webhooks: object }>(options: Options): Options {
  const {
    aroundReview = (_review, next) => next(),
    aroundHandler = (call, next) => next(call.context),
    aroundClusterCall = (_call, next) => next(),
  }: TracingOptions = options;
  // Commands import a configuration without starting its server, so only `onStart` reads variables and connects.
  // This stays undefined before startup, and if tracing is disabled.
  let spans: Spans | undefined;
  const tracingOptions: TracingOptions = {
    aroundReview(review, next) {
      const run = () => aroundReview(review, next);
      return spans === undefined ? run() : spans.traceReview(review, run);
    },
    aroundHandler(call, next) {
      const run = () => aroundHandler(call, next);
      return spans === undefined ? run() : spans.traceHandler(call, run);
    },
    aroundClusterCall(call, next) {
      const run = () => aroundClusterCall(call, next);
      return spans === undefined ? run() : spans.traceClusterCall(call, run);
    },
    async onStart(started) {
      const tracing = await startTracer(started.log);
      spans = tracing.tracer && new Spans(tracing.tracer);
      try {
        const stopInner = await options.onStart?.(started);
        return async () => {
          try {
            await stopInner?.();
          } finally {
            await tracing.close();
          }
        };
      } catch (error) {
        await tracing.close();
        throw error;
      }
    },
  };
  return { ...options, ...tracingOptions };
}
