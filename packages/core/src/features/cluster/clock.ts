import { setTimeout } from "node:timers/promises";

/** Provides the time, delays and random numbers. Tests use a fake clock, so that they do not have to wait. @internal */
export interface Clock {
  /** Returns the time of a monotonic clock, in milliseconds. */
  now(): number;
  /** Resolves after the given milliseconds, or when the signal aborts. */
  delay(milliseconds: number, signal: AbortSignal): Promise<void>;
  /** Returns a random number from 0 to 1, excluding 1. */
  random(): number;
}

export const systemClock: Clock = {
  now: () => performance.now(),
  // Node.js rejects when the signal aborts, so swallow that error and resolve instead.
  delay: (milliseconds, signal) => setTimeout(milliseconds, undefined, { signal }).catch(() => {}),
  random: Math.random,
};
