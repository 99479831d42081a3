import { AsyncLocalStorage } from "node:async_hooks";
import type { Logger } from "../../../diagnostics/logger.ts";

/** Set during a review of the self-test. Holds a key for each level at which a plugin has already logged. */
export const selfTestLogKeys = new AsyncLocalStorage<Set<string>>();

export function isInSelfTest(): boolean {
  return selfTestLogKeys.getStore() !== undefined;
}

/**
 * Returns a logger for plugins. During the self-test, it writes only one line per plugin and level, marked with
 * `selfTest: true`. Otherwise, a plugin whose backend is down would log the same error for every sample.
 */
export function limitSelfTestLog(log: Logger): Logger {
  return wrapLogger(log, "");
}

/** @param plugin - the `plugin` field of the logger's lines, or empty if they have none */
function wrapLogger(log: Logger, plugin: string): Logger {
  const createLogMethod =
    (level: "debug" | "info" | "warn" | "error"): Logger["info"] =>
    (...line: unknown[]) => {
      const loggedKeys = selfTestLogKeys.getStore();
      const key = `${level} ${plugin}`;
      if (loggedKeys?.has(key)) return;
      loggedKeys?.add(key);
      const target = loggedKeys === undefined ? log : log.child({ selfTest: true });
      (target[level] as (...args: unknown[]) => void)(...line);
    };
  return {
    debug: createLogMethod("debug"),
    info: createLogMethod("info"),
    warn: createLogMethod("warn"),
    error: createLogMethod("error"),
    child: (fields) => wrapLogger(log.child(fields), "plugin" in fields ? String(fields.plugin) : plugin),
    isLevelEnabled: (level) => log.isLevelEnabled?.(level) ?? true,
  };
}
