import { setTimeout as delay } from "node:timers/promises";
import { formatCause } from "../diagnostics/format-cause.ts";
import { createThrottledErrorLog, type Logger } from "../diagnostics/logger.ts";
import type { ClusterAccess } from "../plugin/cluster.ts";
import { type RunningPlugin, toLoggableError } from "../webhook/running-plugin.ts";

/** Timeout for a plugin's `ready`. It's just below the default timeout of a readiness probe, which is one second. */
const READY_TIMEOUT_MS = 900;

/**
 * Creates a function that lists the plugins that are not ready. A plugin is not ready if its `ready` function returns
 * false, throws an error or takes more than 0.9 s.
 *
 * @param getStaleReads - returns the resources of a plugin's `reads` whose cache is stale. Such a plugin is listed as
 *   `quota (cannot watch v1/pods)`
 */
export function createReadiness(
  plugins: readonly RunningPlugin[],
  getStaleReads: (access: ClusterAccess, ignoreUnserved: boolean) => string[],
): (options?: { ignoreUnserved: boolean }) => Promise<string[]> {
  // Probes share a pending call, so that calls to a hanging `ready` don't pile up.
  const pendingChecks = new Map<RunningPlugin, Promise<boolean>>();
  const errorLoggers = new Map<Logger, ReturnType<typeof createThrottledErrorLog>>();
  const callReady = async (plugin: RunningPlugin): Promise<boolean> => {
    const { definition, state, log, run } = plugin;
    try {
      return (await run(() => definition.ready?.(state))) !== false;
    } catch (error) {
      const logError = errorLoggers.get(log) ?? createThrottledErrorLog(log);
      errorLoggers.set(log, logError);
      logError({ cause: formatCause(toLoggableError(plugin, error)) }, "ready() threw an error");
      return false;
    }
  };
  const isReady = async (plugin: RunningPlugin): Promise<boolean> => {
    if (plugin.definition.ready === undefined) return true;
    let result = pendingChecks.get(plugin);
    if (result === undefined) {
      result = callReady(plugin).finally(() => pendingChecks.delete(plugin));
      pendingChecks.set(plugin, result);
    }
    return Promise.race([result, delay(READY_TIMEOUT_MS, false, { ref: false })]);
  };
  return async (options) => {
    const results = await Promise.all(plugins.map(isReady));
    return plugins.flatMap(({ name, access }, index) => {
      const stale = getStaleReads(access, options?.ignoreUnserved ?? false);
      if (stale.length > 0) return [`${name} (cannot watch ${stale.join(", ")})`];
      return results[index] ? [] : [name];
    });
  };
}
