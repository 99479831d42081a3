import type { OtherCheckout } from "../other-checkout.ts";
import { compareCpu } from "./compare.ts";
import type { MeasureOptions } from "./measure.ts";
import { fiveMutators, oneMutator, oneValidator } from "./scenarios.ts";
import { createBareVariant, createGatewrightVariant } from "./variants.ts";

const SCENARIOS = [oneValidator, oneMutator, fiveMutators];

/**
 * Compares Gatewright with a bare server and another commit. Returns Markdown tables.
 *
 * @param filter - selects the scenarios whose whole IDs match this regular expression
 */
export async function benchCpu(
  other: OtherCheckout | undefined,
  filter: string | undefined,
  options: MeasureOptions,
): Promise<string> {
  const scenarios = SCENARIOS.filter(({ id }) => new RegExp(`^(?:${filter ?? ".*"})$`).test(id));
  if (scenarios.length === 0)
    throw new Error(`No job matches. Choose from: ${SCENARIOS.map(({ id }) => id).join(", ")}.`);
  const tables: string[] = [];
  for (const scenario of scenarios) {
    const variants = other ? [createGatewrightVariant(`Gatewright at ${other.name}`, { checkout: other.folder })] : [];
    // The bare server's constant patch only matches that of one mutator.
    if (scenario !== fiveMutators) variants.push(createBareVariant());
    tables.push(await compareCpu(scenario.title, scenario, variants, options));
  }
  return tables.join("\n");
}

/** Measures the cost of optional features. Returns a Markdown table. */
export function benchFeatures(other: OtherCheckout | undefined, options: MeasureOptions): Promise<string> {
  const variants = [
    createGatewrightVariant("without the watchdog", { feature: "no-watchdog" }),
    createGatewrightVariant("with 100 idle plugins", { feature: "idle-plugins" }),
    createGatewrightVariant("with the inspector", { feature: "inspector" }),
  ];
  if (other) {
    variants.push(
      createGatewrightVariant(`with the inspector at ${other.name}`, { checkout: other.folder, feature: "inspector" }),
    );
  }
  return compareCpu("Optional features, with one mutator", oneMutator, variants, options);
}
