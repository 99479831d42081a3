import { expect } from "chai";
import * as fc from "fast-check";
import { describe, it } from "mocha";
import { splitPage } from "./split-page.ts";

describe("splitPage(json)", () => {
  it("agrees with JSON.parse, whatever the strings contain and however the page is formatted", async () => {
    const run = fc.tuple(fc.constantFrom('"', "\\", "{", "}", "[", "]", "é", "a"), fc.constantFrom(1, 2, 31, 63, 70));
    const text = fc
      .array(run, { maxLength: 5 })
      .map((runs) => runs.map(([unit, count]) => unit.repeat(count)).join(""));
    const object = fc.dictionary(text, fc.oneof(text, fc.array(text), fc.jsonValue()), { maxKeys: 3 });
    const pages = fc.record({ kind: text, items: fc.array(object, { maxLength: 4 }), metadata: object });
    await fc.assert(
      fc.property(pages, fc.nat(1), (page, indent) => {
        const json = JSON.stringify(page, undefined, indent);
        const split = splitPage(Buffer.from(json));
        const items = split?.items?.map((item) => JSON.parse(item.toString()) as unknown);
        expect({ ...split, items }).to.deep.equal(JSON.parse(json));
      }),
      { seed: 1, numRuns: 300 },
    );
  });

  it("returns no items if they are null", () => {
    expect(splitPage(Buffer.from('{"items":null}'))).to.deep.equal({ items: [] });
  });

  it("returns undefined for a page that is cut off anywhere", () => {
    const json = Buffer.from(`{"items":[{"a":"${"b".repeat(70)}"},{"c":[{}]}],"kind":"List"}`);
    for (let length = 0; length < json.length; length++)
      expect(splitPage(json.subarray(0, length))).to.equal(undefined);
  });
});
