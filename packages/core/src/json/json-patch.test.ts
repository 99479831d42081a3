import { deepStrictEqual } from "node:assert/strict";
import { expect } from "chai";
import * as fc from "fast-check";
import { describe, it } from "mocha";
import { applyPatch } from "../../test/json-patch.ts";
import { edit, edits, objects } from "../../test/json-trees.ts";
import { clone } from "./clone.ts";
import { parseJson } from "./exact-integers.ts";
import { freezeMutated } from "./freeze-mutated.ts";
import { createPatch, type PatchOperation } from "./json-patch.ts";

const leaves = fc.oneof(
  fc.constantFrom(null, true, false, "", "x", "/", "~1", 0, 1, -1, 1.5, 1e21),
  fc.string({ unit: "grapheme", maxLength: 3 }),
);

/** Changes a copy of the object in `text`, and returns the patch. */
function patchOf(text: string, change: (copy: object) => void): PatchOperation[] {
  const { value, digits } = parseJson(text);
  const received = value as object;
  const before = structuredClone(received);
  const copy = clone(received);
  change(copy);
  const patch = createPatch(received, freezeMutated(copy, received).object, digits);
  expect(received).to.deep.equal(before);
  return patch;
}

describe("createPatch(before, after, digits): PatchOperation[]", () => {
  it("returns a patch that turns the original into the mutated object", async () => {
    const values = fc.oneof(leaves, objects(leaves));
    await fc.assert(
      fc.property(objects(leaves), edits(values), (original, script) => {
        const text = JSON.stringify(original);
        const desired = JSON.parse(text) as object;
        edit(desired, script);
        const patch = patchOf(text, (copy) => edit(copy, script));
        const sent = JSON.parse(JSON.stringify(patch)) as PatchOperation[];
        const stored = applyPatch(JSON.parse(text) as object, sent);
        deepStrictEqual(stored, JSON.parse(JSON.stringify(desired)));
      }),
      { numRuns: 500 },
    );
  });
});

/** Integers that a double cannot hold, some of which round to the same number, and a small one. */
const literals = fc.constantFrom(
  "9007199254740993",
  "9007199254740992",
  "9223372036854775807",
  "9223372036854775806",
  "1",
);

/** Creates pairs of texts: one with numbers, and one with `n:<literal>` instead, which JavaScript does not round. */
const exactTexts = objects(
  fc.oneof(
    literals.map((literal) => `n:${literal}`),
    fc.constant("x"),
  ),
).map((tree) => {
  const exact = JSON.stringify(tree);
  return { exact, text: exact.replaceAll(/"n:(\d+)"/g, "$1") };
});

type Reviver = (key: string, value: unknown, context: { source?: string }) => unknown;

/** Returns the patch as the API server reads it, with numbers as `n:<literal>`. */
function withNumbersAsText(patch: readonly PatchOperation[]): PatchOperation[] {
  const revive: Reviver = (_key, value, { source }) => (typeof value === "number" ? `n:${source}` : value);
  return JSON.parse(JSON.stringify(patch), revive as never) as PatchOperation[];
}

describe("createPatch(before, after, digits): integers beyond 2^53", () => {
  it("preserves their exact digits", async () => {
    let large = 0;
    const scripts = edits(fc.constantFrom("new", { a: "new" }, ["new", { b: "new" }]));
    await fc.assert(
      fc.property(exactTexts, scripts, ({ exact, text }, script) => {
        const desired = JSON.parse(exact) as object;
        edit(desired, script);
        const patch = patchOf(text, (copy) => edit(copy, script));
        if (/\d{16}/.test(JSON.stringify(patch))) large++;
        const stored = applyPatch(JSON.parse(exact) as object, withNumbersAsText(patch));
        deepStrictEqual(stored, JSON.parse(JSON.stringify(desired)));
      }),
      { numRuns: 500 },
    );
    expect(large, "patches with a large integer").to.be.above(30);
  });
});
