import { expect } from "chai";
import { describe, it } from "mocha";
import type { LocatedIssue } from "../../diagnostics/errors.ts";
import { validateConfig } from "./validate-config.ts";

const schema = {
  type: "object",
  additionalProperties: false,
  required: ["mode"],
  properties: {
    mode: { type: "string", enum: ["strict", "lenient"] },
    uid: { type: "integer", minimum: 1, default: 1234 },
    names: { type: "array", items: { type: "string" }, default: ["kube-system"] },
    nested: {
      type: "object",
      additionalProperties: false,
      properties: { on: { type: "boolean", default: true } },
    },
  },
};

function getIssues(input: unknown, configSchema: object = schema): LocatedIssue[] {
  const result = validateConfig(configSchema, input, "/at");
  return "issues" in result ? result.issues : [];
}

describe("validateConfig(schema, input, pointer)", () => {
  it("fills in defaults in a copy of the configuration", () => {
    const input = { mode: "strict", nested: {} };
    expect(validateConfig(schema, input, "")).to.deep.equal({
      value: { mode: "strict", uid: 1234, names: ["kube-system"], nested: { on: true } },
    });
    expect(input).to.deep.equal({ mode: "strict", nested: {} });
  });

  it("returns a new copy of the defaults each time", () => {
    const optional = { type: "object", properties: { names: schema.properties.names } };
    for (const input of [undefined, {}]) {
      const result = validateConfig(optional, input, "") as { value: { names: string[] } };
      result.value.names.push("changed");
      expect(validateConfig(optional, input, "")).to.deep.equal({
        value: { names: ["kube-system"] },
      });
    }
  });

  const misfits: Record<string, [input: unknown, pointer: string, message: string]> = {
    "an unknown key": [
      { mode: "strict", uidd: 1 },
      "/at/uidd",
      'unknown key "uidd" (did you mean "uid"?); known keys: mode, uid, names, nested',
    ],
    "an unknown key without a similar one": [
      { mode: "strict", "a/b": 1 },
      "/at/a~1b",
      'unknown key "a/b"; known keys: mode, uid, names, nested',
    ],
    "a value that is not in the list": [
      { mode: "strikt" },
      "/at/mode",
      'must be one of "strict", "lenient" (did you mean "strict"?)',
    ],
    null: [{ mode: "strict", uid: null }, "/at/uid", "has no value; it must be integer"],
    "a number below the minimum": [{ mode: "strict", uid: 0 }, "/at/uid", "must be >= 1"],
    "a number in a list of strings": [
      { mode: "strict", names: ["a", 1] },
      "/at/names/1",
      "must be string, not number: put it in quotes",
    ],
    "a missing configuration": [undefined, "/at", '"mode" is missing'],
    "a function": [{ mode: () => "strict" }, "/at", "must be plain data, without functions and class instances"],
  };
  for (const [what, [input, pointer, message]] of Object.entries(misfits)) {
    it(`reports ${what}`, () => {
      expect(getIssues(input)).to.deep.equal([{ code: "GW_CONFIG_INVALID", pointer, message }]);
    });
  }

  it("reports all errors in a configuration", () => {
    const issues = getIssues({ uid: "1", extra: 1, names: [2] });
    expect(issues.map(({ pointer }) => pointer)).to.have.members(["/at", "/at/uid", "/at/extra", "/at/names/0"]);
  });

  it("uses the errorMessage of the schema for values and keys", () => {
    const host = { type: "string", pattern: "[.]", errorMessage: "must be a host" };
    const hosts = { type: "object", propertyNames: host, additionalProperties: host };
    const issues = getIssues({ a: "b.c" }, hosts);
    const issue = { code: "GW_CONFIG_INVALID", message: "must be a host" };
    expect(issues).to.deep.equal([{ ...issue, pointer: "/at/a" }]);
    expect(getIssues({ "b.c": "a" }, hosts)).to.deep.equal([{ ...issue, pointer: "/at/b.c" }]);
  });

  it("reports an unknown key if the schema has no keys", () => {
    const empty = { type: "object", additionalProperties: false };
    expect(getIssues({ a: 1 }, empty)[0]?.message).to.equal('unknown key "a"; it has no keys');
  });

  it("reports a default that does not match the schema", () => {
    const property = { type: "array", items: { type: "string" }, default: [1] };
    const broken = { type: "object", additionalProperties: false, properties: { a: property } };
    expect(getIssues(undefined, broken)).to.have.length(1);
  });

  it("throws for an invalid schema, even without a configuration", () => {
    for (const a of [{ type: "text" }, { typ: "string" }, { enum: "a" }, "string"]) {
      const invalid = { type: "object", properties: { a } };
      expect(() => validateConfig(invalid, undefined, ""), JSON.stringify(a)).to.throw();
    }
  });

  it("accepts two schemas with the same $id", () => {
    for (const uid of [1, 2]) {
      const made = {
        $id: "https://example.com/x",
        type: "object",
        properties: { a: { const: uid } },
      };
      expect(validateConfig(made, { a: uid }, "")).to.deep.equal({ value: { a: uid } });
      expect(validateConfig(made, { a: uid }, "")).to.deep.equal({ value: { a: uid } });
    }
  });
});
