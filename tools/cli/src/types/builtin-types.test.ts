import { expect } from "chai";
import { describe, it } from "mocha";
import { findBuiltinType } from "./builtin-types.ts";
import type { Schema } from "./schema.ts";

const text: Schema = { type: "string" };
const quantities: Schema = { type: "object", additionalProperties: { "x-kubernetes-int-or-string": true } };
const resources = (properties: Record<string, Schema>): Schema => ({
  type: "object",
  properties: { limits: quantities, requests: quantities, claims: claims(["name"]), ...properties },
});
const claims = (required: string[]): Schema => ({
  type: "array",
  items: { type: "object", required, properties: { name: text, request: text } },
});
const toleration = (properties: Record<string, Schema>): Schema => ({
  type: "object",
  properties: { key: text, operator: text, value: text, effect: text, ...properties },
});
const tolerationSeconds: Schema = { type: "integer" };

describe("findBuiltinType(schema)", () => {
  it("recognizes a copy of a type, with or without its enums", () => {
    const effect = { ...text, enum: ["PreferNoSchedule", "NoSchedule", "NoExecute"] };
    expect(findBuiltinType(toleration({ tolerationSeconds }))).to.equal("Toleration");
    expect(findBuiltinType(toleration({ tolerationSeconds, effect }))).to.equal("Toleration");
    expect(findBuiltinType(resources({}))).to.equal("ResourceRequirements");
  });

  const others: Record<string, Schema> = {
    "all fields but one": toleration({}),
    "a different enum": toleration({ tolerationSeconds, effect: { ...text, enum: ["Allow", "Deny"] } }),
    "an enum where the type allows any string": toleration({ tolerationSeconds, key: { ...text, enum: ["a"] } }),
    "a missing nested field": resources({
      claims: { type: "array", items: { type: "object", required: ["name"], properties: { name: text } } },
    }),
    "an extra field": resources({ burst: quantities }),
    "a field of another type": resources({ limits: { type: "object", additionalProperties: { type: "boolean" } } }),
    "a field that can be null": resources({ limits: { ...quantities, nullable: true } }),
    "an optional field that the type requires": resources({ claims: claims([]) }),
    "unknown fields": { ...resources({}), "x-kubernetes-preserve-unknown-fields": true },
    "a required field that is optional in the type": { ...resources({}), required: ["limits"] },
    "only a name and a value": {
      type: "object",
      required: ["name"],
      properties: { name: { type: "string" }, value: { type: "string" } },
    },
    "only a few of the fields": { type: "object", properties: { limits: quantities } },
  };
  for (const [name, schema] of Object.entries(others)) {
    it(`returns undefined for a schema with ${name}`, () => expect(findBuiltinType(schema)).to.equal(undefined));
  }
});
