import { toStandardJsonSchema } from "@valibot/to-json-schema";
import { type } from "arktype";
import { expect } from "chai";
import { describe, it } from "mocha";
import * as v from "valibot";
import { z } from "zod";
import { isEven, schemas } from "../../../test/standard-schemas.ts";
import { ConfigurationError } from "../../diagnostics/errors.ts";
import { clone } from "../../json/clone.ts";
import { loadWebhooks } from "../../webhook/load-webhooks.ts";
import { definePlugin } from "../define-plugin.ts";
import type { StandardConfigSchema } from "./config-types.ts";
import { toJsonSchema } from "./standard-schema.ts";

const validate = { on: { "v1/pods": ["CREATE"] }, handle() {} } as const;

async function load(schema: StandardConfigSchema, config: unknown): Promise<unknown> {
  const plugin = definePlugin({ name: "a", config: schema, validate })(config);
  const [webhook] = await loadWebhooks({ "a.example.com": { plugins: [plugin] } });
  return webhook?.plugins[0]?.config;
}

async function listIssues(schema: StandardConfigSchema, config: unknown): Promise<string[]> {
  try {
    await load(schema, config);
    return [];
  } catch (error) {
    if (!(error instanceof ConfigurationError)) throw error;
    return error.issues.map(({ pointer, message }) => `${pointer.replace(/.*\/plugins\/0/, "")}: ${message}`);
  }
}

for (const [library, schema] of Object.entries(schemas)) {
  describe(`config as a schema of ${library}`, () => {
    it("gives the plugin a frozen output with defaults and transforms, and leaves the input as it is", async () => {
      const input = { rules: [{ image: "^a" }], labels: { team: "x" } };
      const config = (await load(schema, input)) as z.output<typeof schemas.zod>;
      expect(clone(config)).to.deep.equal({ max: 4, rules: [{ image: /^a/g }], labels: { team: "x" } });
      expect([config, config.rules, config.rules[0]].map(Object.isFrozen)).to.deep.equal([true, true, true]);
      expect(Object.getPrototypeOf(config.labels)).to.equal(Object.prototype);
      // A frozen RegExp with the flag g would throw here.
      expect(config.rules[0]?.image.test("ab")).to.equal(true);
      expect(input).to.deep.equal({ rules: [{ image: "^a" }], labels: { team: "x" } });
    });

    it("reports the library's messages with pointers", async () => {
      const issues = await listIssues(schema, { max: 3, rules: [], labels: { "a/b": 1 } });
      const [label, max, ...others] = issues.toSorted();
      expect(label).to.match(/^\/config\/labels\/a~1b: .*string/);
      expect(max).to.match(/^\/config\/max: .*must be even/);
      expect(others).to.deep.equal([]);
    });

    it("rejects misspelled keys", async () => {
      expect(await listIssues(schema, { rules: [{ image: "a", tga: "b" }] })).to.deep.equal([
        '/config/rules/0/tga: unknown key "tga" (did you mean "tag"?); known keys: image, tag',
      ]);
    });

    it("reports the error of a transform", async () => {
      expect((await listIssues(schema, { rules: [{ image: "(" }] })).join()).to.match(
        /^\/config: the plugin's schema threw an error: Invalid regular expression/,
      );
    });

    it("has a JSON Schema of the input", () => {
      expect(toJsonSchema(schema)).to.deep.nested.include({
        required: ["rules"],
        "properties.max.default": 4,
        "properties.rules.items.properties.image.type": "string",
      });
    });
  });
}

describe("config as a Standard Schema", () => {
  it("rejects a schema without a JSON Schema", async () => {
    const [issue] = await listIssues(v.object({}) as never, {});
    expect(issue).to.match(/^: plugin "a": config .*: wrap it in toStandardJsonSchema\(\)/);
  });

  it("waits for an asynchronous check", async () => {
    const schema = z.object({ max: z.number().refine(async (count) => isEven(count), "must be even") });
    expect(await listIssues(schema, { max: 1 })).to.deep.equal(["/config/max: must be even"]);
    expect(await load(schema, { max: 2 })).to.deep.equal({ max: 2 });
  });

  it("keeps sets and URLs, and accepts keys that a transform renames", async () => {
    const schema = z
      .object({ names: z.array(z.string()).default(["a"]), host: z.string().default("b.example") })
      .transform(({ names, host }) => ({ set: new Set(names), url: new URL(`https://${host}`) }));
    const { set, url } = (await load(schema, { names: ["c"] })) as z.output<typeof schema>;
    expect([set.has("c"), url.host]).to.deep.equal([true, "b.example"]);
    expect(await load(schema, undefined)).to.have.deep.property("set", new Set(["a"]));
  });

  const text = z.string().optional();
  const tree = z.object({
    name: text,
    get children() {
      return z.array(tree).optional();
    },
  });
  const union = z.discriminatedUnion("kind", [
    z.object({ kind: z.literal("a"), a: text }),
    z.object({ kind: z.literal("b"), b: text }),
  ]);
  const item = z.object({ a: text });
  const cases: [string, StandardConfigSchema, unknown, string[]][] = [
    ["another member of a union", union, { kind: "a", b: "" }, ["/b"]],
    ["a nullable object", z.object({ x: item.nullable() }), { x: { b: "" } }, ["/x/b"]],
    ["a union of a string and an object", z.object({ x: z.literal("all").or(item) }), { x: { b: "" } }, ["/x/b"]],
    ["a recursive schema", tree, { children: [{ children: [{ nmae: "" }] }] }, ["/children/0/children/0/nmae"]],
    ["a named schema", z.object({ x: item.meta({ id: "Item" }) }), { x: { b: "" } }, ["/x/b"]],
    ["an intersection", item.and(union), { kind: "b", a: "", b: "", c: "" }, ["/c"]],
    ["the values of a record", z.record(z.string(), item), { any: { b: "" } }, ["/any/b"]],
    ["a tuple", z.object({ x: z.tuple([z.string(), item]) }), { x: ["", { b: "" }] }, ["/x/1/b"]],
    ["an object without keys", z.object({}), { constructor: "" }, ["/constructor"]],
    ["a strict object", toStandardJsonSchema(v.strictObject({})), { b: "" }, ["/b"]],
    ["open objects", z.looseObject({ x: z.unknown() }), { x: { a: 1 }, y: { b: 1 } }, []],
    ["objectWithRest", toStandardJsonSchema(v.objectWithRest({}, v.unknown())), { b: "" }, []],
    ["an index signature", type({ "a?": "string", "[string]": "unknown" }), { b: "" }, []],
  ];
  for (const [name, schema, config, pointers] of cases) {
    it(`finds ${pointers.length === 0 ? "no unknown key" : "the unknown key"} in ${name}`, async () => {
      const issues = await listIssues(schema, config);
      expect(issues.map((issue) => issue.replace(/^\/config(.*): unknown key.*/, "$1"))).to.deep.equal(pointers);
    });
  }
});
