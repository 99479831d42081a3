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
  for (const { name, plugin, example } of policies) {
    it(`defines ${name} with that name, a description, and an example whose config it accepts`, () => {
      expect(plugin.definition.name).to.equal(name);
      // A description starts with a capital letter and has no final period.
      expect(plugin.definition.description).to.match(/^[A-Z].*[^.]$/);
      const configured = (plugin as (config?: object) => Plugin)(example.config);
      expect(configured.config).to.equal(example.config);
      expect(example.denied ?? example.changed, "an example").to.have.length.above(0);
    });
  }

  it("exports exactly the policies and package.json", () => {
    const toDistPath = ({ source }: Policy, extension: string) =>
      `./${source.replace("src", "dist").replace(".ts", extension)}`;
    expect(exported).to.deep.equal({
      ...Object.fromEntries(
        policies.map((policy) => [
          `./${policy.name}`,
          { types: toDistPath(policy, ".d.ts"), default: toDistPath(policy, ".js") },
        ]),
      ),
      "./package.json": "./package.json",
    });
  });
});
