import { styleText } from "node:util";
import pino from "pino";
import { isError } from "../../diagnostics/errors.ts";
import { formatCause } from "../../diagnostics/format-cause.ts";
import { type Logger, type LogLevel, silentLogger } from "../../diagnostics/logger.ts";
import { LogOutput } from "./log-output.ts";
import { mapJsonErrors } from "./map-errors.ts";

/** The labels of pino's numeric levels, padded to the same width. */
const LEVEL_NAMES: Readonly<Record<number, string>> = {
  20: "debug",
  30: "info ",
  40: styleText("yellow", "warn "),
  50: styleText("red", "error"),
};

const CONTROL_CHARACTERS_EXCEPT_NEWLINE = /[^\P{Cc}\n]/gu;

/** Limits on the errors inside of a logged error, which can refer to each other. */
const MAX_CAUSE_DEPTH = 4;
const MAX_AGGREGATED_ERRORS = 5;

/** All loggers share one backlog, so that their lines stay whole and in order. */
let sharedOutput: LogOutput | undefined;

/** The properties in which Node.js, axios, got and undici explain a failure. */
interface HttpClientError extends Error {
  readonly code?: unknown;
  readonly status?: unknown;
  readonly statusCode?: unknown;
  readonly response?: { readonly status?: unknown; readonly statusCode?: unknown };
  readonly errors?: unknown;
}

/**
 * Creates a pino logger that writes JSON lines to standard output. If the output is a terminal, the lines are readable
 * text instead. An error is logged with its message, stack, code, status and causes, and no other property.
 * @internal
 */
export function createLogger(level: LogLevel = "info"): Logger {
  if (level === "silent") return silentLogger;
  const options: pino.LoggerOptions = {
    level,
    base: null,
    timestamp: pino.stdTimeFunctions.isoTime,
    // pino's serializer logs all properties of an error, and only applies to the key `err`.
    serializers: { err: (value: unknown) => value },
    hooks: {
      logMethod(args: unknown[], method) {
        Reflect.apply(method, this, args.map(serializeArgument));
      },
    },
  };
  const output = process.stdout.isTTY ? undefined : (sharedOutput ??= new LogOutput());
  const reportDropped = (lines: number): void =>
    log.error({ lines }, "dropped log lines, because standard output was read too slowly; check the log collector");
  const log: pino.Logger = pino(options, {
    write: (line) => (output ? output.write(line, reportDropped) : void process.stdout.write(formatLine(line))),
  });
  const { child } = log;
  // pino has no hook for the fields of a child logger. Its children inherit this method.
  return Object.assign<Logger, Pick<Logger, "child">>(log, {
    child(fields) {
      return Reflect.apply(child, this, [mapJsonErrors(fields, serializeError)]) as Logger;
    },
  });
}

/** Replaces the errors in an argument of a log method. Only the first one can have fields, and the others become text. */
function serializeArgument(value: unknown, index: number): unknown {
  if (index > 0) return mapJsonErrors(value, formatCause);
  return mapJsonErrors(isError(value) ? { err: value } : value, serializeError);
}

/** Returns the log fields of an error, with the stacks of its causes in `stack`. */
function serializeError(error: Error): object {
  return { ...summarizeError(error, 0), stack: formatCause(error) };
}

/** Picks only what explains an error, because HTTP clients such as axios attach the request with its credentials. */
function summarizeError(error: Error, depth: number): object {
  const { name, message, cause, errors, code, status, statusCode, response } = error as HttpClientError;
  const type = error.constructor.name;
  const summarize = (inner: unknown) =>
    isError(inner) && depth < MAX_CAUSE_DEPTH ? summarizeError(inner, depth + 1) : undefined;
  return {
    type,
    name: name === type ? undefined : name,
    message: formatCause(message),
    // The code of a DOMException, such as a timeout of `fetch`, is only a legacy number for its name.
    code: error instanceof DOMException ? undefined : [code].find(isStringOrNumber),
    status: [status, statusCode, response?.status, response?.statusCode].find(isStringOrNumber),
    cause: summarize(cause),
    aggregateErrors: Array.isArray(errors)
      ? errors.slice(0, MAX_AGGREGATED_ERRORS).flatMap((inner) => summarize(inner) ?? [])
      : undefined,
  };
}

function isStringOrNumber(value: unknown): boolean {
  return typeof value === "string" || typeof value === "number";
}

/** Converts a JSON log line to readable text: time, level, message, fields, and the stack trace of an error. */
export function formatLine(json: string): string {
  const { time, level, msg = "", err, ...fields } = JSON.parse(json) as Record<string, unknown>;
  const formattedFields = Object.entries(fields).map(([key, value]) => {
    const isWord = typeof value === "string" && /^[\w./:@-]+$/.test(value);
    return `${key}=${isWord ? value : JSON.stringify(value)}`;
  });
  const { stack = "" } = (err ?? {}) as { stack?: string };
  // Restore the line breaks of stack traces in fields, which `JSON.stringify` has escaped.
  const line = [msg, ...formattedFields].join(" ").replaceAll("\\n    at ", "\n    at ");
  const text = stack === "" ? line : `${line}\n${stack}`;
  const timeOfDay = new Date(time as string).toTimeString().slice(0, 8);
  // Strip control characters, so that user input can't inject terminal escape sequences.
  const safeText = text.replace(CONTROL_CHARACTERS_EXCEPT_NEWLINE, "");
  return `${timeOfDay} ${LEVEL_NAMES[level as number]} ${safeText}\n`;
}
