import { AsyncLocalStorage } from "node:async_hooks";
import { interceptLogger, type Logger } from "../../../diagnostics/logger.ts";

/** Set during a review of the self-test. Holds a key for each level at which a plugin has already logged. */
export const selfTestLogKeys = new AsyncLocalStorage<Set<string>>();

export function isInSelfTest(): boolean {
  return selfTestLogKeys.getStore() !== undefined;
}

/**
 * Returns a logger for plugins. During the self-test, it writes only one line per plugin and level, marked with
 * `selfTest: true`. Otherwise, a plugin whose backend is down would log the same error for every sample.
 *
 * @param plugin - the `plugin` field of the logger's lines, or empty if they have none
 */
export function limitSelfTestLog(log: Logger, plugin = ""): Logger {
  return interceptLogger(
    log,
    (level, line) => {
      const loggedKeys = selfTestLogKeys.getStore();
      const key = `${level} ${plugin}`;
      if (loggedKeys?.has(key)) return;
      loggedKeys?.add(key);
      const target = loggedKeys === undefined ? log : log.child({ selfTest: true });
      Reflect.apply(target[level], target, line);
    },
    (fields) => limitSelfTestLog(log.child(fields), "plugin" in fields ? String(fields.plugin) : plugin),
  );
}
