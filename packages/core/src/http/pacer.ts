/** How long each paced request runs before the next one starts, unless one finishes sooner, in milliseconds. */
const HEAD_START_MS = 1;

/** How long pacing lasts at most, in milliseconds. */
const MAX_DURATION_MS = 30_000;

/** Number of requests over which their cost is averaged. */
const SAMPLE_SIZE = 100;

/** Below this average cost in milliseconds, even 600 requests at once finish within a probe's timeout of 3 s. */
const CHEAP_MS = 3;

/**
 * Spaces out expensive requests. A handler that does its work after an `await` looks cheap when it starts, so the
 * limiter would start hundreds in one time slice. Pacing caps the throughput, so it ends once requests are cheap again.
 *
 * `now` is a value of `performance.now()`, and `busyTime` is how long the event loop has been busy, in milliseconds.
 */
export class Pacer {
  #pacedUntil = 0;
  #headStartEnd = 0;
  #sample = { startBusyTime: 0, requests: 0 };

  turnOn(now: number, busyTime: number): void {
    this.#pacedUntil = now + MAX_DURATION_MS;
    this.#sample = { startBusyTime: busyTime, requests: 0 };
  }

  canStart(now: number): boolean {
    return now >= this.#headStartEnd;
  }

  recordStart(now: number): void {
    if (now < this.#pacedUntil) this.#headStartEnd = now + HEAD_START_MS;
  }

  recordFinish(busyTime: number): void {
    this.#headStartEnd = 0;
    if (++this.#sample.requests < SAMPLE_SIZE) return;
    if (busyTime - this.#sample.startBusyTime < SAMPLE_SIZE * CHEAP_MS) this.#pacedUntil = 0;
    this.#sample = { startBusyTime: busyTime, requests: 0 };
  }
}
