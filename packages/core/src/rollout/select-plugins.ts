/**
 * Selects the plugins for a call that another version has registered:
 *
 * 1. Each plugin that the call expects runs, wherever this version has put it. One that is gone is skipped.
 * 2. What's new in the call's own webhook runs too, but a plugin with effects only if its selectors cover the call's.
 * 3. A plugin fails if it needs another API version, or if it has effects and may not be meant for the request.
 *
 * A plugin has effects if it mutates, or declares side effects. The other calls for the same request can reach replicas
 * of either version. `select-plugins.test.ts` checks these rules in a model of random rollouts.
 */
import { isEqualData } from "../json/values.ts";
import type { AdmissionRequest } from "../k8s/admission-review.ts";
import { getAttributes, matchesAnyRule, matchesRule } from "../k8s/rule.ts";
import type { Phase } from "../webhook/endpoint.ts";
import { findVersionMismatches, matchesInAnyVersion, toFailingPlugin } from "../webhook/version-mismatch.ts";
import {
  findPredecessors,
  hasSameRules,
  isSameEntry,
  isSamePlugin,
  type Listing,
  type OwnListing,
} from "./listings.ts";
import type { RecordedCall } from "./record.ts";
import { covers, isDisjoint } from "./selectors.ts";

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

/** The plugins to run, in their configured order. `failures` are stand-ins that fail, for those that can't run. */
export interface Selected {
  readonly listings: readonly OwnListing[];
  readonly failures: readonly OwnListing[];
}

const UNCLEAR =
  "both the plugin's options or rules and its selectors have changed, so it may not be meant for this request: " +
  "finish the rollout, and check with gatewright status that the new webhooks are registered";

export function selectPlugins(compared: ComparedCall, request: AdmissionRequest): Selected {
  return new Selection(compared, request).select();
}

class Selection {
  readonly #compared: ComparedCall;
  readonly #request: AdmissionRequest;
  /** The listings that may be for the request. */
  readonly #registered: readonly Listing[];
  readonly #own: readonly OwnListing[];
  readonly #predecessors: ReadonlyMap<OwnListing, Listing>;
  readonly #chosen = new Set<OwnListing>();
  readonly #failures: OwnListing[] = [];

  constructor(compared: ComparedCall, request: AdmissionRequest) {
    const attributes = getAttributes(request);
    const wantsResource = ({ rules, call }: Listing): boolean =>
      call.matchPolicy === "Exact"
        ? matchesAnyRule(rules, { ...request, resource: request.requestResource ?? request.resource })
        : rules.some((rule) => matchesInAnyVersion(rule, attributes));
    const [registered, own] = [compared.registered.filter(wantsResource), compared.own.filter(wantsResource)];
    // The API server ignores a `namespaceSelector` for cluster-scoped objects.
    const overlap = (a: RecordedCall, b: RecordedCall, hasSameLabels = true): boolean =>
      !(attributes.isNamespaced && isDisjoint(a.namespaceSelector, b.namespaceSelector)) &&
      !(hasSameLabels && isDisjoint(a.objectSelector, b.objectSelector));
    // An update can match one `objectSelector` with its old labels, and another with its new ones.
    const { object, oldObject } = request;
    const keepsLabels = !object || !oldObject || isEqualData(object.metadata?.labels, oldObject.metadata?.labels);
    this.#compared = compared;
    this.#request = request;
    this.#registered = registered.filter(({ call }) => overlap(call, compared.call, keepsLabels));
    this.#own = own.filter(({ call }) => overlap(call, compared.call, keepsLabels));
    // Every call for the request must find the same pairs, so they don't depend on this one.
    this.#predecessors = findPredecessors(registered, own, (a, b) => isSamePlugin(a, b) && overlap(a.call, b.call));
  }

  select(): Selected {
    const expected = this.#registered.filter((old) => old.call === this.#compared.call && this.#matches(old));
    for (const listing of expected) this.#addSuccessors(listing);
    this.#addNew();
    return { listings: this.#own.filter((mine) => this.#chosen.has(mine)), failures: this.#failures };
  }

  #addSuccessors(expected: Listing): void {
    const own = this.#own.filter((mine) => isSamePlugin(mine, expected));
    const available = own.filter((mine) => !this.#isLeftToOtherCall(mine, expected));
    const successor = own.find((mine) => this.#predecessors.get(mine) === expected);
    const isUnchanged = (mine: Listing): boolean => mine.options === expected.options;
    // With the same options, a run does what an old replica would do. With covering selectors, what a new one will.
    const isMeant = (mine: Listing): boolean => isUnchanged(mine) || covers(mine.call, expected.call);
    for (const mine of own) if (!this.#hasEffects(mine) && isMeant(mine) && this.#matches(mine)) this.#chosen.add(mine);

    const unchanged = [successor ?? [], available].flat().filter(isUnchanged);
    const main = unchanged.find((mine) => this.#matches(mine)) ?? unchanged[0] ?? successor;
    if (main === undefined) {
      // The listing is gone, unless another one has taken over its requests.
      for (const mine of available) this.#add(mine, { isSafe: false });
    } else if (isMeant(main) || (this.#hasEffects(main) && !this.#compared.canCompareOptions)) {
      this.#addParts(
        expected,
        available.filter((mine) => isSameEntry(mine, main)),
      );
    } else {
      // The listing may also have been divided among several.
      for (const mine of own) if (mine === main || !this.#predecessors.has(mine)) this.#add(mine, { isSafe: false });
    }
  }

  /** Adds the parts of one entry. It has several if its hooks are split by API version. */
  #addParts(expected: Listing, parts: readonly OwnListing[]): void {
    const attributes = getAttributes(this.#request);
    const countRules = (listings: readonly Listing[]): number =>
      listings.flatMap(({ rules }) => rules).filter((rule) => matchesRule(rule, attributes)).length;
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
    return covers(other.call, mine.call) || covers(other.call, expected.call);
  }

  #addNew(): void {
    const { call, home } = this.#compared;
    const mismatches: OwnListing[] = [];
    for (const mine of this.#own.filter((listing) => listing.call === home)) {
      // A plugin that any call expects hasn't been added, but moved.
      const isNew = !this.#registered.some((old) => isSamePlugin(old, mine));
      const isCovering = covers(mine.call, call);
      if (!(this.#hasEffects(mine) ? isNew && isCovering : isNew || isCovering)) continue;
      if (this.#matches(mine)) this.#chosen.add(mine);
      else if (isNew) mismatches.push(mine);
    }
    // A new plugin for another API version may be the replacement for those that are gone.
    if (this.#chosen.size === 0) for (const mine of mismatches) this.#add(mine, { isSafe: true });
  }

  /** @param options - `isSafe` is whether the listing's effects, if it has any, are known to be right */
  #add(mine: OwnListing, { isSafe }: { isSafe: boolean }): void {
    const { phase } = this.#compared;
    if (!this.#matches(mine)) {
      const mismatches = findVersionMismatches([mine.plugin], phase, this.#request);
      this.#failures.push(...mismatches.map((plugin) => ({ ...mine, plugin })));
    } else if (isSafe || !this.#hasEffects(mine)) this.#chosen.add(mine);
    else this.#failures.push({ ...mine, plugin: toFailingPlugin(mine.plugin, phase, UNCLEAR) });
  }

  /** Returns whether a listing selects the request in the API version in which it was sent. */
  #matches({ rules }: Listing): boolean {
    return matchesAnyRule(rules, this.#request);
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
