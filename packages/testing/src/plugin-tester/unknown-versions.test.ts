import { definePlugin } from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import { type Any, manifest } from "../../test/naive-rules.ts";
import { runSuite } from "../../test/run-suite.ts";
import { creates } from "../admission/requests.ts";

const crdFile = new URL("../../test/ferns.crd.yaml", import.meta.url);

/** Returns the failure of a case, for hooks that select these resources of `example.com`. */
async function getFailure(resources: { mutate?: string[]; validate?: string[] }, version = "v1beta1"): Promise<string> {
  const hooks = Object.entries(resources).map(([phase, keys]) => [
    phase,
    keys.map((key) => ({ on: { [`example.com/${key}`]: ["CREATE", "UPDATE"] }, handle() {} })),
  ]);
  const plugin: Any = definePlugin({ name: "ferns", ...Object.fromEntries(hooks) });
  const allows = [{ name: "case", request: creates(manifest(`example.com/${version}`, "Fern", {})) }];
  return (await runSuite(plugin, { crdFile, allows }))["allows: case"]?.message ?? "";
}

describe("PluginTester: a version that crdFile doesn't list", () => {
  it("says what happens, and how to fix or accept it", async () => {
    expect(await getFailure({ validate: ["v1beta1/ferns"] }))
      .to.include("validate.on names version v1beta1 of ferns.example.com, but crdFile lists only v1, v1alpha1")
      .and.include("never calls the hook. Use a listed version in on")
      .and.include('acceptedFindings: { "unknown version v1beta1": ');
  });

  const harmful: Record<string, Parameters<typeof getFailure>> = {
    "a case with a listed version": [{ validate: ["v1beta1/ferns"] }, "v1"],
    "mutators, although the validators name a listed version": [
      { mutate: ["v1beta1/ferns"], validate: ["v1/ferns"] },
      "v1",
    ],
    "a subresource": [{ mutate: ["v1/ferns"], validate: ["v1beta1/ferns/status"] }, "v1"],
    "all resources of the group": [{ validate: ["v1beta1/*"] }],
  };
  for (const [name, args] of Object.entries(harmful)) {
    it(`reports it for ${name}`, async () => expect(await getFailure(...args)).to.include("unknown version v1beta1"));
  }

  const harmless: Record<string, Parameters<typeof getFailure>> = {
    "also name a listed version": [{ validate: ["v1beta1/ferns", "v1/ferns"] }],
    "also name all versions": [{ validate: ["v1beta1/ferns", "*/ferns"] }],
    "name a version that isn't served": [{ validate: ["v1alpha1/ferns"] }, "v1alpha1"],
    "also name a resource that isn't in the file": [{ validate: ["v1/ferns", "v1beta1/palms"] }, "v1"],
  };
  for (const [name, args] of Object.entries(harmless)) {
    it(`passes hooks that ${name}`, async () => expect(await getFailure(...args)).to.equal(""));
  }
});
