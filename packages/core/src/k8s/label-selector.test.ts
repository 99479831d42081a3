import { expect } from "chai";
import { describe, it } from "mocha";
import { matchesLabelSelector, parseLabelSelector } from "./label-selector.ts";

describe("parseLabelSelector(selector): (labels) => boolean", () => {
  const labels = { app: "web", "example.com/tier": "front", empty: "" };
  const matches = (selector: string) => parseLabelSelector(selector)(labels);

  it("returns true for labels that match each requirement", () => {
    const selectors = [
      "",
      "app",
      "app=web",
      "app==web",
      "app = web , example.com/tier=front",
      "empty=",
      "app!=db",
      "missing!=db",
      "!missing",
      "app in (db, web)",
      "missing notin (a)",
    ];
    expect(selectors.filter((selector) => !matches(selector))).to.deep.equal([]);
  });

  it("returns false for other labels, and for inherited members such as toString", () => {
    const selectors = [
      "missing",
      "!app",
      "app=we",
      "app!=web",
      "missing=",
      "app in (db)",
      "missing in (a,)",
      "app notin (db,web)",
      "app=web,missing",
      "toString",
    ];
    expect(selectors.filter(matches)).to.deep.equal([]);
  });

  it("throws for an invalid selector", () => {
    for (const selector of ["=a", "a=b=c", "a,", "a in b", "a in (b c)", "-a", "!a=b", "a>1"]) {
      expect(() => matches(selector), selector).to.throw(TypeError, "is not a label selector");
    }
  });
});

describe("matchesLabelSelector(selector, labels)", () => {
  it("requires all of matchLabels and matchExpressions", () => {
    const selector = {
      matchLabels: { app: "web" },
      matchExpressions: [
        { key: "tier", operator: "NotIn", values: ["db"] },
        { key: "old", operator: "DoesNotExist" },
      ],
    } as const;
    expect(matchesLabelSelector(selector, { app: "web" })).to.equal(true);
    expect(matchesLabelSelector(selector, { app: "web", tier: "db" })).to.equal(false);
    expect(matchesLabelSelector(selector, { app: "web", old: "" })).to.equal(false);
    expect(matchesLabelSelector(selector, null)).to.equal(false);
  });

  it("returns true for an empty selector, and false without a selector", () => {
    expect(matchesLabelSelector({}, undefined)).to.equal(true);
    expect(matchesLabelSelector(undefined, { app: "web" })).to.equal(false);
    expect(matchesLabelSelector(null, { app: "web" })).to.equal(false);
    expect(matchesLabelSelector({ matchLabels: null, matchExpressions: null } as never, {})).to.equal(true);
  });
});

describe("label selectors from users", () => {
  it("matches nothing with a string or a list in the wrong place", () => {
    for (const selector of [
      { matchLabels: "a" },
      { matchLabels: ["a"] },
      { matchExpressions: [{ key: [["0"]], operator: "Exists" }] },
      { matchExpressions: [{ key: "0", operator: "In", values: "abc" }] },
    ]) {
      expect(matchesLabelSelector(selector as never, { 0: "a" }), JSON.stringify(selector)).to.equal(false);
    }
  });

  it("parses a selector with half a million requirements", () => {
    expect(parseLabelSelector(`${"a,".repeat(500_000)}b in (c, d)`)({ a: "", b: "d" })).to.equal(true);
  });
});
