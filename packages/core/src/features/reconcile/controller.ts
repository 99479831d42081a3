import { toLoggableError } from "../../webhook/running-plugin.ts";
import type { Clock } from "../cluster/clock.ts";
import { formatKey, type KeySource } from "./keys.ts";
import type { ReconcileMetrics, ResultLabel } from "./metrics.ts";
import { createLeadershipLostError, reconcileObject } from "./reconcile-object.ts";
import type { ReconcilingPlugin, WatchedCache } from "./watched-caches.ts";
import { WorkQueue } from "./work-queue.ts";

/**
 * Calls one plugin's `reconcile.handle` for existing and changed objects, while this server holds the plugin's Lease.
 */
export interface Controller {
  /** Returns the number of objects that wait in the queue. */
  depth(): number;
  /** Aborts running calls and starts no new ones. Resolves when all calls have ended. */
  end(): Promise<void>;
}

export interface ControllerOptions {
  readonly plugin: ReconcilingPlugin;
  readonly keys: KeySource;
  readonly caches: readonly WatchedCache[];
  readonly metrics: ReconcileMetrics;
  readonly clock: Clock;
  /** Returns whether this server still holds the plugin's Lease. */
  isHeld(): boolean;
}

/** Starts to reconcile the objects of one plugin: all existing objects, and then each object that changes. */
export function startController(options: ControllerOptions): Controller {
  const { plugin, keys, caches, metrics, clock, isHeld } = options;
  const labels = { plugin: plugin.name };
  const countResult = (result: ResultLabel) => metrics.total.inc({ ...labels, result });
  const leadership = new AbortController();
  const { signal } = leadership;

  const work = async (key: string): Promise<void> => {
    const log = plugin.log.child({ object: formatKey(key) });
    const startedAt = clock.now();
    metrics.active.inc(labels);
    try {
      const requeueSeconds = await reconcileObject(plugin, key, caches, { signal, isHeld });
      countResult(requeueSeconds > 0 ? "requeue_after" : "success");
      const failures = queue.forget(key);
      if (failures > 0) log.info({ failures }, "reconciled after failures");
      const seconds = requeueSeconds || plugin.reconcile.everySeconds;
      if (seconds) queue.addAfter(key, seconds * 1_000);
    } catch (error) {
      const err = toLoggableError(plugin, error);
      if (signal.aborted) {
        log.debug({ err }, "reconcile was aborted");
        return;
      }
      countResult("error");
      const earlierFailures = queue.retry(key);
      // Warn only about the first failure in a row, because the retries would flood the log.
      log[earlierFailures === 0 ? "warn" : "debug"]({ err }, "reconcile failed; retrying");
    } finally {
      metrics.active.dec(labels);
      metrics.seconds.inc(labels, (clock.now() - startedAt) / 1_000);
    }
  };

  const { maxConcurrentReconciles: concurrency = 1 } = plugin.reconcile;
  const queue = new WorkQueue({ work, concurrency, clock, signal });
  const unsubscribe = keys.subscribe((key) => queue.add(key));
  // Most existing objects are already up to date, so don't make new changes wait behind them.
  for (const key of keys.list()) queue.addLowPriority(key);
  return {
    depth: () => queue.depth(),
    end() {
      unsubscribe();
      const reason = createLeadershipLostError(`plugin "${plugin.name}" continued`);
      // Abort in the plugin's context, because the signal's listeners are plugin code.
      plugin.run(() => leadership.abort(reason));
      return queue.waitForWorkers();
    },
  };
}
