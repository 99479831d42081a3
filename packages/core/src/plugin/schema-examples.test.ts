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

  it("can come from a Standard Schema", async () => {
    const config = z.object({ max: z.number().meta({ examples: [3] }) });
    const plugin = definePlugin({ name: "counts", config, validate });
    expect(await getError(plugin({} as never))).to.include("; for example max: 3 [");
  });
});
