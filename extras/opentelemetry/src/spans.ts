import { AsyncLocalStorage } from "node:async_hooks";
import { type AdmissionRequest, ClusterError, GatewrightError, type Outcome } from "@gatewright/core";
import type { AroundHandler, AroundReview } from "@gatewright/core/review";
import {
  type Attributes,
  type Context,
  context,
  defaultTextMapGetter,
  ROOT_CONTEXT,
  type Span,
  SpanKind,
  SpanStatusCode,
  type Tracer,
  trace,
} from "@opentelemetry/api";
import { W3CTraceContextPropagator } from "@opentelemetry/core";

type Review = Parameters<AroundReview>[0];
type HandlerCall = Parameters<AroundHandler>[0];

/** Maximum length of a value from a request, in characters. Kubernetes' longest names have 253. */
const MAX_ATTRIBUTE_LENGTH = 512;

/** The value of `error.type` for an error without a known code, from OpenTelemetry's semantic conventions. */
const OTHER_ERROR_TYPE = "_OTHER";

// kube-apiserver sends only this format (k8s.io/component-base/tracing/utils.go).
const propagator = new W3CTraceContextPropagator();

/** Runs each part of a review in its own span. Every method returns the result of `run`. */
export class Spans {
  readonly #tracer: Tracer;
  // Track the context here too, because OpenTelemetry only does so if the application has registered a context manager.
  readonly #current = new AsyncLocalStorage<Context>();

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
  }

  async traceReview({ endpoint, request, headers }: Review, run: () => Promise<Outcome>): Promise<Outcome> {
    const { name, phase } = endpoint;
    const { parent, kind } = findCaller(headers);
    const attributes = { "gatewright.webhook": name, "gatewright.phase": phase, ...describeRequest(request) };
    const span = this.#tracer.startSpan(`${phase} ${name}`, { kind, attributes }, parent);
    try {
      const outcome = await this.#runIn(parent, span, run);
      span.setAttributes(describeOutcome(outcome));
      if (outcome.kind === "error") setError(span, outcome.errors[0]?.code);
      return outcome;
    } catch (error) {
      setError(span, getErrorCode(error));
      throw error;
    } finally {
      span.end();
    }
  }

  traceHandler({ plugin, context: { signal } }: HandlerCall, run: () => unknown): unknown {
    const parent = this.#findParent();
    if (parent === undefined) return run();
    const span = this.#tracer.startSpan(`plugin ${plugin}`, { attributes: { "gatewright.plugin": plugin } }, parent);
    // Both can run after an abort has already ended the span, so they check that it's still recording.
    const end = (): void => {
      if (span.isRecording()) span.end();
    };
    const fail = (error: unknown): void => {
      if (span.isRecording()) setError(span, getErrorCode(error) ?? "GW_PLUGIN_ERROR");
      end();
    };
    try {
      const result = this.#runIn(parent, span, run);
      if (!isThenable(result)) {
        end();
        return result;
      }
      // End the span on abort, because a handler that has timed out may never settle.
      signal.addEventListener("abort", () => fail(signal.reason));
      const promise = Promise.resolve(result);
      promise.then(end, fail);
      return promise;
    } catch (error) {
      fail(error);
      throw error;
    }
  }

  async traceClusterCall<Result>(
    { verb, resource }: { verb: string; resource: string },
    run: () => Promise<Result>,
  ): Promise<Result> {
    const parent = this.#findParent();
    // Don't trace calls outside of a review, such as those of caches and controllers.
    if (parent === undefined) return run();
    const attributes = { "gatewright.verb": verb, "gatewright.resource": resource };
    const span = this.#tracer.startSpan(`${verb} ${resource}`, { kind: SpanKind.CLIENT, attributes }, parent);
    try {
      return await this.#runIn(parent, span, run);
    } catch (error) {
      // Record the status but not the reason, which another webhook can set to any text.
      if (error instanceof ClusterError && error.status > 0) {
        span.setAttribute("http.response.status_code", error.status);
      }
      setError(span, getErrorCode(error));
      throw error;
    } finally {
      span.end();
    }
  }

  #runIn<Result>(parent: Context, span: Span, run: () => Result): Result {
    const child = trace.setSpan(parent, span);
    return this.#current.run(child, () => context.with(child, run));
  }

  /** Returns undefined outside of a review. Prefers the active span, in case the application has started its own. */
  #findParent(): Context | undefined {
    const reviewContext = this.#current.getStore();
    if (reviewContext === undefined) return undefined;
    return trace.getSpan(context.active()) === undefined ? reviewContext : context.active();
  }
}

/** Returns the parent of a review's span: the application's span for the HTTP request, or the API server's span. */
function findCaller(headers: Review["headers"]): { parent: Context; kind: SpanKind } {
  const remote = propagator.extract(ROOT_CONTEXT, headers, defaultTextMapGetter);
  const remoteTraceId = trace.getSpanContext(remote)?.traceId;
  const localTraceId = trace.getSpanContext(context.active())?.traceId;
  // Prefer the application's span, unless it belongs to another trace than the API server's.
  const isLocal = localTraceId !== undefined && (remoteTraceId === undefined || remoteTraceId === localTraceId);
  return isLocal ? { parent: context.active(), kind: SpanKind.INTERNAL } : { parent: remote, kind: SpanKind.SERVER };
}

function describeRequest({ uid, operation, resource, subResource, namespace, dryRun }: AdmissionRequest): Attributes {
  const texts = {
    "gatewright.uid": uid,
    "gatewright.operation": operation,
    "gatewright.resource": [resource.group, resource.version, resource.resource, subResource].filter(Boolean).join("/"),
    "gatewright.namespace": namespace,
  };
  // Drop long values instead of truncating them, because a slice would keep the whole string in memory.
  const shortTexts = Object.entries(texts).filter(([, text]) => text && text.length <= MAX_ATTRIBUTE_LENGTH);
  return { ...Object.fromEntries(shortTexts), "gatewright.dry_run": dryRun === true };
}

/** Returns the result and plugin names only, because messages, field paths and patches can contain object values. */
function describeOutcome({ kind, patch, denials, changedBy = [] }: Outcome): Attributes {
  return {
    "gatewright.result": patch.length > 0 ? "change" : kind,
    ...(denials.length > 0 && { "gatewright.denied_by": [...new Set(denials.map(({ plugin }) => plugin))] }),
    ...(changedBy.length > 0 && { "gatewright.changed_by": [...changedBy] }),
  };
}

/** Marks a span as failed. `recordException` would add the error's message, which can contain values of the object. */
function setError(span: Span, code = OTHER_ERROR_TYPE): void {
  span.setAttribute("error.type", code);
  span.setStatus({ code: SpanStatusCode.ERROR });
}

function getErrorCode(error: unknown): string | undefined {
  return error instanceof GatewrightError ? error.code : undefined;
}

function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof (value as Partial<PromiseLike<unknown>> | undefined)?.then === "function";
}
