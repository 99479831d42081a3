import type { Certificate } from "../certificate.ts";
import { type Schedule, sendLoad } from "../load.ts";
import { reviewSizes, SMALL_REVIEW } from "../reviews.ts";
import type { ServerProcess } from "../server-process.ts";
import { checkServer } from "./check-server.ts";
import type { Scenario } from "./scenarios.ts";
import type { Variant } from "./variants.ts";

export interface MeasureOptions extends Schedule {
  readonly certificate: Certificate;
  readonly warmUp: boolean;
  readonly log: (line: string) => void;
}

export interface Result {
  readonly variant: Variant;
  /** CPU time per review in each round, keyed by the name of the size. */
  readonly microseconds: Record<string, number[]>;
  /** Peak RSS of each process. */
  readonly megabytes: number[];
}

/** A running server of one variant. */
interface Target {
  readonly server: ServerProcess;
  readonly url: string;
  readonly result: Result;
  /** CPU time per review under the latest load, which determines the size of the next one. */
  secondsPerReview: number;
}

export const FIRST_PORT = 19_443;

/** The number of rounds with the same processes and hash seed. `startServer` explains the seed. */
const ROUNDS_PER_PROCESS = 3;

/** Enough for a first estimate of a server's speed. */
const CALIBRATION_REVIEWS = 200;

/** Two reviews for each of `sendLoad`'s 16 connections. */
const MIN_REVIEWS = 32;

/** Measures CPU time and peak memory. All servers get their load at once, because a machine's speed keeps changing. */
export async function measure(
  scenario: Scenario,
  variants: readonly Variant[],
  options: MeasureOptions,
): Promise<Result[]> {
  const { certificate, rounds, log } = options;
  const results = variants.map((variant): Result => ({ variant, microseconds: {}, megabytes: [] }));
  for (let roundsDone = 0; roundsDone < rounds; roundsDone += ROUNDS_PER_PROCESS) {
    log(`${scenario.title}, ${roundsDone} of ${rounds} rounds done: ${variants.map(({ name }) => name).join(", ")}`);
    const targets: Target[] = [];
    try {
      for (const [index, result] of results.entries()) {
        const server = await result.variant.start({
          ...certificate,
          scenario,
          port: FIRST_PORT + index,
          hashSeed: roundsDone + 1,
        });
        const url = `https://127.0.0.1:${server.port}/${scenario.phase}/pods.gatewright.dev?timeout=10s`;
        targets.push({ server, url, result, secondsPerReview: 0 });
        await checkServer(url, result.variant, scenario);
      }
      await runRounds(targets, { ...options, rounds: Math.min(ROUNDS_PER_PROCESS, rounds - roundsDone) });
    } finally {
      for (const { server } of targets) await server.stop();
    }
  }
  return results;
}

async function runRounds(targets: readonly Target[], { rounds, seconds, warmUp, log }: MeasureOptions): Promise<void> {
  if (warmUp) {
    log("  warming up");
    await loadAll(targets, SMALL_REVIEW, ({ result }) => result.variant.warmUpReviews);
  }
  // Size each load so that the servers finish together. A load with a time limit would abandon the reviews in flight
  // but count their CPU time, which penalizes slow servers.
  const getReviewCount = ({ secondsPerReview }: Target) =>
    Math.max(MIN_REVIEWS, Math.round(seconds / targets.length / secondsPerReview));
  for (const { name, body } of reviewSizes) {
    log(`  measuring ${name}`);
    await loadAll(targets, body, () => CALIBRATION_REVIEWS);
    // Discard one round while the heap adapts to the new size.
    if (warmUp) await loadAll(targets, body, getReviewCount);
    for (let round = 0; round < rounds; round++) {
      await loadAll(targets, body, getReviewCount);
      for (const { result, secondsPerReview } of targets) {
        (result.microseconds[name] ??= []).push(secondsPerReview * 1e6);
      }
    }
  }
  for (const { result, server } of targets) result.megabytes.push(server.peakMegabytes());
}

/** Sends load to all targets at once, and updates their `secondsPerReview`. */
async function loadAll(
  targets: readonly Target[],
  body: string,
  getReviewCount: (target: Target) => number,
): Promise<void> {
  await Promise.all(
    targets.map(async (target) => {
      const cpuSecondsBefore = target.server.cpuSeconds();
      const reviews = await sendLoad({ url: target.url, body, reviews: getReviewCount(target) });
      // Linux reports CPU time in ticks of 10 ms, and a result of zero would make the next load endless.
      target.secondsPerReview = Math.max(0.01, target.server.cpuSeconds() - cpuSecondsBefore) / reviews;
    }),
  );
}
