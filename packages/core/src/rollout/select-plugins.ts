/**
 * Selects the plugins for a call that another version has registered:
 *
 * 1. Each plugin that the call expects runs, wherever this version has put it. One that is gone is skipped.
 * 2. What's new in the call's own webhook runs too, but a plugin with effects only if its selectors cover the call's.
 * 3. A plugin fails if it needs another API version, or if it has effects and may not be meant for the request.
 *
 * The other calls for the same request can reach replicas of either version. `select-plugins.test.ts` has a model.
 */
import { isEqualData } from "../json/values.ts";
import type { AdmissionRequest } from "../k8s/admission-review.ts";
import { getAttributes, matchesAnyRule } from "../k8s/rule.ts";
import type { Phase } from "../webhook/endpoint.ts";
import type { LoadedPlugin } from "../webhook/loaded-plugin.ts";
import { findVersionMismatches, matchesInAnyVersion, toFailingPlugin } from "../webhook/version-mismatch.ts";
import type { OwnCall, RecordedCall, RecordedPlugin } from "./record.ts";
import { covers, selectOtherNamespaces } from "./selectors.ts";

/** A plugin in one webhook of either version. */
interface Listing extends RecordedPlugin {
  readonly call: RecordedCall;
}

export interface OwnListing extends Listing, OwnCall {
  readonly plugin: LoadedPlugin;
  /** Whether the plugin changes the object, or anything else. */
  readonly hasEffects: boolean;
}

/** One call, and the listings of both versions in its phase. */
export interface ComparedCall {
  readonly phase: Phase;
  readonly call: RecordedCall;
  /** This version's webhook with the call's name or path. */
  readonly home: RecordedCall | undefined;
  readonly registered: readonly Listing[];
  readonly own: readonly OwnListing[];
}

/** The plugins to run, in their configured order. `failures` are stand-ins that fail, for those that can't run. */
export interface Selected {
  readonly listings: readonly OwnListing[];
  readonly failures: readonly OwnListing[];
}

const UNCLEAR =
  "both the plugin's options and its selectors have changed, so it may not be meant for this request: " +
  "finish the rollout, and check with gatewright status that the new webhooks are registered";

export function selectPlugins(compared: ComparedCall, request: AdmissionRequest): Selected {
  const { phase, call, home } = compared;
  const registered = compared.registered.filter((listing) => mayReceive(listing, call, request));
  const own = compared.own.filter((listing) => mayReceive(listing, call, request));
  const matches = ({ rules }: Listing): boolean => matchesAnyRule(rules, request);
  const toMismatches = (mine: OwnListing): OwnListing[] =>
    findVersionMismatches([mine.plugin], phase, request).map((plugin) => ({ ...mine, plugin }));
  const expected = registered.filter((listing) => listing.call === call && matches(listing));
  const chosen = new Set<OwnListing>();
  const failures: OwnListing[] = [];

  // Other calls can get the request in another API version.
  const listSuccessors = (listing: Listing): OwnListing[] =>
    findSuccessors(listing, filterSamePlugin(registered, listing), filterSamePlugin(own, listing), (mine) =>
      listing.call === call ? matches(mine) : true,
    );
  // With other options, an effect must be meant for this request, and no other call may repeat it.
  const isSafe = (mine: OwnListing, listing: Listing): boolean =>
    !mine.hasEffects ||
    mine.options === listing.options ||
    (covers(mine.call, call) &&
      registered.every((other) => other === listing || !listSuccessors(other).includes(mine)));
  for (const listing of expected) {
    for (const mine of listSuccessors(listing)) {
      if (!matches(mine)) failures.push(...toMismatches(mine));
      else if (isSafe(mine, listing)) chosen.add(mine);
      else failures.push({ ...mine, plugin: toFailingPlugin(mine.plugin, phase, UNCLEAR) });
    }
  }

  const added = own.filter((mine) => mine.call === home && filterSamePlugin(expected, mine).length === 0);
  // A plugin that another call expects hasn't been added, but moved here.
  const isNew = (mine: Listing): boolean => filterSamePlugin(registered, mine).length === 0;
  for (const mine of added.filter(matches)) {
    const isCovering = covers(mine.call, call);
    if (mine.hasEffects ? isNew(mine) && isCovering : isNew(mine) || isCovering) chosen.add(mine);
  }
  // A new plugin for another API version may be the replacement for those that are gone.
  if (chosen.size === 0) failures.push(...added.filter((mine) => isNew(mine) && !matches(mine)).flatMap(toMismatches));
  return { listings: own.filter((mine) => chosen.has(mine)), failures };
}

/** Returns whether a listing can be for a request of this call, perhaps in another API version. */
function mayReceive({ rules, call: its }: Listing, call: RecordedCall, request: AdmissionRequest): boolean {
  const attributes = getAttributes(request);
  // The API server ignores a `namespaceSelector` for cluster-scoped objects.
  if (attributes.isNamespaced && selectOtherNamespaces(its, call)) return false;
  return its.matchPolicy === "Exact"
    ? matchesAnyRule(rules, { ...request, resource: request.requestResource ?? request.resource })
    : rules.some((rule) => matchesInAnyVersion(rule, attributes));
}

/** A plugin that only warns can't stand in for one that is enforced, so the two count as different plugins. */
function filterSamePlugin<T extends Listing>(listings: readonly T[], { name, isApplied }: Listing): T[] {
  return listings.filter((listing) => listing.name === name && listing.isApplied === isApplied);
}

/** Returns what has become of an expected listing. Both lists have only the listings of its plugin. */
function findSuccessors(
  expected: Listing,
  registered: readonly Listing[],
  own: readonly OwnListing[],
  matches: (listing: Listing) => boolean,
): OwnListing[] {
  // Leave a listing to another call, if the API server surely makes that call too, and it's a better fit.
  const candidates = own.filter((mine) => {
    const callers = registered.filter(({ call }) => covers(call, mine.call) || covers(call, expected.call));
    const isFree = (caller: Listing): boolean => !own.some(({ options }) => options === caller.options);
    const claims = callers.filter((caller) => caller === expected || caller.options === mine.options || isFree(caller));
    return findMostAlike(claims, mine) === expected;
  });
  // With the same options, one run does what an old replica would do.
  const unchanged = candidates.filter(({ options }) => options === expected.options);
  if (unchanged.length > 0) return [findMostAlike(prefer(unchanged, matches), expected)];
  const covering = prefer(candidates, (mine) => covers(mine.call, expected.call));
  const found = prefer(covering, matches);
  // One call must not repeat an effect.
  return found.some(({ hasEffects }) => hasEffects) ? [findMostAlike(found, expected)] : found;
}

/** Returns the items that pass a test, or all of them if none does. */
function prefer<T>(items: T[], test: (item: T) => boolean): T[] {
  return items.some(test) ? items.filter(test) : items;
}

/** Tells apart the listings of a plugin that is in several webhooks. `listings` must not be empty. */
function findMostAlike<T extends Listing>(listings: readonly T[], to: Listing): T {
  const getScore = ({ options, rules, call }: Listing): number => {
    const [hasOptions, hasRules] = [options === to.options, isEqualData(rules, to.rules)];
    const hasSelectors = covers(call, to.call) && covers(to.call, call);
    // Each trait outweighs all those after it.
    const traits = [hasOptions && hasRules, hasOptions, hasSelectors, call.name === to.call.name, hasRules];
    return traits.reduce((score, trait) => 2 * score + Number(trait), 0);
  };
  return listings.reduce((best, listing) => (getScore(listing) > getScore(best) ? listing : best));
}
