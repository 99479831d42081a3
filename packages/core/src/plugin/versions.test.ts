import { expect } from "chai";
import { describe, it } from "mocha";
import { reviewWith } from "../../test/reviews.ts";
import type { Plugin, ReviewContext } from "./define-plugin.ts";
import { findPluginMistakes } from "./validate-definition.ts";
import { findVersionMistake, type InterfaceVersions, toCurrentDefinition } from "./versions.ts";

/** Returns the object that `definePlugin` of a published plugin creates. Do not change it for a new interface. */
function published(interfaceVersion: number): Plugin {
  const handle = (_request: unknown, { deny }: ReviewContext) => deny("no Pods");
  const definition = { name: "old", validate: { on: { "v1/pods": ["CREATE"] }, handle } };
  const plugin = { name: "old", interfaceVersion, definition, config: undefined };
  return Object.assign(plugin, { [Symbol.for("gatewright.dev/plugin")]: plugin }) as never;
}

describe("versions of the plugin interface", () => {
  const known: InterfaceVersions = new Map([
    [2, (definition) => ({ ...definition, name: `${definition.name}-3` })],
    [3, (definition) => ({ ...definition, name: `${definition.name}-4` })],
    [4, (definition) => definition],
  ]);

  it("runs a plugin for version 1", async () => {
    const { denials } = await reviewWith("validate", [published(1)]);
    expect(denials.map(({ message }) => message)).to.deep.equal(["no Pods"]);
  });

  it("converts a definition through all later versions", () => {
    const names = [2, 3, 4].map((version) => toCurrentDefinition(published(version), known).name);
    expect(names).to.deep.equal(["old-3-4", "old-4", "old"]);
  });

  it("says what to update for an unknown version", () => {
    expect(findVersionMistake(2, known)).to.equal(undefined);
    expect(findVersionMistake(1, known)).to.include("install a newer release of the plugin");
    expect(findPluginMistakes(published(99))).to.deep.equal([
      'plugin "old" is for version 99 of the plugin interface, but the server runs version 1: ' +
        "update Gatewright, or install an older release of the plugin",
    ]);
  });
});
