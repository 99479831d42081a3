/**
 * Selects the plugins for a call that another version has registered:
 *
 * 1. Each plugin that the call expects runs, wherever this version has put it. One that is gone is skipped.
 * 2. What's new in the call's own webhook runs too, but a plugin with effects only if its selectors surely match.
 * 3. A plugin fails if it needs another API version, or if it has effects and may not be meant for the request.
 *
 * A plugin has effects if it mutates, or declares side effects. Selectors surely match if the call's own selectors and
 * the namespace's name imply them. The other calls for the same request can reach replicas of either version.
 * `select-plugins.test.ts` checks these rules in a model of random rollouts.
 */
import { matchesRule } from "../../k8s/rule.ts";
import { matchesInAnyVersion } from "../../review/version-mismatch.ts";
import type { Phase } from "../../webhook/endpoint.ts";
import {
  findPredecessors,
  hasSameRules,
  isSameEntry,
  isSamePlugin,
  type Listing,
  type OwnListing,
} from "./listings.ts";
import type { RecordedCall } from "./record.ts";
import type { RequestFacts } from "./request-facts.ts";
import { covers, inNamespace, isDisjoint, type Selectors } from "./selectors.ts";

/** One call, and the listings of both versions in its phase. */
export interface ComparedCall {
  readonly phase: Phase;
  readonly call: RecordedCall;
  /** This version's webhook with the call's name or path. */
  readonly home: RecordedCall | undefined;
  readonly registered: readonly Listing[];
  readonly own: readonly OwnListing[];
  /**
   * False if the two versions' hashes have different keys. A listing with effects then counts as unchanged, or renewing
   * the certificate could cause an outage.
   */
  readonly canCompareOptions: boolean;
}

export interface Selected {
  /** The plugins to run, in their configured order. */
  readonly listings: readonly OwnListing[];
  /** Those that have effects, and may not be meant for the request. */
  readonly unclear: readonly OwnListing[];
  /** Those that need another API version. */
  readonly mismatched: readonly OwnListing[];
}

export function selectPlugins(compared: ComparedCall, request: RequestFacts): Selected {
  return new Selection(compared, request).select();
}

class Selection {
  readonly #compared: ComparedCall;
  readonly #request: RequestFacts;
  /** Selectors that surely match the request. */
  readonly #known: Selectors;
  /** The listings that may be for the request. */
  readonly #registered: readonly Listing[];
  /** The listings that may be for some of the call's requests. */
  readonly #own: readonly OwnListing[];
  readonly #predecessors: ReadonlyMap<OwnListing, Listing>;
  readonly #chosen = new Set<OwnListing>();
  readonly #unclear: OwnListing[] = [];
  readonly #mismatched: OwnListing[] = [];

  constructor(compared: ComparedCall, request: RequestFacts) {
    const wantsResource = ({ rules, call }: Listing): boolean =>
      rules.some((rule) =>
        call.matchPolicy === "Exact" ? matchesRule(rule, request.requested) : matchesInAnyVersion(rule, request.sent),
      );
    const [registered, own] = [compared.registered.filter(wantsResource), compared.own.filter(wantsResource)];
    this.#compared = compared;
    this.#request = request;
    this.#known = request.namespace === undefined ? compared.call : inNamespace(compared.call, request.namespace);
    this.#registered = registered.filter((old) => this.#maySelect(old));
    this.#own = own.filter(({ call }) => this.#overlap(call, compared.call, request.keepsLabels));
    // Every call for the request must find the same pairs for a plugin, so they don't depend on its selectors.
    const names = new Set(compared.call.plugins.map(({ name }) => name));
    const isExpected = ({ name }: Listing): boolean => names.has(name);
    const canPair = (a: Listing, b: Listing): boolean => isSamePlugin(a, b) && this.#overlap(a.call, b.call, true);
    this.#predecessors = findPredecessors(registered.filter(isExpected), own.filter(isExpected), canPair);
  }

