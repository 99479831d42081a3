import { expect } from "chai";
import { describe, it } from "mocha";
import { measureJson } from "./measure.ts";

describe("measureJson", () => {
  it("counts the containers and values of all levels", () => {
    expect(measureJson({ a: [null, "four", { 1: 2 ** 53 }], b: null, c: {} })).to.deep.equal({
      levels: 3,
      containers: 4,
      values: 11,
      largeIntegers: 1,
      longestString: 4,
      mayHaveNumericKeys: true,
    });
  });

  it("finds the deepest branch wherever it is, and doesn't add up siblings", () => {
    const deep = [{ a: [[]] }];
    for (const index of [0, 1, 2]) expect(measureJson([[[]], null, {}].toSpliced(index, 0, deep)).levels).to.equal(5);
    expect(measureJson(null).levels).to.equal(0);
  });

  it("measures a nesting depth that would overflow the call stack", () => {
    expect(measureJson(JSON.parse("[".repeat(100_000) + "]".repeat(100_000))).levels).to.equal(100_000);
  });
});
