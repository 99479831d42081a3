import { formatTable } from "../markdown.ts";
import { reviewSizes } from "../reviews.ts";
import { estimateRatio, estimateValue, formatEstimate } from "../statistics.ts";
import { getSamples, type Load, type MeasureOptions, measure, type Result } from "./measure.ts";
import type { Scenario } from "./scenarios.ts";
import { createGatewrightVariant, type Variant } from "./variants.ts";

// A turn is long enough to include its share of minor garbage collections.
const LOADS: readonly Load[] = reviewSizes.map((size) => ({
  ...size,
  clients: 16,
  turnSeconds: 0.2,
  isConcurrent: true,
}));

/**
 * Compares the CPU time and the peak memory of Gatewright with those of other servers, and with a second copy of
 * itself, which shows the noise. Returns a Markdown table.
 */
export async function compareCpu(
  title: string,
  scenario: Scenario,
  others: readonly Variant[],
  options: MeasureOptions,
): Promise<string> {
  const variants = [createGatewrightVariant(), ...others, createGatewrightVariant("a second copy (control)")];
  const results = await measure(scenario, variants, LOADS, options);
  const [gatewright, ...baselines] = results as [Result, ...Result[]];
  const header = ["Server", ...LOADS.map(({ name }) => `CPU time per review, ${name} (µs)`), "Peak memory (MB)"];
  return formatTable(title, header, [
    ...results.map(formatValues),
    ...baselines.map((baseline) => formatRatios(gatewright, baseline)),
  ]);
}

function formatValues(result: Result): string[] {
  return [result.variant.name, ...getColumns(result).map((samples) => formatEstimate(estimateValue(samples), 0))];
}

function formatRatios(result: Result, baseline: Result): string[] {
  const divisors = getColumns(baseline);
  const ratios = getColumns(result).map((samples, column) => estimateRatio(samples, divisors[column] ?? []));
  return [`Ratio: ${result.variant.name} / ${baseline.variant.name}`, ...ratios.map((ratio) => formatEstimate(ratio))];
}

function getColumns(result: Result): number[][][] {
  return [
    ...LOADS.map((load) => getSamples(result, load, (turn) => (turn.serverCpuSeconds * 1e6) / turn.reviews)),
    result.megabytes.map((peak) => [peak]),
  ];
}
