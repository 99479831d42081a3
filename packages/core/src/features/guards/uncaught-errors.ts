import { formatCause } from "../../diagnostics/format-cause.ts";
import { createThrottledErrorLog, type Logger } from "../../diagnostics/logger.ts";
import { redactError } from "../../diagnostics/redact-error.ts";
import { revertPollution } from "./built-ins.ts";
import { currentCode } from "./current-plugin.ts";

let mayQuoteSecret = false;

/** Call this when a plugin receives a Secret. From then on, an error whose origin is unknown could quote it. */
export function redactUnattributedErrors(): void {
  mayQuoteSecret = true;
}

/**
 * Logs uncaught exceptions and unhandled rejections. If an error belongs to a plugin, the process keeps running.
 *
 * @param onFatal - called after any other error, and must make the process exit
 * @returns a function that removes the listener
 * @internal
 */
export function handleUncaughtErrors(log: Logger, onFatal: () => void): () => void {
  const logError = createThrottledErrorLog(log);
  // This has a separate limit, so that a noisy plugin can't hide why the process exits.
  const logFatal = createThrottledErrorLog(log);
  const listener = (error: unknown): void => {
    // Blame a plugin if there is prototype pollution, which can make any code throw, including Node's own.
    const wasPolluted = revertPollution(logError);
    const { plugin, onError, uid } = currentCode.getStore() ?? {};
    if (onError !== undefined) return onError(error, uid);
    const fields = { plugin, cause: formatCause(mayQuoteSecret ? redactError(error) : error) };
    if (plugin !== undefined || wasPolluted) {
      return logError(fields, "uncaught error; check the code for unawaited promises");
    }
    logFatal(fields, "uncaught error outside of a plugin; shutting down");
    onFatal();
  };
  // Node also reports unhandled rejections through this event.
  process.on("uncaughtException", listener);
  return () => void process.off("uncaughtException", listener);
}
