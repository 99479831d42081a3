/** Writes a log line, with optional fields before the message. */
export interface LogMethod {
  (fields: object, message: string): void;
  (message: string): void;
}

/** The logger interface that Gatewright uses. Any pino logger satisfies it. */
export interface Logger {
  readonly debug: LogMethod;
  readonly info: LogMethod;
  readonly warn: LogMethod;
  readonly error: LogMethod;
  /** Returns a logger that adds `fields` to each of its lines. */
  child(fields: object): Logger;
  /** Returns whether a level is enabled, so that callers can skip building lines that would be discarded. */
  isLevelEnabled?(level: "debug" | "info" | "warn" | "error"): boolean;
}

/** The minimum level to log. `debug` also logs every allowed request, and `silent` disables logging. */
export type LogLevel = "debug" | "info" | "warn" | "error" | "silent";

const MINUTE_MS = 60_000;
const ERRORS_PER_MINUTE = 10;

/** Returns a function that logs at most `ERRORS_PER_MINUTE` errors in a minute, and drops the others. */
export function createThrottledErrorLog(
  log: Logger,
  level: "warn" | "error" = "error",
): (fields: object, message: string) => void {
  let loggedCount = 0;
  let resetAt = 0;
  return (fields, message) => {
    const now = performance.now();
    if (now >= resetAt) {
      loggedCount = 0;
      resetAt = now + MINUTE_MS;
    }
    if (loggedCount === ERRORS_PER_MINUTE) return;
    log[level](fields, message);
    if (++loggedCount === ERRORS_PER_MINUTE) log.warn("suppressing similar errors for up to a minute");
  };
}

/**
 * Returns a logger that passes each line to `write`, and creates its children with `child`.
 *
 * @param log - decides which levels are enabled
 */
export function interceptLogger(
  log: Logger,
  write: (level: Exclude<LogLevel, "silent">, line: unknown[]) => void,
  child: Logger["child"],
): Logger {
  return {
    debug: (...line: unknown[]) => write("debug", line),
    info: (...line: unknown[]) => write("info", line),
    warn: (...line: unknown[]) => write("warn", line),
    error: (...line: unknown[]) => write("error", line),
    child,
    isLevelEnabled: (level) => log.isLevelEnabled?.(level) ?? true,
  };
}

const noop = (): void => {};

/** Logger that ignores all log lines. @internal */
export const silentLogger: Logger = {
  debug: noop,
  info: noop,
  warn: noop,
  error: noop,
  child: () => silentLogger,
  isLevelEnabled: () => false,
};
