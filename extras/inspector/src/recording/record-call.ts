import type { Logger, ReviewContext } from "@gatewright/core";
import { isError, mapErrors } from "@gatewright/core/diagnostics";
import { wrapReads } from "@gatewright/core/review";
import type { RecordedLine } from "../protocol/recorded-review.ts";
import type { PluginCall } from "./to-recorded-review.ts";

/** As many as a response takes from one plugin. */
const MAX_ANNOTATIONS = 100;

const WRITE_METHODS = new Set<unknown>(["create", "update", "apply", "delete"]);

/** Returns a context that notes in `call` what a handler logs, reads and audits, and what a test case can't repeat. */
export function createRecordingContext(context: ReviewContext, call: PluginCall): ReviewContext {
  const observed: ReviewContext = {
    ...context,
    log: createRecordingLogger(context.log, call),
    cluster: new Proxy(context.cluster, {
      get(target, key) {
        if (WRITE_METHODS.has(key)) call.testObstacle = "write";
        return Reflect.get(target, key, target) as unknown;
      },
    }),
    deny(message, details) {
      if (details?.retryAfterSeconds !== undefined) call.testObstacle = "temporary denial";
      context.deny(message, details);
    },
    audit(key, value) {
      context.audit(key, value);
      if (call.annotations.has(key) || call.annotations.size < MAX_ANNOTATIONS) call.annotations.set(key, value);
    },
  };
  return wrapReads(observed, async (method, args, read) => {
    try {
      const result = await read();
      call.reads.push({ method, args, result });
      return result;
    } catch (error) {
      call.testObstacle ??= "failed read";
      throw error;
    }
  });
}

/** Wraps a logger so that it also appends every line to `call.log`, regardless of the log level. */
function createRecordingLogger(log: Logger, call: PluginCall, bindings: object = {}): Logger {
  const createMethod =
    (level: RecordedLine["level"]): Logger["info"] =>
    (first: object | string, message?: string) => {
      const fields =
        typeof first === "string" ? bindings : { ...bindings, ...(isError(first) ? { err: first } : first) };
      const text = typeof first === "string" ? first : `${message}`;
      const startedAt = performance.now();
      call.log.push({ level, message: text, fields: copyFields(fields) });
      call.logCopyMs += performance.now() - startedAt;
      (log[level] as (...line: unknown[]) => void)(...(message === undefined ? [first] : [first, message]));
    };
  return {
    debug: createMethod("debug"),
    info: createMethod("info"),
    warn: createMethod("warn"),
    error: createMethod("error"),
    child: (fields) => createRecordingLogger(log.child(fields), call, { ...bindings, ...fields }),
    isLevelEnabled: (level) => call.enablesAllLevels || (log.isLevelEnabled?.(level) ?? true),
  };
}

/**
 * Copies the fields of a log line, because a mutator's object can't be read after its handler returns. Fields that
 * can't be serialized, such as circular ones, only have their errors replaced.
 */
function copyFields(fields: object): object {
  // Keep only the text of errors, because axios attaches the whole request.
  const reduced = mapErrors(fields, String) as object;
  try {
    return JSON.parse(JSON.stringify(reduced)) as object;
  } catch {
    return reduced;
  }
}
