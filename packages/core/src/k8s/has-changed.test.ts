import { expect } from "chai";
import { describe, it } from "mocha";
import { toFrozenData } from "../json/freeze.ts";
import { hasChanged } from "./has-changed.ts";

type Pair = [name: string, left: unknown, right: unknown];

function differs(before: unknown, after: unknown): boolean {
  return hasChanged({ oldObject: { spec: before, status: 1 }, object: { spec: after, status: 2 } }, ({ spec }) => spec);
}

describe("hasChanged(request, select)", () => {
  it("is true for a request with only one object, even if the field is absent", () => {
    const object: { spec?: string } = {};
    expect(hasChanged({ object, oldObject: null }, ({ spec }) => spec)).to.equal(true);
    expect(hasChanged({ object: null, oldObject: object }, ({ spec }) => spec)).to.equal(true);
  });

  const equalPairs: Pair[] = [
    ["equal nested values", { a: [{ b: 1 }] }, toFrozenData({ a: [{ b: 1 }] })],
    ["reordered keys", { a: 1, b: 2 }, { b: 2, a: 1 }],
    ["null and an absent value", null, undefined],
    ["null and an absent key", { a: { b: null, constructor: null } }, { a: {} }],
  ];
  for (const [name, left, right] of equalPairs) {
    it(`is false for ${name}`, () => {
      expect([differs(left, right), differs(right, left)]).to.deep.equal([false, false]);
    });
  }

  const differentPairs: Pair[] = [
    ["a changed nested value", { a: [{ b: 1 }] }, { a: [{ b: 2 }] }],
    ["an added key", { a: 1 }, { a: 1, b: 1 }],
    ["a reordered list", [1, 2], [2, 1]],
    ["an extra null in a list", [1], [1, null]],
    ["a list and an object", [], {}],
    ["a number and its string form", 1, "1"],
    ...[{}, [], "", 0, false].map((empty): Pair => [`${JSON.stringify(empty)} and an absent value`, empty, undefined]),
  ];
  for (const [name, left, right] of differentPairs) {
    it(`is true for ${name}`, () => {
      expect([differs(left, right), differs(right, left)]).to.deep.equal([true, true]);
    });
  }

  it("handles a nesting depth of 10,000", () => {
    const nest = (leaf: number): unknown => JSON.parse(`${"[".repeat(10_000)}${leaf}${"]".repeat(10_000)}`);
    expect([differs(nest(1), nest(1)), differs(nest(1), nest(2))]).to.deep.equal([false, true]);
  });

  it("throws for class instances such as a Set or a Promise", () => {
    expect(() => differs(new Set([1]), new Set([2]))).to.throw("cannot compare an instance of Set");
    expect(() => differs([Promise.resolve(1)], [Promise.resolve(2)])).to.throw("an instance of Promise");
  });
});
