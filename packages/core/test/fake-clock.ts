// Time that passes only when a test advances it.
import type { Clock } from "../src/features/cluster/clock.ts";

/** Clock for tests. Its time passes only when a test calls `advance`. */
export interface FakeClock extends Clock {
  /** Lets time pass, and ends all delays that are due, in their order. */
  advance(milliseconds: number): Promise<void>;
  /** Returns the number of running delays. */
  waiting(): number;
}

/** Yields for a few turns of the event loop, so that running work can end or start waiting for the fake clock. */
export async function settled(): Promise<void> {
  for (let turn = 0; turn < 5; turn++) await new Promise((resolve) => setImmediate(resolve));
}

export function createFakeClock(): FakeClock {
  let now = 1_000;
  const waiting = new Set<{ at: number; wake: () => void }>();
  const findEarliest = () => [...waiting].toSorted((a, b) => a.at - b.at)[0];
  return {
    now: () => now,
    random: () => 0.5,
    delay: (milliseconds, signal) =>
      new Promise((resolve) => {
        const entry = {
          at: now + milliseconds,
          wake: () => {
            waiting.delete(entry);
            signal.removeEventListener("abort", entry.wake);
            resolve();
          },
        };
        waiting.add(entry);
        if (signal.aborted) entry.wake();
        else signal.addEventListener("abort", entry.wake);
      }),
    async advance(milliseconds) {
      const end = now + milliseconds;
      await settled();
      for (let due = findEarliest(); due !== undefined && due.at <= end; due = findEarliest()) {
        now = Math.max(now, due.at);
        due.wake();
        await settled();
      }
      now = end;
    },
    waiting: () => waiting.size,
  };
}
