import type { Clock } from "../clock.ts";

/** How long a cache still counts as current after its last contact with the API server. */
const GRACE_MS = 2_000;
/** How long after the grace period an unwatched cache becomes stale. This allows for an API server restart. */
export const STALE_AFTER_MS = 8_000;

/**
 * Tracks whether a cache can be trusted. A *current* cache can serve reads. A *stale* one has had no watch for so long
 * that it can make the server unready. All times are those of the clock, in milliseconds.
 */
export class Freshness {
  readonly #clock: Clock;
  /** The time until which the cache is current without a watch. */
  #expiry = Number.NEGATIVE_INFINITY;
  /** The time until which the last list keeps the cache current. */
  #listExpiry = Number.NEGATIVE_INFINITY;
  /** The interval during which the open watch keeps the cache current. */
  #watch: { readonly from: number; readonly until: number } | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Treats the cache as current until `time`, even without a watch. */
  markCurrentUntil(time: number): void {
    this.#expiry = time + GRACE_MS;
  }

  /**
   * Records a successful list that started at `time`. The cache can serve reads, but only a watch keeps it from
   * becoming stale. Otherwise, relisting after each failed watch would hide the failure from the readiness probe.
   */
  recordList(time: number): void {
    this.#listExpiry = time + GRACE_MS;
  }

  /** Records that a watch keeps the cache current between two times, unless the watch ends earlier. */
  recordWatch(from: number, until: number): void {
    this.#watch = { from, until: until + GRACE_MS };
  }

  endWatch(): void {
    this.#expiry = Math.min(this.#getExpiry(), this.#clock.now() + GRACE_MS);
    this.#watch = undefined;
  }

  /** Marks the cache as out of date immediately, without a grace period. */
  invalidate(): void {
    this.endWatch();
    // Subtract a millisecond, because a cache is still current at the time of its expiry.
    this.#expiry = Math.min(this.#expiry, this.#clock.now() - 1);
    this.#listExpiry = Number.NEGATIVE_INFINITY;
  }

  isCurrent(): boolean {
    return this.#clock.now() <= Math.max(this.#getExpiry(), this.#listExpiry);
  }

  isStale(): boolean {
    return this.#clock.now() > this.#getExpiry() + STALE_AFTER_MS;
  }

  #getExpiry(): number {
    return this.#watch !== undefined && this.#clock.now() >= this.#watch.from ? this.#watch.until : this.#expiry;
  }
}
