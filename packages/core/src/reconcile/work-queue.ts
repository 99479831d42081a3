import { setImmediate } from "node:timers/promises";
import type { Clock } from "../cluster/clock.ts";

/**
 * A queue of keys, such as the names of objects to reconcile. Each key is in the queue only once. Two workers never
 * process the same key at the same time.
 */
export interface WorkQueue {
  /** Queues a key. A key that is being worked on is queued again afterwards. */
  add(key: string): void;
  /** Queues a key with low priority. While other keys wait, keys with low priority get only every second turn. */
  addLast(key: string): void;
  /** Queues a key after a delay, unless an earlier time is already set. */
  addAfter(key: string, milliseconds: number): void;
  /**
   * Queues a key whose work failed, after a delay that doubles with each failure.
   *
   * @returns the number of earlier failures in a row
   */
  retry(key: string): number;
  /**
   * Resets the number of failures of a key whose work succeeded.
   *
   * @returns the number of earlier failures in a row
   */
  forget(key: string): number;
  /** Returns the number of waiting keys. */
  depth(): number;
  /** Resolves when the signal has aborted and no work is running. */
  ended(): Promise<void>;
}

export interface WorkQueueOptions {
  /** Processes one key. Up to `concurrency` calls run at the same time. The function must never reject. */
  readonly work: (key: string) => Promise<void>;
  readonly concurrency: number;
  readonly clock: Clock;
  /** No new work starts after this signal aborts. */
  readonly signal: AbortSignal;
}

/**
 * Milliseconds until the first retry of an object that could not be reconciled. The delay doubles with each further
 * failure.
 */
const BACKOFF_MS = 5;
// client-go's `DefaultTypedControllerRateLimiter` waits up to 1,000 s, and allows only ten retries a second for all
// keys. Here, only a retry notices that RBAC was fixed or the API server recovered: there's no periodic resync.
const MAX_BACKOFF_MS = 60_000;
/**
 * Maximum duration of Node's timers, in milliseconds: 24 days. A longer delay is cut to this value, so the key is only
 * processed early.
 */
const MAX_DELAY_MS = 2 ** 31 - 1;

/** Starts a queue and the workers that process its keys, like client-go's workqueue (util/workqueue). */
export function startWorkQueue({ work, concurrency, clock, signal }: WorkQueueOptions): WorkQueue {
  // A Set preserves the order, and contains each key once.
  const first = new Set<string>();
  const last = new Set<string>();
  const dirty = new Set<string>();
  const active = new Set<string>();
  const running = new Set<Promise<void>>();
  const delayed = new Map<string, number>();
  const failures = new Map<string, number>();

  const depth = () => first.size + last.size;
  let isLowPriorityTurn = false;
  const take = (): string | undefined => {
    // The lists take turns, so that a user with constant changes does not delay the objects of others.
    const keys = (isLowPriorityTurn && last.size > 0) || first.size === 0 ? last : first;
    isLowPriorityTurn = keys === first;
    const [key] = keys;
    if (key !== undefined) keys.delete(key);
    return key;
  };
  const run = async (): Promise<void> => {
    // Gives other work of the server a turn between two keys.
    await setImmediate();
    const key = signal.aborted ? undefined : take();
    if (key === undefined) return;
    active.add(key);
    await work(key);
    active.delete(key);
    if (dirty.delete(key)) first.add(key);
  };
  const fill = (): void => {
    // Each running worker has a key, or is about to take one.
    while (running.size < concurrency && running.size - active.size < depth() && !signal.aborted) {
      const task = run().finally(() => {
        running.delete(task);
        fill();
      });
      running.add(task);
    }
  };
  const add = (key: string): void => {
    if (active.has(key)) dirty.add(key);
    else {
      last.delete(key);
      first.add(key);
      fill();
    }
  };
  const addAt = async (key: string, at: number): Promise<void> => {
    await clock.delay(at - clock.now(), signal);
    // An earlier time may have replaced this one.
    if (delayed.get(key) !== at) return;
    delayed.delete(key);
    add(key);
  };
  const addAfter = (key: string, milliseconds: number): void => {
    const at = clock.now() + Math.min(milliseconds, MAX_DELAY_MS);
    if (at >= (delayed.get(key) ?? Number.POSITIVE_INFINITY)) return;
    delayed.set(key, at);
    void addAt(key, at);
  };
  return {
    add,
    addLast(key) {
      if (active.has(key) || first.has(key)) return;
      last.add(key);
      fill();
    },
    addAfter,
    retry(key) {
      const before = failures.get(key) ?? 0;
      failures.set(key, before + 1);
      addAfter(key, Math.min(BACKOFF_MS * 2 ** before, MAX_BACKOFF_MS));
      return before;
    },
    forget(key) {
      const before = failures.get(key) ?? 0;
      failures.delete(key);
      return before;
    },
    depth,
    async ended() {
      await Promise.all(running);
    },
  };
}
