import { expect } from "chai";
import { describe, it } from "mocha";
import { findBuiltinType } from "./builtin-types.ts";
import type { Schema } from "./schema.ts";

const quantities: Schema = { type: "object", additionalProperties: { "x-kubernetes-int-or-string": true } };
const resources = (properties: Record<string, Schema>): Schema => ({
  type: "object",
  properties: { limits: quantities, requests: quantities, ...properties },
});
const claims = (required: string[]): Schema => ({
  type: "array",
  items: { type: "object", required, properties: { name: { type: "string" } } },
});

describe("findBuiltinType(schema)", () => {
  it("recognizes a copy of a type, also from an older Kubernetes", () => {
    expect(findBuiltinType(resources({ claims: claims(["name"]) }))).to.equal("ResourceRequirements");
    expect(findBuiltinType(resources({}))).to.equal("ResourceRequirements");
  });

  const others: Record<string, Schema> = {
    "a field of its own": resources({ burst: quantities }),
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
    it(`recognizes nothing in a schema with ${name}`, () => expect(findBuiltinType(schema)).to.equal(undefined));
  }
});
