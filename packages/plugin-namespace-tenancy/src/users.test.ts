import { expect } from "chai";
import { describe, it } from "mocha";
import { formatNames, quoteName } from "./users.ts";

describe("quoteName(name)", () => {
  it("truncates a name of more than 100 characters", () => {
    const longest = "a".repeat(100);
    expect(quoteName(longest)).to.equal(`"${longest}"`);
    expect(quoteName(`${longest}b`)).to.equal(`"${longest}"... (101 characters)`);
  });
});

describe("formatNames(names)", () => {
  it("quotes names that could add a line to a message", () => {
    expect(formatNames(["group:devs", "bob\nError: x"])).to.equal('group:devs, "bob\\nError: x"');
  });

  it("lists five names, and counts the others", () => {
    const names = ["a", "b", "c", "d", "e", "f", "g"];
    expect(formatNames(names.slice(0, 5))).to.equal("a, b, c, d, e");
    expect(formatNames(names)).to.equal("a, b, c, d, e and 2 more");
  });
});