  select(): Selected {
    const expected = this.#registered.filter((old) => old.call === this.#compared.call && this.#matches(old));
    for (const listing of expected) this.#addSuccessors(listing);
    this.#addNew();
    const listings = this.#own.filter((mine) => this.#chosen.has(mine));
    return { listings, unclear: this.#unclear, mismatched: this.#mismatched };
  }

  #addSuccessors(expected: Listing): void {
    const isUnchanged = (mine: Listing): boolean => mine.options === expected.options;
    // An unchanged mutator still runs in a namespace that it now excludes, because old replicas may require its change.
    const own = this.#own.filter(
      (mine) => isSamePlugin(mine, expected) && (isUnchanged(mine) || this.#maySelect(mine)),
    );
    const available = own.filter((mine) => !this.#isLeftToOtherCall(mine, expected));
    const successor = own.find((mine) => this.#predecessors.get(mine) === expected);
    // With the same options, a run does what an old replica would do. With matching selectors, what a new one will.
    const isMeant = (mine: Listing): boolean => isUnchanged(mine) || this.#surelySelects(mine);
    for (const mine of own) if (!this.#hasEffects(mine) && isMeant(mine) && this.#matches(mine)) this.#chosen.add(mine);

    const unchanged = [successor ?? [], available].flat().filter(isUnchanged);
    const main = unchanged.find((mine) => this.#matches(mine)) ?? unchanged[0] ?? successor;
    if (main === undefined) {
      // The listing is gone, unless another one has taken over its requests.
      for (const mine of available) this.#addReplacement(mine, expected);
    } else if (isMeant(main) || (this.#hasEffects(main) && !this.#compared.canCompareOptions)) {
      this.#addParts(
        expected,
        available.filter((mine) => isSameEntry(mine, main)),
      );
    } else {
      // The listing may also have been divided among several.
      for (const mine of own) if (mine === main || !this.#predecessors.has(mine)) this.#addReplacement(mine, expected);
    }
  }

  #addReplacement(mine: OwnListing, expected: Listing): void {
    // Mutators are idempotent, but another call for the same plugin could repeat a side effect.
    const mayRepeat =
      this.#hasSideEffects(mine) && this.#registered.some((old) => old !== expected && isSamePlugin(old, expected));
    this.#add(mine, { isSafe: this.#surelySelects(mine) && !mayRepeat });
  }

  /** Adds the parts of one entry. It has several if its hooks are split by API version. */
  #addParts(expected: Listing, parts: readonly OwnListing[]): void {
    const countRules = (listings: readonly Listing[]): number =>
      listings.flatMap(({ rules }) => rules).filter((rule) => matchesRule(rule, this.#request.sent)).length;
    // A part for another version is a new hook, unless fewer hooks than before get this request.
    const hasLostHook = countRules(parts) < countRules([expected]);
    const wasSplit = this.#registered.some((other) => isOtherPart(other, expected));
    for (const mine of parts.filter((part) => hasLostHook || this.#matches(part))) {
      // If the parts have changed, another call may run the same hook.
      this.#add(mine, { isSafe: !(wasSplit && this.#hasSideEffects(mine) && !hasSameRules(mine, expected)) });
    }
  }

  /** Returns whether the API server surely also makes another call, which stands for this listing. */
  #isLeftToOtherCall(mine: OwnListing, expected: Listing): boolean {
    const other = this.#predecessors.get(mine);
    if (other === undefined || other === expected) return false;
    // A part that has changed may have gained the expected hooks.
    if (isOtherPart(other, expected) && !hasSameRules(other, mine)) return false;
    return covers(other.call, mine.call) || this.#surelySelects(other);
  }

  #addNew(): void {
    const { home } = this.#compared;
    const mismatches: OwnListing[] = [];
    for (const mine of this.#own.filter((listing) => listing.call === home && this.#maySelect(listing))) {
      // A plugin that any call expects hasn't been added, but moved.
      const isNew = !this.#registered.some((old) => isSamePlugin(old, mine));
      const isMeant = this.#surelySelects(mine);
      if (!(this.#hasEffects(mine) ? isNew && isMeant : isNew || isMeant)) continue;
      if (this.#matches(mine)) this.#chosen.add(mine);
      else if (isNew) mismatches.push(mine);
    }
    // A new plugin for another API version may be the replacement for those that are gone.
    if (this.#chosen.size === 0) for (const mine of mismatches) this.#add(mine, { isSafe: true });
  }

  /** @param options - `isSafe` is whether the listing's effects, if it has any, are known to be right */
  #add(mine: OwnListing, { isSafe }: { isSafe: boolean }): void {
    if (!this.#matches(mine)) this.#mismatched.push(mine);
    else if (isSafe || !this.#hasEffects(mine)) this.#chosen.add(mine);
    else this.#unclear.push(mine);
  }

  /** Returns whether a listing selects the request in the API version in which it was sent. */
  #matches({ rules }: Listing): boolean {
    return rules.some((rule) => matchesRule(rule, this.#request.sent));
  }

  #surelySelects({ call }: Listing): boolean {
    return covers(this.#request.usesNamespaceSelector ? call : { ...call, namespaceSelector: [] }, this.#known);
  }

  #maySelect({ call }: Listing): boolean {
    return this.#overlap(call, this.#known, this.#request.keepsLabels);
  }

  #overlap(a: Selectors, b: Selectors, hasSameLabels: boolean): boolean {
    return (
      !(this.#request.namespace !== undefined && isDisjoint(a.namespaceSelector, b.namespaceSelector)) &&
      !(hasSameLabels && isDisjoint(a.objectSelector, b.objectSelector))
    );
  }

  #hasEffects(mine: OwnListing): boolean {
    return this.#hasSideEffects(mine) || (mine.isApplied && this.#compared.phase === "mutate");
  }

  #hasSideEffects({ isApplied, plugin }: OwnListing): boolean {
    return isApplied && plugin[this.#compared.phase]?.sideEffects !== "None";
  }
}

/** Returns whether two registered listings look like different hooks of one entry. */
function isOtherPart(a: Listing, b: Listing): boolean {
  return isSamePlugin(a, b) && a.options === b.options && !hasSameRules(a, b);
}
