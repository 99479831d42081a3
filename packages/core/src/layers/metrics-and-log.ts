import { ALLOWED, type Outcome } from "../admission/outcome.ts";
import { type PluginError, toPluginError } from "../admission/plugin-error.ts";
import type { HandlerObserver } from "../admission/review-scope.ts";
import type { ReviewHandler } from "../admission/reviewer.ts";
import type { ErrorCode } from "../errors.ts";
import { describePatch } from "../json/json-patch.ts";
import type { AdmissionRequest } from "../k8s/admission-review.ts";
import { formatWorkload } from "../k8s/workload.ts";
import { createThrottledErrorLog, type Logger } from "../logger.ts";
import type { Metrics } from "../metrics/server-metrics.ts";
import { formatCause } from "../runtime/format-cause.ts";
import type { WebhookEndpoint } from "../webhook/endpoint.ts";
import type { LoadedPlugin } from "../webhook/loaded-plugin.ts";

/**
 * A plugin is logged as slow if its review takes more than this many milliseconds. The API server also logs requests
 * from 500 ms on.
 */
const SLOW_MS = 500;

const MAX_FIELD_LENGTH = 1_024;

/** Wraps a review, to record its duration and result in the metrics and the log. */
export function withMetricsAndLog(
  next: ReviewHandler,
  endpoint: WebhookEndpoint,
  metrics: Metrics,
  log: Logger,
): ReviewHandler {
  const { name: webhook, phase } = endpoint;
  const observeDuration = (result: Outcome["kind"] | "change", milliseconds: number): void => {
    metrics.reviewDuration.observe({ webhook, phase, result }, milliseconds / 1_000);
  };
  // Start at 0, so that Prometheus sees each series before the first review.
  for (const result of ["allow", "change", "deny", "error"]) {
    metrics.reviewDuration.zero({ webhook, phase, result });
  }
  for (const plugin of endpoint.plugins) metrics.handlerDuration.zero({ webhook, plugin });
  const reviewLog = log.child({ webhook, phase });
  return async (request, options) => {
    const startedAt = performance.now();
    let outcome: Outcome;
    try {
      outcome = await next(request, options);
    } catch (error) {
      // The error comes from `aroundReview`, because a reviewer never rejects.
      observeDuration("error", performance.now() - startedAt);
      throw error;
    }
    const milliseconds = performance.now() - startedAt;
    observeDuration(outcome.patch.length > 0 ? "change" : outcome.kind, milliseconds);
    countUnenforcedAndErrors(metrics, webhook, outcome);
    if (log.isLevelEnabled?.(getLevel(outcome)) ?? true) {
      logOutcome(reviewLog, request, outcome, milliseconds);
    }
    return outcome;
  };
}

function countUnenforcedAndErrors(metrics: Metrics, webhook: string, outcome: Outcome): void {
  const errors = [...outcome.errors];
  for (const { plugin, kind, enforcement, error, exception } of outcome.unenforced) {
    metrics.unenforced.inc({ webhook, plugin, kind, enforcement: exception === undefined ? enforcement : "exception" });
    if (error !== undefined) errors.push(error);
  }
  for (const { plugin, code } of errors) metrics.handlerErrors.inc({ webhook, plugin, code });
}

/**
 * Returns handlers for webhooks that are still registered in the cluster, but no longer in the server's configuration.
 * The handlers allow all requests, because no plugin reviews them.
 */
export function createRemovedWebhookHandlers(metrics: Metrics, log: Logger): (path: string) => ReviewHandler {
  const loggedPaths = new Set<string>();
  return (path) => async () => {
    metrics.removedWebhookReviews.inc({ path });
    if (!loggedPaths.has(path)) {
      loggedPaths.add(path);
      log.warn(
        { path },
        "the API server called a webhook that this server no longer has, so the request was allowed without a review",
      );
    }
    return ALLOWED;
  };
}

/**
 * Creates callbacks that record the duration of each handler, and log slow ones. They also count and log a plugin's
 * uncaught errors, and its calls after the end of a review.
 */
