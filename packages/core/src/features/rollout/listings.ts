/** Tells apart the listings of a plugin that is in several webhooks, and finds out which one has become which. */
import { isEqualData } from "../../json/values.ts";
import type { RunningPlugin } from "../../webhook/running-plugin.ts";
import type { OwnCall, RecordedCall, RecordedPlugin } from "./record.ts";
import { covers } from "./selectors.ts";

/** A plugin in one webhook of either version. If its hooks are split by API version, each part is a listing. */
export interface Listing extends RecordedPlugin {
  readonly call: RecordedCall;
}

export interface OwnListing extends Listing, OwnCall {
  readonly plugin: RunningPlugin;
}

/** A plugin that only warns can't stand in for one that is enforced, so the two count as different plugins. */
export function isSamePlugin(a: Listing, b: Listing): boolean {
  return a.name === b.name && a.isApplied === b.isApplied;
}

export function hasSameRules(a: Listing, b: Listing): boolean {
  return isEqualData(a.rules, b.rules);
}

/** Returns whether two listings of a plugin come from one entry of the configuration. */
export function isSameEntry({ webhook: a }: OwnListing, { webhook: b }: OwnListing): boolean {
  return (a.configuredName ?? a.name) === (b.configuredName ?? b.name);
}

/**
 * Returns the registered predecessor of each own listing that has one. No two have the same, and the most alike pairs
 * are chosen first.
 *
 * @param canPair - returns whether two listings may be for the same requests
 */
export function findPredecessors(
  registered: readonly Listing[],
  own: readonly OwnListing[],
  canPair: (old: Listing, mine: Listing) => boolean,
): Map<OwnListing, Listing> {
  const pairs = registered.flatMap((old) =>
    own.filter((mine) => canPair(old, mine)).map((mine) => ({ old, mine, likeness: getLikeness(old, mine) })),
  );
  const predecessors = new Map<OwnListing, Listing>();
  const paired = new Set<Listing>();
  for (const { old, mine } of pairs.sort((a, b) => b.likeness - a.likeness)) {
    if (paired.has(old) || predecessors.has(mine)) continue;
    paired.add(old);
    predecessors.set(mine, old);
  }
  return predecessors;
}

function getLikeness(a: Listing, b: Listing): number {
  const [hasOptions, hasRules] = [a.options === b.options, hasSameRules(a, b)];
  const hasSelectors = covers(a.call, b.call) && covers(b.call, a.call);
  // Each trait outweighs all those after it.
  const traits = [hasOptions && hasRules, hasOptions, hasSelectors, a.call.name === b.call.name, hasRules];
  return traits.reduce((score, trait) => 2 * score + Number(trait), 0);
}
