import { expect } from "chai";
import { describe, it } from "mocha";
import { z } from "zod";
import { loadWebhooks } from "../webhook/load-webhooks.ts";
import { definePlugin, type Plugin } from "./define-plugin.ts";

const validate = { on: { "v1/pods": ["CREATE"] }, handle() {} } as const;
const report = (names: readonly string[], name: string) =>
  names.includes(name) ? [{ path: ["names", 0], message: `is ${name}` }] : [];

const lists = definePlugin({
  name: "lists",
  config: {
    type: "object",
    additionalProperties: false,
    required: ["names"],
    properties: {
      names: { type: "array", items: { type: "string" }, examples: [["*"]] },
      "limits.cpu": { type: "string", examples: ["1"] },
      size: { type: "string", examples: [1n] },
    },
  },
  checkConfig: ({ names }) => report(names, "invalid"),
  checkConflicts: ({ names }) => report(names, "taken"),
  validate,
});

const getError = (plugin: Plugin) => loadWebhooks({ "a.example.com": { plugins: [plugin] } }).catch(String);

describe("the example in an error for a plugin's options", () => {
  for (const [config, expected] of [
    [undefined, '"names" is missing; for example config: {"names":["*"]}'],
    [{ "limits.cpu": "2" }, '"names" is missing; for example names: ["*"]'],
    [{ names: "a" }, 'must be array, not string; for example names: ["*"]'],
    [{ names: ["invalid"] }, 'is invalid; for example names: ["*"]'],
    [{ names: ["taken"] }, 'is taken; for example names: ["*"]'],
    [{ names: [], "limits.cpu": [] }, 'not array; for example "limits.cpu": "1"'],
  ] as const) {
    it(`is JSON for ${JSON.stringify(config)}`, async () => {
      expect(await getError(lists(config as never))).to.include(`${expected} [GW_CONFIG_INVALID]`);
    });
  }

  it("is omitted if it isn't JSON", async () => {
    expect(await getError(lists({ names: [], size: [] } as never))).to.include("not array [GW_CONFIG_INVALID]");
  });

  it("doesn't ask for a key that the schema has renamed", async () => {
    const config = z.object({ max: z.number().meta({ examples: [3] }) }).transform(({ max }) => ({ limit: max }));
    const checkConflicts = () => [{ path: [], message: "is taken" }];
    const plugin = definePlugin({ name: "counts", config, checkConflicts, validate });
    const error = await getError(plugin({ max: 1 }));
    expect(error).to.include("is taken").and.not.include("max: 3");
  });

  it("can come from a Standard Schema", async () => {
    const config = z.object({ max: z.number().meta({ examples: [3] }) });
    const plugin = definePlugin({ name: "counts", config, validate });
    expect(await getError(plugin({} as never))).to.include("; for example max: 3 [");
  });
});
