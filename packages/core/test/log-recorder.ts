import type { Logger } from "../src/diagnostics/logger.ts";

export interface Line {
  level: "debug" | "info" | "warn" | "error";
  message: string;
  [field: string]: unknown;
}

export interface RecordingLogger extends Logger {
  readonly lines: Line[];
  /** Returns the lines of level `info` and above, which a server writes by default. */
  written(): Line[];
}

/** Creates a logger for tests. `lines` contains all lines of this logger and of its child loggers. */
export function createRecordingLogger(lines: Line[] = [], bindings: object = {}): RecordingLogger {
  const createLogMethod =
    (level: Line["level"]) =>
    (...[fields, message]: [object, string] | [string]): void => {
      const entry = typeof fields === "string" ? { message: fields } : { ...fields, message };
      lines.push({ ...bindings, ...entry, level } as Line);
    };
  return {
    lines,
    written: () => lines.filter(({ level }) => level !== "debug"),
    debug: createLogMethod("debug"),
    info: createLogMethod("info"),
    warn: createLogMethod("warn"),
    error: createLogMethod("error"),
    child: (fields) => createRecordingLogger(lines, { ...bindings, ...fields }),
  };
}
