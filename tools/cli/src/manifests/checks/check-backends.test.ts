import { expect } from "chai";
import { describe, it } from "mocha";
import { useConfigurationFolder } from "../../../test/configuration-folder.ts";
import { createTestTerminal } from "../../../test/test-terminal.ts";
import { runGatewright } from "../../run-gatewright.ts";

const calls = (url: string, phase = "validate", on = "v1/pods") => ({
  plugin: `./${phase}.mjs`,
  config: { url, on },
});
const scanner = calls("https://scanner.security.svc");
const selector = (key: string) => ({ matchExpressions: [{ key, operator: "NotIn", values: ["security"] }] });
const guard = {
  plugin: "@gatewright/plugin-etcd-leader-guard",
  config: { clusters: [{ name: "a", namespace: "etcd", members: { "etcd-0": "http://etcd-0.etcd.etcd.svc:2379" } }] },
};

describe("gatewright manifests with a plugin that calls a Service", () => {
  const folder = useConfigurationFolder();

  async function listWarnings(webhook: object) {
    const bodies = {
      validate: "validate: hook",
      mutate: "mutate: hook",
      both: "mutate: hook, validate: hook",
      labeled: 'validate: { ...hook, objectLabel: "a" }',
      exempting: 'validate: { ...hook, exemptUsernames: ["system:kube-controller-manager"] }',
    };
    for (const [name, body] of Object.entries(bodies)) {
      await folder.write(
        `${name}.mjs`,
        `const { definePlugin } = await import("${import.meta.resolve("@gatewright/core")}");
const config = { type: "object", additionalProperties: { type: "string" } };
const hook = { on: ({ on }) => ({ [on]: ["CREATE"] }), handle() {} };
export default definePlugin({ name: "a", config, ${body} });`,
      );
    }
    const file = { deployment: { image: "example.com/a:1" }, webhooks: { "a.example.com": webhook } };
    await folder.write("gatewright.yaml", JSON.stringify(file));
    const terminal = createTestTerminal({ cwd: folder.path() });
    expect(await runGatewright(["manifests", "-c", "gatewright.yaml"], terminal), terminal.err()).to.equal(0);
    return terminal.err().match(/.*can't be replaced.*/g) ?? [];
  }

  for (const url of [
    "https://scanner.security.svc",
    "redis://user:hunter2@redis-0.redis.security.svc.cluster.local:6379/0",
    // biome-ignore lint/suspicious/noTemplateCurlyInString: a variable of the configuration file
    "${SCANNER_URL:-https://scanner.security.svc}",
  ]) {
    it(`warns if it reviews the Pods behind ${url}`, async () => {
      const [warning, ...others] = await listWarnings({ plugins: [calls(url)] });
      expect(warning).to.include("namespace security").and.not.include("hunter2");
      expect(others).to.be.empty;
    });
  }

  it("warns about kube-system only if the webhook reviews it", async () => {
    const plugins = [calls("https://scanner.kube-system.svc")];
    expect(await listWarnings({ plugins })).to.be.empty;
    expect(await listWarnings({ plugins, disableDefaultExclusions: ["kube-system"] })).to.have.lengthOf(1);
  });

  it("warns if the webhook also reviews Pod templates", async () => {
    expect(await listWarnings({ plugins: [scanner], podTemplates: "deny" })).to.have.lengthOf(1);
  });

  it("doesn't fail for options that aren't JSON", async () => {
    await folder.write(
      "bigint.config.mjs",
      `import { definePlugin } from "${import.meta.resolve("@gatewright/core")}";
import { defineConfig } from "${import.meta.resolve("@gatewright/server")}";
const jsonSchema = { input: () => ({ type: "object", properties: { maxBytes: {} } }) };
const config = { "~standard": { version: 1, vendor: "test", jsonSchema, validate: (value) => ({ value }) } };
const plugin = definePlugin({ name: "a", config, validate: { on: { "v1/pods": ["CREATE"] }, handle() {} } });
export default defineConfig({ deployment: {}, webhooks: { "a.example.com": { plugins: [plugin({ maxBytes: 1n })] } } });`,
    );
    const terminal = createTestTerminal({ cwd: folder.path() });
    const args = ["manifests", "-c", "bigint.config.mjs", "--image", "example.com/a:1"];
    expect(await runGatewright(args, terminal), terminal.err()).to.equal(0);
  });

  const harmless = {
    "an excluded namespace": { plugins: [scanner], namespaceSelector: selector("kubernetes.io/metadata.name") },
    "a selector with other labels": { plugins: [scanner], namespaceSelector: selector("team") },
    "a webhook that fails open": { plugins: [scanner], failurePolicy: "Ignore" },
    "warn mode": { plugins: [{ ...scanner, enforcement: "warn" }] },
    "a mutator": { plugins: [calls("https://collector.security.svc", "mutate")] },
    "another resource": { plugins: [calls("https://scanner.security.svc", "validate", "v1/services")] },
    "the server's namespace": { plugins: [calls("https://scanner.gatewright-system.svc")] },
    "an external host": { plugins: [calls("https://a.b.svc.example.com")] },
    "the API server": { plugins: [calls("https://kubernetes.default.svc")] },
    "an injector that also validates": { plugins: [{ ...scanner, plugin: "./both.mjs" }] },
    "a validator that exempts users": { plugins: [{ ...scanner, plugin: "./exempting.mjs" }] },
    "a validator for labeled Pods": { plugins: [{ ...scanner, plugin: "./labeled.mjs" }] },
    "a registry's name": { plugins: [calls("registry.security.svc:5000/")] },
    "the etcd guard beside a rule for Pods": { plugins: [guard, { plugin: "@gatewright/plugin-run-as-nonroot" }] },
  };
  for (const [name, webhook] of Object.entries(harmless)) {
    it(`doesn't warn about ${name}`, async () => {
      expect(await listWarnings(webhook)).to.be.empty;
    });
  }
});
