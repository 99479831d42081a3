// The fractions of the event loop's idle and busy time that refill the budget. Busy time counts for less, because a
// server with a low CPU limit spends much of it waiting for the CPU.
const IDLE_SHARE = 0.01;
const BUSY_SHARE = 0.002;

/** The most CPU time that can be saved up. */
const BURST_MS = 250;

/** A review counts as `denied` if a plugin has denied the request or has failed. */
export type Verdict = "allowed" | "denied";

/**
 * Limits the CPU time spent on recording, so that a busy server skips most reviews. Each verdict has its own token
 * bucket, so a burst of allowed requests leaves time for the denials among them.
 */
export class CpuBudget {
  readonly #remainingMs: Record<Verdict, number> = { allowed: BURST_MS, denied: BURST_MS };
  #lastUtilization = performance.eventLoopUtilization();

  hasTimeFor(verdict: Verdict): boolean {
    return this.#remainingMs[verdict] > 0;
  }

  /** Credits the time that has passed since the last refill. */
  refill(): void {
    const now = performance.eventLoopUtilization();
    const idleCreditMs = (now.idle - this.#lastUtilization.idle) * IDLE_SHARE;
    const busyCreditMs = (now.active - this.#lastUtilization.active) * BUSY_SHARE;
    this.deduct("allowed", -idleCreditMs - busyCreditMs);
    this.deduct("denied", -idleCreditMs - busyCreditMs);
    this.#lastUtilization = now;
  }

  /** Runs `work` and deducts its CPU time. Wall-clock time would include the time that other processes use. */
  spend(verdict: Verdict, work: () => void): void {
    const usageBefore = process.cpuUsage();
    try {
      work();
    } finally {
      const { user, system } = process.cpuUsage(usageBefore);
      this.deduct(verdict, (user + system) / 1_000);
    }
  }

  deduct(verdict: Verdict, milliseconds: number): void {
    // Cap the debt too, so that recording resumes soon after one slow review.
    this.#remainingMs[verdict] = Math.min(BURST_MS, Math.max(-BURST_MS, this.#remainingMs[verdict] - milliseconds));
  }
}
