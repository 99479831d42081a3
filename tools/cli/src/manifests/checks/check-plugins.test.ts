import { expect } from "chai";
import { before, describe, it } from "mocha";
import { useConfigurationFolder } from "../../../test/configuration-folder.ts";
import { planInstallation } from "../plan-installation.ts";

describe("gatewright manifests, with settings that don't limit a reconciler", () => {
  const folder = useConfigurationFolder();
  before(async () => {
    for (const [name, reconcile] of [
      ["reconciling", 'reconcile: { resource: "v1/namespaces", handle() {} }'],
      ["recording", 'reconcile: { resource: "v1/namespaces", alwaysApply: true, handle() {} }'],
      ["validating", ""],
    ]) {
      await folder.write(
        `${name}.mjs`,
        `const { definePlugin } = await import("${import.meta.resolve("@gatewright/core")}");
export default definePlugin({
  name: "${name}",
  reads: { "v1/namespaces": () => true },
  validate: { on: { "v1/pods": ["CREATE"] }, handle() {} },
  ${reconcile}
});`,
      );
    }
  });

  async function getWarnings(name: string, webhook: object, entry: object = {}): Promise<string> {
    const webhooks = { "a.example.com": { ...webhook, plugins: [{ plugin: `./${name}.mjs`, ...entry }] } };
    await folder.write("gatewright.yaml", JSON.stringify({ deployment: {}, webhooks }));
    return (await planInstallation({ cwd: folder.path() }, "gatewright.yaml", "example.com/a:1")).warnings.join();
  }

  const exceptions = [{ namespace: "legacy", name: "*", reason: "migration", until: "2099-01-01" }];
  const selector = { matchLabels: { tier: "web" } };
  for (const [setting, webhook, entry] of [
    ["exceptions", { exceptions }, undefined],
    ["exceptions", {}, { exceptions }],
    ["objectSelector", { objectSelector: selector }, undefined],
    ["namespaceSelector", { namespaceSelector: selector }, undefined],
  ] as const) {
    it(`warns about a ${entry ? "plugin" : "webhook"}'s ${setting} only for a reconciler without alwaysApply`, async () => {
      expect(await getWarnings("reconciling", webhook, entry)).to.include(
        `${setting} can limit what reconciling reviews, but not what it reconciles`,
      );
      expect(await getWarnings("recording", webhook, entry)).to.equal("");
      expect(await getWarnings("validating", webhook, entry)).to.equal("");
    });
  }

  it("doesn't warn about selecting namespaces by name", async () => {
    const namespaceSelector = { matchLabels: { "kubernetes.io/metadata.name": "pilot" } };
    expect(await getWarnings("reconciling", { namespaceSelector })).to.equal("");
  });
});
