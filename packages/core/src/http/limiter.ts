/** Decides when reviews and conversions start. See "Concurrency and load shedding" in docs/limits.md. */
import { setImmediate } from "node:timers";
import { setTimeout as delay, setImmediate as nextTurn } from "node:timers/promises";
import { BadRequestError } from "../diagnostics/errors.ts";
import { Pacer } from "./pacer.ts";

/** The length of a *time slice*: how long requests can keep the event loop busy before new ones have to wait. */
const SLICE_MS = 20;

/** Maximum number of queued requests that start in one turn of the event loop. */
const BATCH_SIZE = 64;

/** How far requests have to overrun a time slice to turn on pacing, in milliseconds. */
const OVERRUN_MS = 200;

/** Caps the pause after a time slice, because the event loop of a busy application may never be idle. */
const MAX_PAUSE_MS = 100;

const STARTED = Promise.resolve();

/** A request's claim on a limiter. Times are on the clock of `performance.now()`. */
export interface Reservation {
  /** Estimated memory, in bytes. A running request can raise it through `Limiter.grow`. */
  bytes: number;
  /** The request is rejected if it hasn't started by this time. */
  readonly startBy: number;
  /** The reservation expires at this time, because the watchdog can terminate a request before it releases it. */
  readonly deadline: number;
}

interface QueuedRequest {
  readonly reservation: Reservation;
  start(): void;
  reject(error: Error): void;
}

/**
 * Starts requests in FIFO order while they fit into a memory budget, and pauses between time slices so that the server
 * keeps accepting connections and handling probes. A request that exceeds the whole budget runs alone.
 */
export class Limiter {
  readonly #budgetBytes: number;
  readonly #preferred: Limiter | undefined;
  #usedBytes = 0;
  /** The running requests, with the times at which they started. */
  readonly #running = new Map<Reservation, number>();
  #queue: QueuedRequest[] = [];
  /** Whether `#drain` is working through the queue. */
  #isDraining = false;
  /** When the current time slice ends, on the clock of `getBusyTime()`. */
  #sliceEnd = getBusyTime() + SLICE_MS;
  #isRenewalScheduled = false;
  /** Until this time, the preferred limiter's queue goes first. It gets as long as our last request took. */
  #yieldUntil = 0;
  readonly #pacer = new Pacer();

  /**
   * @param budgetBytes - memory for all running requests
   * @param preferred - a limiter whose queued requests get at least as much time as the requests of this one
   */
  constructor(budgetBytes: number, preferred?: Limiter) {
    this.#budgetBytes = budgetBytes;
    this.#preferred = preferred;
  }

  /**
   * Waits until a request may start. Call `release` when it has finished.
   *
   * @throws BadRequestError with status 429 if the request can't start by `reservation.startBy`
   */
  acquire(reservation: Reservation): Promise<void> {
    const now = performance.now();
    if (!this.#isDraining && this.#canStart(reservation, now)) {
      this.#reserve(reservation, now);
      this.#renewSliceInNextTurn();
      return STARTED;
    }
    return new Promise((start, reject) => {
      this.#queue.push({ reservation, start, reject });
      if (!this.#isDraining) void this.#drain();
    });
  }

  /** Adds memory to the reservation of a running request, in bytes. */
  grow(reservation: Reservation, bytes: number): void {
    reservation.bytes += bytes;
    if (this.#running.has(reservation)) this.#usedBytes += bytes;
  }

  /** Works like `grow`, but only if the memory fits into the budget. Returns whether it does. */
  tryGrow(reservation: Reservation, bytes: number): boolean {
    const fits = this.#usedBytes + bytes <= this.#budgetBytes;
    if (fits) this.grow(reservation, bytes);
    return fits;
  }

  release(reservation: Reservation): void {
    const startedAt = this.#running.get(reservation);
    if (startedAt === undefined) return;
    this.#running.delete(reservation);
    this.#usedBytes -= reservation.bytes;
    const now = performance.now();
    this.#yieldUntil = now + (now - startedAt);
    const busyTime = getBusyTime(now);
    this.#pacer.recordFinish(busyTime);
    if (busyTime > this.#sliceEnd + OVERRUN_MS) this.#pacer.turnOn(now, busyTime);
  }

  #canStart({ bytes }: Reservation, now = performance.now()): boolean {
    // Without other requests, even one that exceeds the whole budget may start.
    if (this.#usedBytes > 0 && this.#usedBytes + bytes > this.#budgetBytes) return false;
    const hasPreferredQueue = this.#preferred !== undefined && this.#preferred.#isDraining;
    if (hasPreferredQueue && now < this.#yieldUntil) return false;
    return this.#pacer.canStart(now) && getBusyTime(now) < this.#sliceEnd;
  }

  #reserve(reservation: Reservation, now: number): void {
    this.#running.set(reservation, now);
    this.#usedBytes += reservation.bytes;
    this.#pacer.recordStart(now);
  }

  /** As long as nothing is queued, each turn of the event loop gets a new slice, so short reviews never pause. */
  #renewSliceInNextTurn(): void {
    if (this.#isRenewalScheduled) return;
    this.#isRenewalScheduled = true;
    setImmediate(() => {
      this.#isRenewalScheduled = false;
      if (!this.#isDraining) this.#sliceEnd = getBusyTime() + SLICE_MS;
    });
  }

  /** Works through the queue: pauses, opens a new time slice, and starts batches of requests while they fit. */
  async #drain(): Promise<void> {
    this.#isDraining = true;
    while (this.#queue.length > 0) {
      await waitUntilIdle();
      // Immediates run in order, so the new slice begins right before the first request of the batch.
      setImmediate(() => {
        this.#dropExpired();
        this.#sliceEnd = getBusyTime() + SLICE_MS;
      });
      do {
        // Each request has its own callback, so that the watchdog can terminate one without affecting the others.
        const batchSize = Math.min(this.#queue.length, BATCH_SIZE);
        for (let index = 0; index < batchSize; index++) setImmediate(() => this.#startNext());
        await nextTurn();
      } while (this.#queue[0] !== undefined && this.#canStart(this.#queue[0].reservation));
    }
    this.#isDraining = false;
  }

  #startNext(): void {
    const next = this.#queue[0];
    const now = performance.now();
    if (next === undefined || !this.#canStart(next.reservation, now)) return;
    this.#queue.shift();
    this.#reserve(next.reservation, now);
    next.start();
  }

  /** Releases running requests that are past their deadline, and rejects queued ones that can't start in time. */
  #dropExpired(): void {
    const now = performance.now();
    for (const reservation of this.#running.keys()) if (now > reservation.deadline) this.release(reservation);
    const { expired = [], waiting = [] } = Object.groupBy(this.#queue, ({ reservation }) =>
      now > reservation.startBy ? "expired" : "waiting",
    );
    this.#queue = waiting;
    for (const { reject } of expired) {
      reject(new BadRequestError(429, "the server is overloaded: the request could not start in time"));
    }
  }
}

/** Waits until the event loop has been idle. One turn isn't enough, because libuv accepts one connection per turn. */
async function waitUntilIdle(): Promise<void> {
  const pauseEnd = performance.now() + MAX_PAUSE_MS;
  const { idleTime } = performance.nodeTiming;
  do await delay(1);
  while (performance.nodeTiming.idleTime === idleTime && performance.now() < pauseEnd);
}

/** Returns how long the event loop has been busy so far, in milliseconds. */
function getBusyTime(now = performance.now()): number {
  return now - performance.nodeTiming.idleTime;
}
