/** The probability with which an interval should contain the true median. */
const CONFIDENCE = 0.9;

/** The values of each round. Rounds are independent, but the values within one come from the same process. */
type Samples = readonly (readonly number[])[];

export interface Estimate {
  readonly median: number;
  readonly low: number;
  readonly high: number;
}

/** Returns the median. For an even number of values, this is the mean of the two middle values. */
export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = Math.floor(sorted.length / 2);
  if (sorted.length % 2 === 1) return sorted[middle] as number;
  return ((sorted[middle - 1] as number) + (sorted[middle] as number)) / 2;
}

/**
 * Estimates the median of the rounds' medians, with a confidence interval that assumes no distribution (the sign test).
 * Up to seven rounds, the interval is their range. With fewer than five, it falls short of 90 % confidence.
 */
export function estimateValue(samples: Samples): Estimate {
  const sorted = samples.map(median).toSorted((a, b) => a - b);
  const trimmed = countTrimmed(sorted.length);
  return { median: median(sorted), low: sorted[trimmed] as number, high: sorted.at(-1 - trimmed) as number };
}

/** Estimates a ratio from pairs of values that were measured side by side. Skips rounds that have no divisors. */
export function estimateRatio(dividends: Samples, divisors: Samples): Estimate {
  return estimateValue(
    divisors.map((values, round) => values.map((divisor, turn) => (dividends[round]?.[turn] as number) / divisor)),
  );
}

/** Returns how many of the sorted values a confidence interval for their median can leave out at each end. */
function countTrimmed(count: number): number {
  // The number of values below the true median is binomially distributed.
  let probability = 0.5 ** count;
  let tail = probability;
  for (let below = 1; ; below++) {
    probability *= (count - below + 1) / below;
    tail += probability;
    if (2 * tail > 1 - CONFIDENCE) return below - 1;
  }
}

/** Formats an estimate, such as `0.84 (0.81–0.86)`. */
export function formatEstimate({ median: middle, low, high }: Estimate, digits = 2): string {
  return `${middle.toFixed(digits)} (${low.toFixed(digits)}–${high.toFixed(digits)})`;
}

/** Formats the median, the lowest and the highest value like `formatEstimate`. */
export function formatMedianAndRange(values: readonly number[], digits = 2): string {
  return formatEstimate({ median: median(values), low: Math.min(...values), high: Math.max(...values) }, digits);
}
