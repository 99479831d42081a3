import { mock } from "node:test";
import { expect } from "chai";
import * as fc from "fast-check";
import { describe, it } from "mocha";
import { parseJson, restoreDigits } from "./exact-integers.ts";
import { createPatch } from "./json-patch.ts";

function roundTrip(text: string): string {
  const { value, digits } = parseJson(text);
  restoreDigits(value, digits);
  return JSON.stringify(value);
}

describe("parseJson(text): { value, digits }", () => {
  it("distinguishes integers that JSON.parse rounds to the same number", () => {
    const ascending = [
      "-9223372036854775808",
      "-9223372036854775807",
      "-9007199254740993",
      "-9007199254740992",
      "9007199254740992",
      "9007199254740993",
      "9223372036854775806",
      "9223372036854775807",
    ];
    const descending = ascending.toReversed();
    const numbers = parseJson(`[${descending.join()}]`).value as number[];
    expect(new Set(numbers).size).to.equal(ascending.length);
    expect(numbers.toSorted((a, b) => b - a)).to.deep.equal(numbers);
  });

  it("keeps the digits of neighboring integers of both signs, and the value of safe ones", () => {
    const limits = [2n ** 53n, 2n ** 54n, 2n ** 63n - 5n].flatMap((limit) => [limit, -limit]);
    const integers = limits.flatMap((limit) => [-3n, -2n, -1n, 0n, 1n, 2n, 3n].map((offset) => limit + offset));
    const text = `[${integers.join()}]`;
    expect(roundTrip(text)).to.equal(text);
    expect(parseJson(text).value).to.include.members([Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER]);
  });

  it("does not change strings", () => {
    const text = '{"a":"[9007199254740993, \\"","b":9007199254740992,"c":9007199254740993}';
    expect(roundTrip(text)).to.equal(text);
  });

  it("finds the end of a string, whatever escapes it has", async () => {
    const string = fc.string({ unit: fc.constantFrom('"', "\\", "\n", ",", "9007199254740993") });
    await fc.assert(
      fc.property(fc.array(string), (strings) => {
        const text = `[${strings.map((item) => `${JSON.stringify(item)},9007199254740993`).join()}]`;
        expect(roundTrip(text)).to.equal(text);
      }),
    );
  });

  it("returns the same as JSON.parse for integers that overflow", () => {
    const { value, digits } = parseJson(`[1${"0".repeat(400)},2${"0".repeat(400)}]`);
    expect(value).to.deep.equal([Infinity, Infinity]);
    expect(digits.size).to.equal(0);
  });
});

describe("parseJson(text): limits", () => {
  it("hashes no number, because a user can choose integers that collide in a Map or a Set", () => {
    const text = "[9007199254740993,-9223372036854775807,1234567890123456]";
    const spies = [mock.method(Map.prototype, "set"), mock.method(Set.prototype, "add")];
    try {
      expect(roundTrip(text)).to.equal(text);
    } finally {
      for (const spy of spies) spy.mock.restore();
    }
    const keys = spies.flatMap((spy) => spy.mock.calls.map((call): unknown => call.arguments[0]));
    expect(keys).to.include("9007199254740993");
    expect(keys.filter((key) => typeof key === "number" || typeof key === "bigint")).to.deep.equal([]);
  });

  it("leaves numbers with an exponent to JSON.parse", () => {
    expect(parseJson("[1e0000000000000000002,9007199254740993]").value).to.deep.equal([100, 9007199254740992]);
  });
});

describe("restoreDigits(value, digits)", () => {
  it("keeps the exponent of a huge number, also in a patch", () => {
    expect(roundTrip("[1e308,-1e21]")).to.equal("[1e+308,-1e+21]");
    expect(JSON.stringify(createPatch({}, { a: [1e308] }, new Map()))).to.include("[1e+308]");
  });
});
