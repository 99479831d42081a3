import { expect } from "chai";
import { before, describe, it } from "mocha";
import { useConfigurationFolder } from "../../test/configuration-folder.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";

const WRITES = ["CREATE", "UPDATE"];

/** The options of each plugin's only hook, by the plugin's name. */
const HOOKS = {
  deployments: { on: { "apps/v1/deployments": WRITES } },
  deletions: { on: { "apps/v1/deployments": ["DELETE"] } },
  scaling: { on: { "apps/v1/deployments/scale": ["UPDATE"] } },
  ingresses: { on: { "networking.k8s.io/v1/ingresses": WRITES } },
  pods: { on: { "v1/pods": ["CREATE"] } },
  labeled: { on: { "v1/pods": ["CREATE"] }, objectLabel: "a" },
  "more-pods": { on: { "v1/pods": ["CREATE"] } },
  namespaces: { on: { "v1/namespaces": ["CREATE"] } },
  everything: { on: { "*/*/*": ["*"] }, scope: "Namespaced" },
  exempting: { on: { "*/*/*": ["*"] }, scope: "Namespaced", exemptUsernames: ["robot"] },
};

const use = (name: keyof typeof HOOKS, settings = {}) => ({ plugin: `./${name}.mjs`, ...settings });
const warn = { enforcement: "warn" };

describe("a plugin that is not enforced, in a webhook that fails closed", () => {
  const folder = useConfigurationFolder();
  before(async () => {
    for (const [name, hook] of Object.entries(HOOKS)) {
      await folder.write(
        `${name}.mjs`,
        `const { definePlugin } = await import("${import.meta.resolve("@gatewright/core")}");
export default definePlugin({ name: "${name}", validate: { ...${JSON.stringify(hook)}, handle() {} } });`,
      );
    }
  });

  async function run(args: string[], webhook: object) {
    const config = { tls: { secret: {} }, cluster: {}, registration: {}, webhooks: { "a.example.com": webhook } };
    await folder.write("gatewright.yaml", JSON.stringify(config));
    const terminal = createTestTerminal({ cwd: folder.path() });
    const code = await runGatewright([...args, "-c", "gatewright.yaml"], terminal);
    return { code, out: terminal.out(), err: terminal.err() };
  }
  const manifests = (webhook: object) => run(["manifests", "--image", "example.com/a:1"], webhook);

  for (const enforcement of ["warn", "audit"]) {
    it(`is reported with its fix by manifests, register and doctor, in ${enforcement} mode`, async () => {
      const webhook = { plugins: [use("deployments", { enforcement }), use("ingresses")] };
      const problem = 'blocks requests for deployments while the server is down, although plugin "deployments"';
      const fix = "to a separate webhook without failurePolicy";
      for (const { code, err } of [await manifests(webhook), await run(["register", "--dry-run"], webhook)]) {
        expect(code, err).to.equal(0);
        expect(err).to.include(problem).and.include(fix);
      }
      const { code, out } = await run(["doctor"], webhook);
      expect(out).to.include("warning GWD221").and.include(problem).and.include(fix);
      expect(code).to.equal(1);
    });
  }

  const blocking: Record<string, [resources: string, webhook: object]> = {
    "failurePolicy is Fail": ["pods", { failurePolicy: "Fail", plugins: [use("pods", warn)] }],
    "it adds an operation": ["deployments", { plugins: [use("deployments"), use("deletions", warn)] }],
    "it adds a subresource": ["deployments/scale", { plugins: [use("deployments"), use("scaling", warn)] }],
    "it adds a cluster-scoped resource": ["namespaces", { plugins: [use("everything"), use("namespaces", warn)] }],
    "it adds a wildcard": ["*", { plugins: [use("pods"), use("everything", warn)] }],
    "it adds users that the enforced plugin exempts": ["pods", { plugins: [use("exempting"), use("pods", warn)] }],
    "it adds objects without the enforced plugin's label": ["pods", { plugins: [use("labeled"), use("pods", warn)] }],
    "it adds Pod templates": [
      "deployments, statefulsets",
      { plugins: [use("pods"), use("more-pods", { ...warn, podTemplates: "warn" })] },
    ],
  };
  for (const [reason, [resources, webhook]] of Object.entries(blocking)) {
    it(`is reported if ${reason}`, async () => {
      expect((await manifests(webhook)).err).to.include(`blocks requests for ${resources}`);
    });
  }

  const harmless: Record<string, object> = {
    "no plugin is enforced": { ...warn, plugins: [use("deployments"), use("ingresses")] },
    "failurePolicy is Ignore": { failurePolicy: "Ignore", plugins: [use("deployments", warn), use("ingresses")] },
    "an enforced plugin has the same rules": { podTemplates: "deny", plugins: [use("pods"), use("more-pods", warn)] },
    "an enforced plugin's wildcard covers its rules": { plugins: [use("everything"), use("pods", warn)] },
  };
  for (const [reason, webhook] of Object.entries(harmless)) {
    it(`is not reported if ${reason}`, async () => {
      expect(await manifests(webhook)).to.include({ code: 0, err: "" });
    });
  }
});
