import { expect } from "chai";
import { describe, it } from "mocha";
import { createSampleFields, type Schema } from "./sample-fields.ts";

describe("createSampleFields(schema)", () => {
  const text = { type: "string" };

  it("returns spec and the required fields, except metadata", () => {
    const properties = { metadata: { type: "object" }, spec: { type: "object" }, status: { type: "object" }, a: text };
    expect(createSampleFields({ required: ["metadata", "a"], properties })).to.deep.equal({ a: "example", spec: {} });
  });

  const cases: [string, Schema, unknown][] = [
    ["a default", { type: "boolean", default: true }, true],
    ["an enum", { type: "string", enum: ["a", "b"] }, "a"],
    ["a pattern", { type: "string", pattern: "^https?://" }, "https://example.com"],
    ["a pattern that only Go accepts", { type: "string", pattern: "(?i)^e" }, "example"],
    ["a format", { type: "string", format: "date" }, "2030-01-01"],
    ["a minimum length", { type: "string", minLength: 9 }, "examplexx"],
    ["a maximum length", { type: "string", maxLength: 2 }, "ex"],
    ["an exclusive minimum", { type: "integer", minimum: 5, exclusiveMinimum: true }, 6],
    ["a maximum", { type: "integer", maximum: 0 }, 0],
    ["a list that cannot be empty", { type: "array", minItems: 1, items: text }, ["example"]],
    ["a map that cannot be empty", { minProperties: 1, additionalProperties: text }, { example: "example" }],
    ["alternatives", { properties: { a: text, b: text }, oneOf: [{ required: ["b"] }, {}] }, { b: "example" }],
  ];
  for (const [name, spec, value] of cases) {
    it(`returns a valid value for ${name}`, () => {
      expect(createSampleFields({ properties: { spec } })).to.deep.equal({ spec: value });
    });
  }
});
