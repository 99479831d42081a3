import type { ErrorCode } from "../../diagnostics/errors.ts";
import { formatCause } from "../../diagnostics/format-cause.ts";
import { createThrottledErrorLog, type Logger } from "../../diagnostics/logger.ts";
import { toPluginError } from "../../review/handler/plugin-error.ts";
import { describeRequest } from "../../review/handler/request-log.ts";
import type { HandlerObserver } from "../../review/handler/review-scope.ts";
import type { PluginIdentity } from "../../webhook/running-plugin.ts";
import type { Metrics } from "./server-metrics.ts";

/**
 * A plugin is logged as slow if its review takes more than this many milliseconds. The API server also logs requests
 * from 500 ms on.
 */
const SLOW_MS = 500;

/** How these messages start in every release. `gatewright status` finds them in the log by that. @internal */
export const STRAY_ERROR_MESSAGES = {
  late: "the plugin made a call after",
  uncaught: "the plugin did not catch an error",
};

/**
 * Creates callbacks that record the duration of each handler, and log slow ones. They also count and log a plugin's
 * uncaught errors, and its calls after the end of a review.
 */
export function createHandlerObserver(metrics: Metrics): HandlerObserver {
  const loggers = new WeakMap<Logger, ReturnType<typeof createThrottledErrorLog>>();
  const countAndLogError = (
    { webhook, name, log }: PluginIdentity,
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
          ? `${STRAY_ERROR_MESSAGES.late} its review had timed out`
          : `${STRAY_ERROR_MESSAGES.late} its review had finished; check its code for unawaited promises`,
      );
    },
    createErrorHandler: (plugin) => (error, uid) => {
      const { code, cause } = toPluginError(plugin, error, "GW_PLUGIN_UNCAUGHT");
      // Skip late calls such as `deny()`, which `callAfterEnd` has already reported.
      if (code === "GW_CONTEXT_ENDED") return;
      countAndLogError(
        plugin,
        { uid, code, cause: formatCause(cause) },
        `${STRAY_ERROR_MESSAGES.uncaught}; check its code for unawaited promises, and for event emitters without an error listener`,
      );
    },
  };
}
