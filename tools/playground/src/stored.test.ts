import { toJsonSchema } from "@gatewright/core/config";
import { readStoredText } from "@gatewright/test-helpers/stored";
import { expect } from "chai";
import { describe, it } from "mocha";
import { readBuiltinPolicies } from "../read-examples.ts";
import { parseConfig } from "./config-texts.ts";
import { initialState, parseState, toFragment } from "./state.ts";

describe("a playground link in format 1", () => {
  const [prefix, encoded = ""] = readStoredText("format-1/playground-link.txt").trim().split("=");

  it("has the prefix of today's links", () => {
    expect(`#${toFragment(initialState)}`.split("=")[0]).to.equal(prefix);
  });

  it("restores every field, and the options of its policies", async () => {
    const builtins = await readBuiltinPolicies();
    const names = builtins.map(({ name }) => name);
    const state = parseState(encoded, names);
    expect(initialState).to.include.all.keys(Object.keys(state));
    // No field of the link has its initial value.
    expect([state.command, state.namespace, state.user, state.groups]).to.deep.equal([
      "delete",
      "shop",
      "jane",
      "developers, qa",
    ]);
    expect([state.can, state.runsCode]).to.deep.equal([true, true]);
    expect(state.manifest).to.include("# Größe: 漢 ???>>>~~~\napiVersion: v1\nkind: Pod\n");
    expect(state.existing).to.include("kind: Namespace");
    expect(state.webhook).to.equal("enforcement: warn\n");
    expect(state.code).to.include('name: "keep"');
    expect(state.config).to.deep.equal({ reason: "in use" });

    const configs = builtins.flatMap(({ name, plugin }) => {
      const texts = state.policies[name];
      const { config } = plugin().definition;
      return texts && config ? [[name, parseConfig(texts, toJsonSchema(config))]] : [];
    });
    expect(Object.fromEntries(configs)).to.deep.equal({
      "allowed-registries": { registries: ["registry.example.com", "docker.io/library"] },
      "pod-security": { level: "restricted" },
      "required-labels": { labels: { team: ["*"] } },
    });
  });
});
