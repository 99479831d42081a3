import { copyWithDigits } from "@gatewright/core/cluster";
import { expect } from "chai";
import { describe, it } from "mocha";
import { parsePage } from "./parse-objects.ts";

describe("parsePage(text)", () => {
  const parseItems = (...items: string[]) =>
    (parsePage(`{"metadata":{"a":{}},"items":[${items.join()}],"kind":"List"}`) as { items: object[] }).items;

  it("keeps the digits of each item, whatever the strings before it contain", () => {
    const texts = [String.raw`{"a":"}]\"{\\","b":[{}]}`, '{"id":9007199254740992}', '{"id":9007199254740993}'];
    const items = parseItems(...texts);
    expect(items).to.deep.equal(texts.map((text) => JSON.parse(text) as unknown));
    expect(items.map((item) => JSON.stringify(copyWithDigits(item)))).to.deep.equal(texts);
  });

  it("parses an item with the greatest nesting depth that an API server accepts", () => {
    expect(parseItems(`{"a":${"[".repeat(10_000)}9007199254740993${"]".repeat(10_000)}}`)).to.have.length(1);
  });
});
