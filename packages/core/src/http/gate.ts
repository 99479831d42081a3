import { setImmediate as nextTurn } from "node:timers/promises";
import { getHeapStatistics } from "node:v8";

/** Memory of a review that does not depend on its size, in bytes. */
const REVIEW_BYTES = 50_000;

/** Size of a large body, in bytes. Its review can block the server for some tenths of a second. */
const LARGE_BYTES = 2 ** 20;

/** Size of bodies whose reviews can take a second, in bytes. */
const SLOW_BYTES = 2 ** 16;

/**
 * Creates a function that runs a review when there is memory for it. Large reviews run one at a time, and ordinary ones
 * do not wait for them. The review calls `addMemory` with the size of its parsed objects, in bytes.
 */
export function createGates() {
  // The rest of the heap is for a large review, and for the caches of plugins.
  const ordinary = new Gate(getHeapStatistics().heap_size_limit / 4);
  const large = new Gate(0);
  let turn: Promise<unknown> = Promise.resolve();
  return async <T>(bodyBytes: number, review: (addMemory: (bytes: number) => void) => Promise<T>): Promise<T> => {
    const gate = bodyBytes > LARGE_BYTES ? large : ordinary;
    let memory = REVIEW_BYTES + bodyBytes;
    await gate.enter(memory);
    try {
      // Between two slow reviews, the server receives other requests.
      if (bodyBytes > SLOW_BYTES) await (turn = turn.then(() => nextTurn()));
      return await review((bytes) => {
        gate.add(bytes);
        memory += bytes;
      });
    } finally {
      gate.leave(memory);
    }
  };
}

/**
 * Lets reviews start while their memory fits into a budget, first come, first served. A review that needs more than the
 * whole budget runs alone.
 */
export class Gate {
  readonly #budget: number;
  #used = 0;
  readonly #waiting: { bytes: number; start(): void }[] = [];

  /** @param budget - the memory for all reviews in progress, in bytes; 0 for one review at a time */
  constructor(budget: number) {
    this.#budget = budget;
  }

  /** Waits until there is memory for a review. Call `leave` with the same number at its end. */
  enter(bytes: number): Promise<void> {
    return new Promise((start) => {
      this.#waiting.push({ bytes, start });
      this.#startNext();
    });
  }

  /** Reserves more memory for a running review. Call `leave` with the sum. */
  add(bytes: number): void {
    this.#used += bytes;
  }

  leave(bytes: number): void {
    this.#used -= bytes;
    this.#startLater();
  }

  #startNext(): void {
    const [next] = this.#waiting;
    if (next === undefined || (this.#used > 0 && this.#used + next.bytes > this.#budget)) return;
    this.#waiting.shift();
    this.#used += next.bytes;
    next.start();
    this.#startLater();
  }

  /** Starts the next review when the memory of the last one is known. Meanwhile, the server receives other requests. */
  #startLater(): void {
    if (this.#waiting.length > 0) setImmediate(() => this.#startNext());
  }
}
