import { expect } from "chai";
import { describe, it } from "mocha";
import { findClosestMatch, suggestKey } from "./suggest.ts";

describe("findClosestMatch(word, known): string | undefined", () => {
  it("returns the known word with the fewest changes, if it is similar enough", () => {
    const known = ["rules", "sideEffects", "handle", "apiGroups"];
    const closest = (word: string) => findClosestMatch(word, known);
    expect(["rule", "SIDEEFFECTS", "hadnle"].map(closest)).to.deep.equal(["rules", "sideEffects", "handle"]);
    expect(["matchConditions", "", "x"].map(closest)).to.deep.equal([undefined, undefined, undefined]);
  });

  it("returns the first of several equally similar words", () => {
    expect(findClosestMatch("cats", ["bats", "cat", "carts"])).to.equal("bats");
  });

  it("counts a swap of two letters as one edit", () => {
    expect(findClosestMatch("pdos", ["pods"])).to.equal("pods");
  });
});

describe("suggestKey(word, known): string", () => {
  it("returns a hint, or an empty string if no word is similar", () => {
    expect(suggestKey("rule", ["rules"])).to.equal(' (did you mean "rules"?)');
    expect(suggestKey("rule", ["handle"])).to.equal("");
  });
});
