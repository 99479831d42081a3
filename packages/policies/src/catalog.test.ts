import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import { type Policy, readPolicies } from "../test/policies.ts";

const root = join(import.meta.dirname, "..");
const policies = await readPolicies();
const { exports: exported } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as {
  exports: Record<string, unknown>;
};

describe("the catalog of policies", () => {
  for (const policy of policies) {
    const { name, plugin, example } = policy;
    it(`has a description and an example of ${name}`, () => {
      expect(plugin.definition.name).to.equal(name);
      expect(plugin.definition.description).to.match(/^[A-Z].*[^.]$/);
      const configured = (plugin as (config?: object) => Plugin)(example.config);
      expect(configured.config).to.equal(example.config);
      expect(example.denied ?? example.changed, "an example").to.have.length.above(0);
    });
  }

  it("exports all policies in package.json", () => {
    const built = ({ source }: Policy, end: string) => `./${source.replace("src", "dist").replace(".ts", end)}`;
    expect(exported).to.deep.equal({
      ...Object.fromEntries(
        policies.map((policy) => [
          `./${policy.name}`,
          { types: built(policy, ".d.ts"), default: built(policy, ".js") },
        ]),
      ),
      "./package.json": "./package.json",
    });
  });
});
