import { format, inspect } from "node:util";
import type { Logger } from "@gatewright/core";
import { describeError } from "@gatewright/core/diagnostics";
import { oneLine } from "./output.ts";
import type { Terminal } from "./terminal.ts";

/** Maximum number of warnings, and of errors, that are printed for each plugin. */
const MAX_LINES = 20;

/**
 * Returns a logger that prints the warnings and errors of plugins on standard error. Equal lines are printed once, because
 * a plugin whose service is down logs the same error for each object.
 */
export function createPluginLogger(
  terminal: Pick<Terminal, "stderr" | "isTTY">,
  outer: Readonly<Record<string, unknown>> = {},
  printed: Map<string, Set<string>> = new Map(),
): Logger {
  const method =
    (level: "warn" | "error"): Logger["error"] =>
    (...line: unknown[]) => {
      const [first, ...rest] = line;
      const isText = typeof first === "string";
      const inner = first instanceof Error ? { err: first } : isText ? {} : (first as object);
      const { plugin, webhook: _webhook, uid: _uid, ...fields } = { ...inner, ...outer };
      // Lines without a plugin are about the connection to the cluster.
      if (typeof plugin !== "string") return;
      const details = Object.entries(fields).map(([key, value]) =>
        value instanceof Error ? describeError(value) : `${key}=${toText(value)}`,
      );
      const message = format(...(isText ? line : rest));
      const text = oneLine([`${plugin} ${level}: ${message}`, ...details].join("  "));
      const key = `${plugin} ${level}`;
      const lines = printed.get(key) ?? new Set();
      printed.set(key, lines);
      if (lines.has(text) || lines.size > MAX_LINES) return;
      lines.add(text);
      // On a terminal, this replaces the progress, which is printed again.
      const start = terminal.isTTY.stderr ? "\r\u001B[K" : "";
      const shown = lines.size > MAX_LINES ? `${key}: further lines omitted` : text;
      terminal.stderr.write(`${start}${shown}\n`);
    };
  return {
    debug() {},
    info() {},
    warn: method("warn"),
    error: method("error"),
    child: (fields) => createPluginLogger(terminal, { ...outer, ...fields }, printed),
    isLevelEnabled: (level) => level === "warn" || level === "error",
  };
}

const toText = (value: unknown): string =>
  typeof value === "string" ? value : inspect(value, { breakLength: Infinity });
