import { expect } from "chai";
import { describe, it } from "mocha";
import { collectNotes } from "../../test/collect-notes.ts";
import { endTest, findTestFramework } from "./test-framework.ts";

describe("endTest(context, text, { isSkipped })", () => {
  it("prints the reason if the framework can't skip a running test", async () => {
    const { notes } = await collectNotes(() => endTest({}, "no pair", { isSkipped: true }));
    expect(notes).to.deep.equal(["PluginTester skipped a test, although it's reported as passed: no pair"]);
  });
});

describe("findTestFramework({ describe, it })", () => {
  it("explains in vitest without globals that PluginTester.describe and PluginTester.it must be set", () => {
    const { describe: globalDescribe } = globalThis;
    Object.assign(globalThis, { describe: undefined });
    process.env["VITEST"] = "true";
    try {
      const find = () => findTestFramework({ describe: undefined, it: undefined });
      expect(find).to.throw("assign them to PluginTester.describe and PluginTester.it");
    } finally {
      delete process.env["VITEST"];
      Object.assign(globalThis, { describe: globalDescribe });
    }
  });
});
