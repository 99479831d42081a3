import { styleText } from "node:util";
import pino from "pino";
import { type Logger, type LogLevel, silentLogger } from "../logger.ts";

/** The labels of pino's numeric levels, padded to the same width. */
const LEVEL_NAMES: Readonly<Record<number, string>> = {
  20: "debug",
  30: "info ",
  40: styleText("yellow", "warn "),
  50: styleText("red", "error"),
};

const CONTROL_CHARACTERS_EXCEPT_NEWLINE = /[^\P{Cc}\n]/gu;

/**
 * Creates a pino logger that writes JSON lines to standard output. If the output is a terminal, the lines are readable
 * text instead.
 * @internal
 */
export function createLogger(level: LogLevel = "info"): Logger {
  if (level === "silent") return silentLogger;
  const serializers = {
    err: (error: unknown) =>
      // Pass anything else through, because plugins can log any value as `err`.
      error instanceof Error ? removeDomConstants(pino.stdSerializers.err(error)) : error,
  };
  const options = { level, base: null, timestamp: pino.stdTimeFunctions.isoTime, serializers };
  // Write asynchronously, so that a log collector that stops reading doesn't block reviews.
  if (!process.stdout.isTTY) return pino(options, pino.destination({ dest: 1, sync: false }));
  return pino(options, { write: (line) => void process.stdout.write(formatLine(line)) });
}

/** Removes the 25 constants that pino logs for a DOMException, such as a timeout of `fetch`. */
function removeDomConstants<T extends Record<string, unknown> & { aggregateErrors?: T[] }>(error: T): T {
  if ("ABORT_ERR" in error) {
    for (const key of ["code", ...Object.keys(DOMException)]) delete error[key];
  }
  error.aggregateErrors?.forEach(removeDomConstants);
  return error;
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
