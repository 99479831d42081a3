import { afterEach } from "mocha";

export interface StoppedClock {
  /** Moves the clock forward. Timers don't notice. */
  advance(milliseconds: number): void;
  /** Acts like code that blocks the event loop for this long. It really blocks only until a 1 ms timer is due. */
  block(milliseconds: number): void;
}

afterEach(() => void Reflect.deleteProperty(performance, "now"));

/**
 * Stops `performance.now()` until the end of the current test, so that a busy machine doesn't look like a slow plugin,
 * an overloaded server or a missed deadline.
 *
 * @param options.runsWhileIdle - lets time pass while the event loop waits, for code that polls the clock
 */
export function stopClock({ runsWhileIdle = false } = {}): StoppedClock {
  const getIdleTime = () => (runsWhileIdle ? performance.nodeTiming.idleTime : 0);
  let offset = Math.ceil(performance.now() - getIdleTime());
  // `mock.method` would keep a stack trace for each of the many calls.
  performance.now = () => offset + getIdleTime();
  return {
    advance: (milliseconds) => void (offset += milliseconds),
    block(milliseconds) {
      offset += milliseconds;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2);
    },
  };
}
