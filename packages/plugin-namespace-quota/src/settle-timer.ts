/** How long to allow for a new object to reach the caches of all API servers. */
const SETTLE_MS = 2_000;

/**
 * Times the wait after an object's creation. If the caller's clock is behind that of the API server that stored it, a
 * new object's `creationTimestamp` is in the future, so the wait starts when the timer first sees that timestamp.
 */
export class SettleTimer {
  /** The start of the wait for each recent `creationTimestamp`. Timestamps are whole seconds, so there are few. */
  readonly #startTimes = new Map<number, number>();

  /** Returns the milliseconds that are left to wait for an object, or 0. `now` must always be from one clock. */
  getRemainingMs(createdAt: number, now: number): number {
    const isRecent = (time: number) => time > now - SETTLE_MS;
    for (const timestamp of this.#startTimes.keys()) {
      if (!isRecent(timestamp)) this.#startTimes.delete(timestamp);
    }
    if (!isRecent(createdAt)) return 0;
    const startTime = this.#startTimes.get(createdAt) ?? Math.min(createdAt, now);
    this.#startTimes.set(createdAt, startTime);
    return Math.max(0, startTime + SETTLE_MS - now);
  }
}
