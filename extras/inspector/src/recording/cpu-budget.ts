// The fractions of the event loop's idle and busy time that refill the budget. Busy time counts for less, because a
// server with a low CPU limit spends much of it waiting for the CPU.
const IDLE_SHARE = 0.01;
const BUSY_SHARE = 0.002;

/** The most CPU time that can be saved up. */
const BURST_MS = 250;

/** A token bucket that limits the CPU time spent on recording, so that a busy server skips most reviews. */
export class CpuBudget {
  #remainingMs = BURST_MS;
  #lastUtilization = performance.eventLoopUtilization();

  get isExhausted(): boolean {
    return this.#remainingMs <= 0;
  }

  /** Credits the time that has passed since the last refill. */
  refill(): void {
    const now = performance.eventLoopUtilization();
    const idleCreditMs = (now.idle - this.#lastUtilization.idle) * IDLE_SHARE;
    const busyCreditMs = (now.active - this.#lastUtilization.active) * BUSY_SHARE;
    this.#remainingMs = Math.min(BURST_MS, this.#remainingMs + idleCreditMs + busyCreditMs);
    this.#lastUtilization = now;
  }

  /** Runs `work` and deducts its CPU time. Wall-clock time would include the time that other processes use. */
  spend(work: () => void): void {
    const usageBefore = process.cpuUsage();
    try {
      work();
    } finally {
      const { user, system } = process.cpuUsage(usageBefore);
      const spentMs = (user + system) / 1_000;
      // Cap the debt, so that recording resumes soon after one slow review.
      this.#remainingMs = Math.max(this.#remainingMs - spentMs, -BURST_MS);
    }
  }
}
