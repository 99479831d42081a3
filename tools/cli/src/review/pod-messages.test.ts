import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";

const PLUGIN = `import { definePlugin } from "${import.meta.resolve("@gatewright/core")}";
const on = { "v1/pods": ["CREATE"] };
export default definePlugin({
  name: "images",
  reads: { "v1/namespaces": () => true },
  mutate: {
    on,
    handle({ object }) {
      if (object.spec.containers[0].image === "short") object.spec.containers[0].image = "long";
    },
  },
  validate: {
    on,
    async handle({ object, namespace }, { deny, cluster }) {
      const { image } = object.spec.containers[0];
      if (image === "latest") deny("no tag", { field: "spec.containers[0].image" });
      if (image === "broken") throw new Error("no registry");
      if (image === "private") await cluster.get("v1/namespaces", namespace);
    },
  },
});
`;
const deployment = (image: string) => `apiVersion: apps/v1
kind: Deployment
metadata: { name: a }
spec:
  template:
    spec:
      containers:
        - name: a
          image: ${image}
`;

describe("gatewright review, for a workload and a Pod plugin that isn't enforced", () => {
  const createFolder = useConfigFolders();

  async function review(image: string, settings: object, failOn = "warning") {
    const webhooks = { "a.example.com": { plugins: [{ plugin: "./plugin.mjs", ...settings }] } };
    const cwd = await createFolder({
      "gatewright.yaml": JSON.stringify({ cluster: {}, webhooks }),
      "plugin.mjs": PLUGIN,
      "a.yaml": deployment(image),
    });
    const terminal = createTestTerminal({ cwd });
    const code = await runGatewright(["review", "a.yaml", "--fail-on", failOn], terminal);
    return { code, out: terminal.out() || terminal.err() };
  }

  for (const [result, image, message] of [
    ["a denial", "latest", /^! a.yaml:9:.*\n +would deny: spec.containers\[0\].image: no tag/],
    ["a change", "short", /^! .*would change/],
    ["an error", "broken", /^! .*failed: no registry/],
    ["a missing resource", "private", /^! .*reads v1\/namespaces.*--objects FILE/],
  ] as const) {
    it(`reports ${result}, which counts as a warning only in warn mode`, async () => {
      const warned = await review(image, { enforcement: "warn" });
      expect(warned.out).to.match(message).and.to.include("1 object: 1 warning\n");
      const audited = await review(image, { enforcement: "audit" });
      expect(audited.out).to.match(message).and.to.include("1 object: all allowed\n");
      const byDefault = await review(image, { enforcement: "warn" }, "denied");
      expect([warned.code, audited.code, byDefault.code]).to.deep.equal([1, 0, 0]);
    });
  }

  it("reports a denial only once with podTemplates", async () => {
    const { out } = await review("latest", { enforcement: "warn", podTemplates: "deny" });
    expect(out).to.include("1 object: 1 warning\n");
  });
});
