import { copyWithDigits } from "@gatewright/core/cluster";
import { expect } from "chai";
import { describe, it } from "mocha";
import { parseObjects } from "./parse-objects.ts";

describe("parseObjects(text, key)", () => {
  const parseItems = (...items: string[]) =>
    (parseObjects(`{"metadata":{"a":{}},"items":[${items.join()}],"kind":"List"}`, "items") as { items: object[] })
      .items;

  it("keeps the digits of each item, whatever the strings before it contain", () => {
    const texts = [String.raw`{"a":"}]\"{\\","b":[{}]}`, '{"id":9007199254740992}', '{"id":9007199254740993}'];
    const items = parseItems(...texts);
    expect(items).to.deep.equal(texts.map((text) => JSON.parse(text) as unknown));
    expect(items.map((item) => JSON.stringify(copyWithDigits(item)))).to.deep.equal(texts);
  });

  it("returns the same numbers as JSON.parse for integers that round to the same number", () => {
    const text = '{"groupId":3234567890123456789,"userId":3234567890123456790}';
    expect(parseObjects(text)).to.deep.equal(JSON.parse(text));
  });

  it("doesn't give a list item the integer of a neighbour that was removed in place", () => {
    const object = parseObjects('{"ids":[3234567890123456789,3234567890123456790]}') as { ids: number[] };
    object.ids.shift();
    expect(() => copyWithDigits(object))
      .to.throw("several integers")
      .with.property("status", 422);
  });

  it("parses an item with the greatest nesting depth that an API server accepts", () => {
    expect(parseItems(`{"a":${"[".repeat(10_000)}9007199254740993${"]".repeat(10_000)}}`)).to.have.length(1);
  });
});
