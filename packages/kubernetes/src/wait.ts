import { setTimeout } from "node:timers/promises";

/** Resolves after the given milliseconds, or when the signal aborts. Node's own promise rejects in that case. */
export function sleep(milliseconds: number, signal: AbortSignal, { ref = true } = {}): Promise<void> {
  return setTimeout(milliseconds, undefined, { signal, ref }).catch(() => {});
}

interface RunOptions {
  /** Time before the first sync. By default, it starts synchronously. */
  initialDelayMs?: number;
  /** Whether the wait between two syncs keeps the process alive. @default true */
  ref?: boolean;
}

/** Repeats a sync until shutdown, like `wait.Until` in client-go. Two syncs never overlap. */
export interface SyncLoop {
  /**
   * Runs the loop, and resolves when its last sync has finished.
   *
   * @param sync - handles its own errors, and returns the milliseconds until the next sync
   */
  run(sync: () => Promise<number>, options?: RunOptions): Promise<void>;
  /** Starts the next sync now, or as soon as the current one has finished. */
  wake(): void;
}

/** Creates a loop that stops when `signal` aborts. */
export function createSyncLoop(signal: AbortSignal): SyncLoop {
  let wakeUp = new AbortController();
  const wake = () => wakeUp.abort();
  signal.addEventListener("abort", wake, { once: true });
  return {
    wake,
    async run(sync, { initialDelayMs, ref = true } = {}) {
      if (initialDelayMs !== undefined && !signal.aborted) await sleep(initialDelayMs, wakeUp.signal, { ref });
      while (!signal.aborted) {
        // Replace the controller before the sync, so that a change during the sync triggers another one.
        wakeUp = new AbortController();
        const delayMs = await sync();
        await sleep(delayMs, wakeUp.signal, { ref });
      }
    },
  };
}
