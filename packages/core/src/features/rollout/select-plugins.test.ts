import { expect } from "chai";
import * as fc from "fast-check";
import { describe, it } from "mocha";
import {
  anyRollout,
  listEnforced,
  type Request,
  type Rollout,
  type Run,
  requests,
  rollOut,
  selects,
  type Webhook,
} from "../../../test/rollout-model.ts";

const RUNS = { seed: 155, numRuns: Number(process.env["ROLLOUTS"] ?? 300) };

const toName = ({ plugin }: Run) => plugin;
const toLabel = ({ plugin, options, hook }: Run) => `${plugin} ${options}, hook ${hook}`;
const count = (labels: readonly string[], label: string) => labels.filter((other) => other === label).length;
const keepShared = (a: readonly string[], b: readonly string[]) => a.filter((label) => b.includes(label));

const listAll = (webhooks: readonly Webhook[]) =>
  webhooks.flatMap(({ selector, listings }) =>
    listings.map((listing) => ({ ...listing, selector, plugin: `${listing.plugin} ${listing.isEnforced}` })),
  );
type Listed = ReturnType<typeof listAll>[number];

/** Returns whether a release changes a plugin's API version, or leaves it open whether its effects are meant. */
function mayFail({ from, to, edits }: Rollout, request: Request): boolean {
  // A swap of selectors can change the version of a plugin for a namespace.
  if (edits.length === 1 && !/version|swap two selectors|and the selector|widen/.test(String(edits))) return false;
  const [before, after] = [listAll(from), listAll(to)];
  const added = after.filter((b) => !before.some((a) => a.plugin === b.plugin && a.options === b.options));
  return before.some(({ plugin }) => {
    const [old = [], next = []] = [before, after].map((listings) =>
      listings.filter((other) => other.plugin === plugin),
    );
    const differs = (field: "options" | "selector") =>
      new Set([old, next].map((listings) => String(listings.map((listing) => String(listing[field])).sort()))).size > 1;
    const hasMoved = old.some((a) => next.some((b) => a.options === b.options && a.selector !== b.selector));
    const changesBoth = differs("options") && (differs("selector") || hasMoved);
    // Any new listing may be the replacement for one that is gone, and so may one that now gets its requests.
    const successors = changesBoth ? after : next.length < old.length ? [...next, ...added] : next;
    const hasOtherVersion = old.some((a) => successors.some((b) => new Set([...a.versions, ...b.versions]).size > 1));
    return hasOtherVersion || (changesBoth && isUnclear(old, next, request));
  });
}

/** Returns whether a replica can't tell from a call if a listing is for the request, or if another call runs it too. */
function isUnclear(old: readonly Listed[], next: readonly Listed[], request: Request): boolean {
  const hasCondition = ({ selector }: Listed) => selector.includes("urgent");
  return old.some((expected) => {
    if (!/(mutator|guard) true/.test(expected.plugin) || !selects(expected.selector, request)) return false;
    // A replica knows the namespace's name, and that the call's selector has matched.
    const alike = requests.filter(
      (other) => other.namespace === request.namespace && selects(expected.selector, other),
    );
    const isPossible = (listing: Listed) =>
      hasCondition(listing) || alike.some((other) => selects(listing.selector, other));
    const isCertain = ({ selector }: Listed) => alike.every((other) => selects(selector, other));
    const changed = next.filter((listing) => listing.options !== expected.options && isPossible(listing));
    const mayRepeat = expected.plugin.startsWith("guard") && old.filter(isPossible).length > 1;
    return changed.some((listing) => mayRepeat || !isCertain(listing));
  });
}

describe("a rollout in which old and new replicas get the calls of the old webhooks", function () {
  this.timeout(600_000);

  it("skips no plugin, repeats no side effect, mutates with no other options, and fails only if it must", async () => {
    const property = fc.property(anyRollout, async (rollout) => {
      for (const [request, results] of await rollOut(rollout)) {
        const [before, after] = [listEnforced(rollout.from, request), listEnforced(rollout.to, request)];
        const [oldLabels, newLabels] = [before.map(toLabel), after.map(toLabel)];
        for (const { runs, hasFailed } of results) {
          const labels = runs.map(toLabel);
          const context = `${JSON.stringify(request)} ran [${labels.join()}]`;
          if (hasFailed) expect(mayFail(rollout, request), `${context}, and failed`).to.equal(true);
          if (!hasFailed) {
            expect(runs.map(toName), context).to.include.members(keepShared(before.map(toName), after.map(toName)));
            expect(labels, context).to.include.members(keepShared(oldLabels, newLabels));
          }
          for (const label of labels.filter((text) => text.startsWith("mutator "))) {
            expect([...oldLabels, ...newLabels], context).to.include(label);
          }
          for (const label of labels.filter((text) => text.startsWith("guard "))) {
            const limit = Math.max(count(oldLabels, label), count(newLabels, label));
            expect(count(labels, label), `${context}: ${label}`).to.be.at.most(limit);
          }
        }
      }
    });
    await fc.assert(property, RUNS);
  });

  it("skips no plugin with another key, and no listing in a simple change", async () => {
    const property = fc.property(anyRollout, async (rollout) => {
      const isSimple = rollout.edits.length === 1 && /rename|reorder|change the selector/.test(String(rollout.edits));
      const format = isSimple ? toLabel : toName;
      for (const [request, results] of await rollOut(rollout, "another secret")) {
        const [before, after] = [listEnforced(rollout.from, request), listEnforced(rollout.to, request)];
        const shared = keepShared(before.map(format), after.map(format));
        for (const { runs } of results.filter(({ hasFailed }) => !hasFailed)) {
          expect(runs.map(format), JSON.stringify(request)).to.include.members(shared);
        }
      }
    });
    await fc.assert(property, { ...RUNS, numRuns: RUNS.numRuns / 3 });
  });

  for (const plugin of ["mutator", "guard", "validator"] as const) {
    it(`runs both listings of a ${plugin} if their options change, and one of their webhooks is renamed`, async () => {
      const listIn = (name: string, options: number): Webhook => ({
        name,
        selector: "all",
        listings: [{ plugin, options, versions: ["v1"], isEnforced: true }],
      });
      const rollout = { from: [listIn("a", 1), listIn("b", 2)], to: [listIn("a", 11), listIn("c", 12)], edits: [] };
      for (const { runs, hasFailed } of [...(await rollOut(rollout)).values()].flat()) {
        expect([hasFailed, new Set(runs.map(({ options }) => options % 10))]).to.deep.equal([false, new Set([1, 2])]);
      }
    });
  }
});
