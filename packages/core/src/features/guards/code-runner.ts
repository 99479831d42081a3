import { createThrottledErrorLog, type Logger } from "../../diagnostics/logger.ts";
import type { CallScope, CodeRunner } from "../../webhook/running-plugin.ts";
import { revertPollution } from "./built-ins.ts";
import { currentCode, type PluginCode } from "./current-plugin.ts";

/**
 * Creates the function that runs all code of one plugin or conversion. The code gets an async context that attributes
 * its uncaught errors to `plugin`, and any prototype pollution is reverted when it returns and when it settles.
 */
export function createCodeRunner(plugin: string, log: Logger, onError?: PluginCode["onError"]): CodeRunner {
  const logError = createThrottledErrorLog(log);
  return (code, { uid, sender, watched }: CallScope = {}) => {
    const cleanUp = () => void revertPollution(logError, sender);
    try {
      const result = currentCode.run({ plugin, onError, uid, watched }, code);
      if (result instanceof Promise) result.then(cleanUp, cleanUp);
      return result;
    } finally {
      cleanUp();
    }
  };
}
