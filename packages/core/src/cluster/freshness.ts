import type { Clock } from "./clock.ts";

/** After its last contact with the API server, a cache counts as current for this number of milliseconds. */
const GRACE_MS = 2_000;
/** Milliseconds after which a cache that no watch keeps current counts as stale. An API server needs this time to start. */
export const STALE_AFTER_MS = 8_000;

/** Tracks whether a cache can be trusted. All times are those of the clock, in milliseconds. */
export class Freshness {
  readonly #clock: Clock;
  /** The time until which the cache is current without a watch. */
  #until = Number.NEGATIVE_INFINITY;
  /** The time until which the last list keeps the cache current. */
  #listUntil = Number.NEGATIVE_INFINITY;
  /** The time in which the open watch keeps the cache current. */
  #watch: { readonly from: number; readonly until: number } | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Records that the cache needs no news from the API server up to a time. */
  confirm(time: number): void {
    this.#until = time + GRACE_MS;
  }

  /**
   * Records a successful list that started at `time`. The cache can serve reads, but only a watch keeps it from becoming
   * stale. Otherwise, relisting after each failed watch would hide the failure from the readiness probe.
   */
  recordList(time: number): void {
    this.#listUntil = time + GRACE_MS;
  }

  /** Records that a watch keeps the cache current between two times, unless the watch ends earlier. */
  startWatch(from: number, until: number): void {
    this.#watch = { from, until: until + GRACE_MS };
  }

  endWatch(): void {
    this.#until = Math.min(this.#getUntil(), this.#clock.now() + GRACE_MS);
    this.#watch = undefined;
  }

  /** Records that the objects in the cache are wrong. */
  invalidate(): void {
    this.endWatch();
    this.#until = Math.min(this.#until, this.#clock.now() - 1);
    this.#listUntil = Number.NEGATIVE_INFINITY;
  }

  isCurrent(): boolean {
    return this.#clock.now() <= Math.max(this.#getUntil(), this.#listUntil);
  }

  isStale(): boolean {
    return this.#clock.now() > this.#getUntil() + STALE_AFTER_MS;
  }

  #getUntil(): number {
    return this.#watch !== undefined && this.#clock.now() >= this.#watch.from ? this.#watch.until : this.#until;
  }
}