export function createHandlerObserver(metrics: Metrics): HandlerObserver {
  const loggers = new WeakMap<Logger, ReturnType<typeof createThrottledErrorLog>>();
  const countAndLogError = (
    { webhook, name, log }: LoadedPlugin,
    fields: { code: ErrorCode; [field: string]: unknown },
    message: string,
  ): void => {
    metrics.handlerErrors.inc({ webhook, plugin: name, code: fields.code });
    const logError = loggers.get(log) ?? createThrottledErrorLog(log);
    loggers.set(log, logError);
    logError(fields, message);
  };
  return {
    handlerEnded({ webhook, name, log }, milliseconds, request) {
      metrics.handlerDuration.observe({ webhook, plugin: name }, milliseconds / 1_000);
      if (milliseconds < SLOW_MS) return;
      log.warn({ ...describeRequest(request), ms: Math.round(milliseconds) }, "slow plugin");
    },
    callAfterEnd(plugin, method, { uid }, hasTimedOut) {
      countAndLogError(
        plugin,
        { uid, method, code: "GW_CONTEXT_ENDED" },
        hasTimedOut
          ? "the plugin made a call after its review had timed out"
          : "the plugin made a call after its review had finished; check its code for unawaited promises",
      );
    },
    createErrorHandler: (plugin) => (error, uid) => {
      const { code, cause } = toPluginError(plugin, error, "GW_PLUGIN_UNCAUGHT");
      // Skip late calls such as `deny()`, which `callAfterEnd` has already reported.
      if (code === "GW_CONTEXT_ENDED") return;
      countAndLogError(
        plugin,
        { uid, code, cause: formatCause(cause) },
        "the plugin did not catch an error; check its code for unawaited promises, and for event emitters without an error listener",
      );
    },
  };
}

/**
 * Returns the log level for the result of a review. An allowed request without unenforced findings is only logged at
 * `debug`, because a line takes a tenth of a small review's CPU time. The API server's audit log has the changes, too.
 */
function getLevel({ kind, unenforced }: Outcome): "debug" | "info" | "error" {
  if (kind === "error") return "error";
  return kind === "deny" || unenforced.length > 0 ? "info" : "debug";
}

function logOutcome(log: Logger, request: AdmissionRequest, outcome: Outcome, milliseconds: number): void {
  const fields = { ...describeRequest(request), ms: Math.round(milliseconds * 100) / 100 };
  const unenforcedFields = outcome.unenforced.map(({ error: pluginError, ...finding }) =>
    pluginError === undefined ? finding : { ...finding, ...toErrorFields(pluginError) },
  );
  const unenforced = unenforcedFields.length > 0 ? unenforcedFields : undefined;
  const denials = outcome.denials.map(({ plugin, message, field }) => ({ plugin, message, field }));
  const errors = outcome.errors.map(toErrorFields);
  const findings = outcome.kind === "allow" ? unenforcedFields : [...denials, ...errors];
  const pluginNames = [...new Set(findings.map(({ plugin }) => plugin))].join(",");
  if (outcome.kind === "deny") {
    const errorFields = errors.length > 0 ? { errors } : {};
    log.info({ ...fields, plugin: pluginNames, denials, ...errorFields, unenforced }, "denied");
  } else if (outcome.kind === "error") {
    log.error({ ...fields, plugin: pluginNames, errors, unenforced }, "plugin error");
  } else if (outcome.patch.length > 0) {
    const changes = truncate(describePatch(outcome.patch));
    const plugin = outcome.changedBy?.join(",");
    log[getLevel(outcome)]({ ...fields, plugin, changes, unenforced }, "changed");
  } else if (unenforced !== undefined) {
    log.info({ ...fields, plugin: pluginNames, unenforced }, "allowed, not enforced");
  } else {
    log.debug(fields, "allowed");
  }
}

/** Returns the log fields that identify a request. */
function describeRequest(request: AdmissionRequest): Record<string, unknown> {
  const { resource, subResource, name, namespace, operation, uid, userInfo, dryRun } = request;
  return {
    uid,
    user: truncate(userInfo.username),
    operation,
    resource: truncate(
      [resource.group, resource.version, resource.resource, subResource]
        .filter((part) => part !== undefined && part !== "")
        .join("/"),
    ),
    namespace: truncate(namespace),
    name: truncate(name || request.oldObject?.metadata?.name || request.object?.metadata?.generateName),
    workload: formatWorkload(request),
    dryRun: dryRun === true ? true : undefined,
  };
}

/** Returns the log fields for an error of a plugin, including its cause. */
function toErrorFields({ plugin, code, cause }: PluginError): {
  plugin: string;
  code: string;
  cause: string;
} {
  return { plugin, code, cause: formatCause(cause) };
}

/** Truncates a value from the request, so that a client can't flood the log. */
function truncate<T>(text: T): T | string {
  return typeof text === "string" && text.length > MAX_FIELD_LENGTH ? `${text.slice(0, MAX_FIELD_LENGTH)}…` : text;
}
