import { expect } from "chai";
import { describe, it } from "mocha";
import { useConfigurationFolder } from "../../test/configuration-folder.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";

const tenancy = { plugin: "@gatewright/plugin-namespace-tenancy", config: { allowedNames: ["team-*"] } };
const protect = (resource: string) => ({
  plugin: "@gatewright/policies/protected-objects",
  config: { resources: [resource] },
});
const widgets = protect("example.com/v1/widgets");

describe("gatewright manifests with webhooks that are split by API version", () => {
  const folder = useConfigurationFolder();

  async function run(webhooks: object, registration: object | false = false) {
    const file = { deployment: { image: "example.com/a:1" }, registration, webhooks };
    await folder.write("gatewright.yaml", JSON.stringify(file));
    const terminal = createTestTerminal({ cwd: folder.path() });
    expect(await runGatewright(["manifests", "-c", "gatewright.yaml"], terminal), terminal.err()).to.equal(0);
    const lines = terminal.err().split("\n");
    return { out: terminal.out(), warnings: lines.filter((line) => line.includes("split")) };
  }

  it("warns once for each key, whether its plugins or its hooks are split", async () => {
    await folder.write(
      "versions.mjs",
      `const { definePlugin } = await import("${import.meta.resolve("@gatewright/core")}");
const hook = (version) => ({ on: { ["example.com/" + version + "/widgets"]: ["CREATE"] }, handle() {} });
export default definePlugin({ name: "versions", validate: ["v1", "v2", "v3"].map(hook) });`,
    );
    const { out, warnings } = await run({
      "a.example.com": { plugins: [widgets, tenancy] },
      "b.example.com": { plugins: [{ plugin: "./versions.mjs" }] },
    });
    expect(warnings).to.have.length(2);
    expect(warnings[0]).to.match(/\/webhooks\/a\.example\.com: warning: .*docs\/registration\.md#/);
    expect(warnings[1]).to.include("/webhooks/b.example.com: warning: ");
    expect(out).to.match(/^#.* webhook namespace-tenancy\.a\.example\.com, .*: namespace-tenancy$/m);
  });

  it("doesn't warn with automatic registration", async () => {
    expect((await run({ "a.example.com": { plugins: [widgets, tenancy] } }, {})).warnings).to.be.empty;
  });

  it("doesn't warn if no webhook is split", async () => {
    for (const webhooks of [
      { "a.example.com": { plugins: [protect("v1/services"), tenancy] } },
      { "a.example.com": { plugins: [widgets] }, "b.example.com": { plugins: [tenancy] } },
    ]) {
      expect((await run(webhooks)).warnings).to.be.empty;
    }
  });
});
