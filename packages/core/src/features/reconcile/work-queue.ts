import { setImmediate } from "node:timers/promises";
import type { Clock } from "../cluster/clock.ts";

export interface WorkQueueOptions {
  /** Processes one key. Up to `concurrency` calls run at the same time. The function must never reject. */
  readonly work: (key: string) => Promise<void>;
  readonly concurrency: number;
  readonly clock: Clock;
  /** No new work starts after this signal aborts. */
  readonly signal: AbortSignal;
}

interface Timer {
  readonly dueAt: number;
  /** Each timer has its own signal, because adding a listener to a shared one takes linear time. */
  readonly abortController: AbortController;
}

/**
 * Milliseconds until the first retry of an object that could not be reconciled. The delay doubles with each further
 * failure.
 */
const INITIAL_BACKOFF_MS = 5;
// Much lower than client-go's 1,000 s. There's no periodic resync here, so only a retry notices that RBAC was fixed or
// the API server recovered.
const MAX_BACKOFF_MS = 60_000;
/**
 * Maximum duration of Node's timers, in milliseconds: 24 days. A longer delay is cut to this value, so the key is only
 * processed early.
 */
const MAX_DELAY_MS = 2 ** 31 - 1;

/**
 * A deduplicating queue of keys and the workers that process them, like client-go's workqueue (util/workqueue). Two
 * workers never process the same key at the same time.
 */
export class WorkQueue {
  readonly #options: WorkQueueOptions;
  readonly #highPriority = new Set<string>();
  readonly #lowPriority = new Set<string>();
  readonly #processing = new Set<string>();
  /** Keys that were added while they were being processed. */
  readonly #dirty = new Set<string>();
  readonly #workers = new Set<Promise<void>>();
  /** The timer that will queue each delayed key. */
  readonly #timers = new Map<string, Timer>();
  /** The number of consecutive failures of each key. */
  readonly #failures = new Map<string, number>();
  #isLowPriorityTurn = false;

  constructor(options: WorkQueueOptions) {
    this.#options = options;
    options.signal.addEventListener("abort", () => {
      for (const timer of this.#timers.values()) timer.abortController.abort(options.signal.reason);
      this.#timers.clear();
    });
  }

  /** Queues a key. A key that is being worked on is queued again afterwards. */
  add(key: string): void {
    if (this.#processing.has(key)) {
      this.#dirty.add(key);
      return;
    }
    this.#lowPriority.delete(key);
    this.#highPriority.add(key);
    this.#startWorkers();
  }

  /** Queues a key with low priority. While other keys wait, keys with low priority get only every second turn. */
  addLowPriority(key: string): void {
    if (this.#processing.has(key) || this.#highPriority.has(key)) return;
    this.#lowPriority.add(key);
    this.#startWorkers();
  }

  /** Queues a key after a delay, unless an earlier time is already set. */
  addAfter(key: string, delayMs: number): void {
    const { clock, signal } = this.#options;
    const dueAt = clock.now() + Math.min(delayMs, MAX_DELAY_MS);
    const existing = this.#timers.get(key);
    if (signal.aborted || (existing !== undefined && existing.dueAt <= dueAt)) return;
    existing?.abortController.abort();
    const timer = { dueAt, abortController: new AbortController() };
    this.#timers.set(key, timer);
    void this.#addWhenDue(key, timer);
  }

  /**
   * Queues a key whose work failed, after a delay that doubles with each failure.
   *
   * @returns the number of earlier failures in a row
   */
  retry(key: string): number {
    const failures = this.#failures.get(key) ?? 0;
    this.#failures.set(key, failures + 1);
    this.addAfter(key, Math.min(INITIAL_BACKOFF_MS * 2 ** failures, MAX_BACKOFF_MS));
    return failures;
  }

  /**
   * Resets the number of failures of a key whose work succeeded.
   *
   * @returns the number of earlier failures in a row
   */
  forget(key: string): number {
    const failures = this.#failures.get(key) ?? 0;
    this.#failures.delete(key);
    return failures;
  }

  /** Returns the number of waiting keys. */
  depth(): number {
    return this.#highPriority.size + this.#lowPriority.size;
  }

  /** Waits for the running work. Abort the signal first, so that no more work starts. */
  async waitForWorkers(): Promise<void> {
    await Promise.all(this.#workers);
  }

  async #addWhenDue(key: string, { dueAt, abortController: { signal } }: Timer): Promise<void> {
    const { clock } = this.#options;
    await clock.delay(Math.max(0, dueAt - clock.now()), signal);
    if (signal.aborted) return;
    this.#timers.delete(key);
    this.add(key);
  }

  #startWorkers(): void {
    while (this.#needsWorker()) {
      const worker = this.#processNext().finally(() => {
        this.#workers.delete(worker);
        this.#startWorkers();
      });
      this.#workers.add(worker);
    }
  }

  #needsWorker(): boolean {
    const { concurrency, signal } = this.#options;
    // A new worker yields before it takes a key, so some of the waiting keys already have a worker.
    const workersWithoutKey = this.#workers.size - this.#processing.size;
    return this.#workers.size < concurrency && workersWithoutKey < this.depth() && !signal.aborted;
  }

  async #processNext(): Promise<void> {
    const { work, signal } = this.#options;
    // Yield to the event loop, so that a long queue doesn't block the server's other work.
    await setImmediate();
    const key = signal.aborted ? undefined : this.#take();
    if (key === undefined) return;
    this.#processing.add(key);
    await work(key);
    this.#processing.delete(key);
    if (this.#dirty.delete(key)) this.#highPriority.add(key);
  }

  #take(): string | undefined {
    // Alternate between the priorities, so that one user's constant changes can't starve other objects.
    const useLowPriority = (this.#isLowPriorityTurn && this.#lowPriority.size > 0) || this.#highPriority.size === 0;
    this.#isLowPriorityTurn = !useLowPriority;
    const keys = useLowPriority ? this.#lowPriority : this.#highPriority;
    const [key] = keys;
    if (key !== undefined) keys.delete(key);
    return key;
  }
}
