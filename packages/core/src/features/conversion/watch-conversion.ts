import type { Logger } from "../../diagnostics/logger.ts";
import type { Sender, WatchedCall } from "../../plugin/watchdog-types.ts";
import { createCodeRunner } from "../guards/code-runner.ts";
import { getWatchdog } from "../guards/watchdog.ts";
import type { Conversion, VersionConverter } from "./define-conversion.ts";

/** Calls `convertBatch` with a conversion whose functions are monitored like a plugin's code. */
export type BatchRunner = (sender: Sender, convertBatch: (conversion: Conversion) => void) => Promise<void>;

export function createBatchRunner(conversion: Conversion, log: Logger): BatchRunner {
  const run = createCodeRunner(conversion.resource, log);
  const watchdog = getWatchdog(log);
  return async (sender, convertBatch) => {
    // Only the user's functions are watched, because our copies of a large object take longer than they do.
    const start = (watched?: WatchedCall) =>
      convertBatch(wrapConverters(conversion, (code) => run(code, { sender, watched })));
    if (watchdog === undefined) start();
    else await watchdog.isolate((onTerminated) => start(watchdog.watch(sender, onTerminated)));
  };
}

/** Returns a conversion whose functions run inside of `around`. */
function wrapConverters(conversion: Conversion, around: <T>(code: () => T) => T): Conversion {
  const versions = Object.entries(conversion.versions).map(([name, converter]): [string, VersionConverter] => [
    name,
    {
      toHub: (object) => around(() => converter.toHub(object)),
      fromHub: (object) => around(() => converter.fromHub(object)),
    },
  ]);
  return { ...conversion, versions: Object.fromEntries(versions) };
}
