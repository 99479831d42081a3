import { expect } from "chai";
import * as fc from "fast-check";
import { describe, it } from "mocha";
import { matchesGlob } from "./glob.ts";

describe("matchesGlob(pattern, text)", () => {
  it("treats only * as a wildcard, and matches the whole string", async () => {
    expect(matchesGlob("a.c", "abc")).to.be.false;
    expect(matchesGlob("a*b*b", "ab")).to.be.false;
    const patterns = fc.array(fc.constantFrom("a", "b", "*"), { maxLength: 6 });
    const text = fc.array(fc.constantFrom("a", "b"), { maxLength: 8 });
    await fc.assert(
      fc.property(patterns, text, (pattern, letters) => {
        const expected = new RegExp(`^${pattern.join("").replaceAll("*", ".*")}$`);
        const written = letters.join("");
        expect(matchesGlob(pattern.join(""), written)).to.equal(expected.test(written));
      }),
    );
  });
});
