import { expect } from "chai";
import { describe, it } from "mocha";
import { definePlugin, isPlugin } from "./define-plugin.ts";

const definition = {
  name: "no-host-network",
  config: {
    type: "object",
    additionalProperties: false,
    properties: { level: { type: "integer", default: 1 } },
  },
  validate: {
    on: { "v1/pods": ["CREATE"] },
    handle() {},
  },
} as const;

describe("definePlugin(definition)", () => {
  it("returns a factory that keeps the configuration as it is given, without defaults", () => {
    const factory = definePlugin(definition);
    expect(factory({ level: 2 }).config).to.deep.equal({ level: 2 });
    expect(factory().config).to.equal(undefined);
  });
});

describe("isPlugin(value): value is Plugin", () => {
  it("returns true for a plugin of another copy of core", async () => {
    const url = new URL("./define-plugin.ts?another-copy", import.meta.url);
    const other = (await import(url.href)) as { definePlugin: typeof definePlugin };
    expect(other.definePlugin).not.to.equal(definePlugin);
    expect(isPlugin(other.definePlugin(definition)())).to.equal(true);
  });
});
