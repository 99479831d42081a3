import { mkdir, mkdtempDisposable, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { ReviewReport } from "@gatewright/simulator/manifests";
import { parseYaml } from "@gatewright/ui/yaml";
import { expect } from "chai";
import { runGatewright } from "gatewright/cli";
import { before, describe, it } from "mocha";
import { createTestTerminal } from "../../cli/test/test-terminal.ts";
import { buildReview } from "../build.ts";
import { readCatalog, readRecipes } from "../read-examples.ts";
import { getExample } from "./catalog.ts";
import type { ReviewFunction, SandboxResponse } from "./messages.ts";
import { describeProject } from "./project.ts";
import { initialState, type State } from "./state.ts";

const entries = [...(await readCatalog()), ...readRecipes()];

const SERVER_NAME = "my-policies-0a1b2c";

const PACKAGE_JSON = { name: "my-policies", type: "module", exports: { "./*": "./plugins/*.ts" } };

/** Denies every request, with a message that shows what it has received and read. */
const ECHO_PLUGIN = `import { definePlugin } from "@gatewright/core";
export default definePlugin({
  name: "echo",
  reads: { "v1/namespaces": { cache: false } },
  validate: {
    on: { "v1/configmaps": ["CREATE", "UPDATE", "DELETE"] },
    async handle({ operation, namespace, userInfo, object, oldObject }, { cluster, deny }) {
      const exists = (await cluster.get("v1/namespaces", namespace)) !== undefined;
      deny(JSON.stringify([operation, namespace, exists, userInfo, object?.data, oldObject?.data]));
    },
  },
});`;

/** Would allow every Pod that the scanner doesn't object to, even in an outage. */
const toScannerPlugin = (phase: string) => `import { definePlugin, ServiceError } from "@gatewright/core";
export default definePlugin({
  name: "scans",
  services: ["scanner"],
  ${phase}: {
    on: { "v1/pods": ["CREATE"] },
    async handle(_request, { services, deny }) {
      try {
        if (await services.scanner.json("/scan")) deny("failed the scan");
      } catch (error) {
        if (!(error instanceof ServiceError)) throw error;
      }
    },
  },
});`;

const toConfigMap = (value: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata:\n  a: ${value}\n`;

/** Writes the exported files, and runs the project's review in this process. */
async function reviewInProject(state: State, response: SandboxResponse, scannerMock?: string): Promise<ReviewReport> {
  const project = describeProject(state, response);
  const files = [...project.files, ...(scannerMock ? [{ path: "mock.js", text: scannerMock }] : [])];
  const reviewArguments = [...project.reviewArguments, ...(scannerMock ? ["--service=scanner=mock.js"] : [])];
  await using folder = await mkdtempDisposable(join(tmpdir(), "gatewright-export-"));
  for (const { path, text } of [...files, { path: "package.json", text: JSON.stringify(PACKAGE_JSON) }]) {
    await mkdir(dirname(join(folder.path, path)), { recursive: true });
    await writeFile(join(folder.path, path), text);
  }
  await symlink(join(import.meta.dirname, "../node_modules"), join(folder.path, "node_modules"));
  const terminal = createTestTerminal({ cwd: folder.path });
  await runGatewright([...reviewArguments, "--output=json"], terminal);
  expect(terminal.out(), terminal.err()).not.to.be.empty;
  return JSON.parse(terminal.out()) as ReviewReport;
}

describe("an exported project", () => {
  let review: ReviewFunction;
  before(async () => {
    review = await buildReview();
  });

  /** Asserts that the project has the page's result, denials and patch for one object, and returns the page's result. */
  async function expectAgreement(changes: Partial<State>, label: string) {
    const state = { ...initialState, ...changes };
    const response = await review(state, SERVER_NAME);
    const shown = response.objects[0] ?? expect.fail(`${label}: ${JSON.stringify(response.issues)}`);
    const { objects } = await reviewInProject(state, response);
    const patch = shown.diffs.find(({ title }) => title === "Changes")?.patch ?? [];
    expect(
      objects.map(({ result }) => result),
      label,
    ).to.deep.equal([shown.result]);
    if (shown.result !== "denied") expect(objects[0]?.patch, label).to.deep.equal(patch);
    const denials = objects[0]?.messages.filter(({ kind }) => kind === "denial") ?? [];
    const shownDenials = shown.findings.filter(({ kind }) => kind === "denial");
    expect(denials, label).to.have.length(shownDenials.length);
    for (const [index, { message }] of shownDenials.entries()) {
      expect(denials[index]?.message, label).to.contain(message);
    }
    return shown;
  }

  for (const entry of entries) {
    it(`agrees with the page and with the name of each example of ${entry.name}`, async () => {
      for (const [index, { label }] of entry.examples.entries()) {
        const { result, uncheckedReason } = await expectAgreement(getExample(entry, index), label);
        expect(uncheckedReason ?? result, label).to.equal(label.split(":")[0]);
      }
    });
  }

  it("agrees with the page on a workload whose Pods will be denied", async () => {
    const spec = "{ template: { spec: { containers: [{ name: a, image: a }] } } }";
    const manifest = `{ apiVersion: apps/v1, kind: Deployment, metadata: { name: a }, spec: ${spec} }`;
    const policies = { "no-latest-tag": initialState.policies["no-latest-tag"] ?? expect.fail() };
    for (const [webhook, result, kind] of [
      ["", "denied", "denial"],
      ["podTemplates: off\n", "allowed", "warning"],
      ["podTemplates: warn\n", "allowed", "warning"],
    ] as const) {
      const shown = await expectAgreement({ manifest, policies, webhook }, webhook);
      expect(shown.result, webhook).to.equal(result);
      expect(shown.findings.map((finding) => [finding.kind, finding.enforcement])).to.deep.equal([[kind, undefined]]);
      expect(shown.findings[0]?.message).to.match(/^the Pods will be denied: /);
      expect(shown.output.at(-1)).to.equal("deployment.apps/a created");
    }
  });

  it("has one webhook with the page's settings, and the plugins in the page's order", async () => {
    const { configFile = "" } = await review({ ...initialState, runsCode: true }, SERVER_NAME);
    const plugins = [
      "@gatewright/policies/pod-security",
      "@gatewright/policies/no-latest-tag",
      "my-policies/owner-label",
    ];
    expect(parseYaml(configFile)).to.deep.include({
      deployment: { name: SERVER_NAME },
      webhooks: {
        [`${SERVER_NAME}.example.com`]: { podTemplates: "deny", plugins: plugins.map((plugin) => ({ plugin })) },
      },
    });
  });

  it("excludes the same server namespace as the page", async () => {
    const { uncheckedReason } = await expectAgreement({ namespace: `${SERVER_NAME}-system` }, "own namespace");
    expect(uncheckedReason).to.contain(`excludes the namespace ${SERVER_NAME}-system`);
  });

  it("doesn't read an option as an environment variable", async () => {
    const code = `import { definePlugin } from "@gatewright/core";
      export default definePlugin({
        name: "say",
        config: { type: "object", additionalProperties: false, properties: { text: { type: "string" } } },
        validate: { on: { "apps/v1/deployments": ["CREATE"] }, handle: (_, { config, deny }) => deny(config.text) },
      });`;
    const text = `\${TEAM:-a} $\${b} \${c`;
    const { findings } = await expectAgreement({ policies: {}, code, runsCode: true, config: { text } }, text);
    expect(findings[0]?.message).to.equal(text);
  });

  it("tells users to check existing workloads before they enforce", async () => {
    expect(describeProject(initialState, await review(initialState)).command).to.contain("gatewright review --cluster");
  });

  describe("with a plugin that declares a service", () => {
    const toSpec = (image: string) => `{ containers: [{ name: a, image: "${image}" }] }`;
    const toPod = (image: string) => `{ apiVersion: v1, kind: Pod, metadata: { name: a }, spec: ${toSpec(image)} }`;
    const deployment = `{ apiVersion: apps/v1, kind: Deployment, metadata: { name: a }, spec: { template: { spec: ${toSpec("a:1")} } } }`;
    const toState = (phase: string, changes: Partial<State>): State => ({
      ...initialState,
      policies: { "no-latest-tag": initialState.policies["no-latest-tag"] ?? expect.fail() },
      code: toScannerPlugin(phase),
      runsCode: true,
      ...changes,
    });

    for (const phase of ["validate", "mutate"]) {
      for (const webhook of [initialState.webhook, "podTemplates: off\n", "enforcement: audit\n"]) {
        it(`isn't checked on the page by ${phase}, with ${webhook.trim().split("\n").at(-1)}`, async () => {
          const manifest = [toPod("a:1"), deployment, toConfigMap("a")].join("\n---\n");
          const { issues, objects } = await review(toState(phase, { manifest, webhook }));
          expect(issues).to.deep.equal([]);
          expect(objects).to.have.length(3);
          for (const { result, uncheckedReason, findings, output } of objects.slice(0, 2)) {
            expect([result, output]).to.deep.equal(["unchecked", []]);
            expect(uncheckedReason).to.contain("depends on a service");
            expect(findings.map(({ plugin }) => plugin)).to.deep.equal(["scans"]);
            expect(findings[0]?.message).to.contain('not checked: it calls the service "scanner"');
          }
          expect(objects[2]?.uncheckedReason).to.contain("No selected policy");
        });
      }

      it(`shows another plugin's denial on the page, beside ${phase}`, async () => {
        for (const manifest of [toPod("a:latest"), deployment.replace("a:1", "a:latest")]) {
          const [object] = (await review(toState(phase, { manifest }))).objects;
          // The mutator could have replaced the tag.
          expect(object?.result, manifest).to.equal(phase === "mutate" ? "unchecked" : "denied");
          expect(object?.findings[0]).to.include({ plugin: "no-latest-tag", kind: "denial" });
        }
      });
    }

    it("says what to fill in, and runs the plugin", async () => {
      const state = toState("validate", { manifest: toPod("a:1") });
      const response = await review(state);
      expect(response.configFile).to.contain("url: https://scanner.invalid");
      expect(describeProject(state, response).notes.at(-1)).to.contain("Replace each url under services");
      const { objects } = await reviewInProject(state, response, "export default () => true;");
      expect(objects[0]?.messages.map(({ message }) => message)).to.deep.equal(["failed the scan"]);
    });
  });

  it("points to the existing object that a deletion reviews, and not to its namesakes", async () => {
    const stored = toConfigMap("old").replace("name: a", "name: a, namespace: default");
    const namesakes = [
      stored.replace("default", "other"),
      stored.replace("ConfigMap", "Secret").replace("old", "b2xk"),
    ];
    const code = ECHO_PLUGIN.replace("oldObject?.data]))", 'oldObject?.data]), { field: "data.a" })');
    const state = { manifest: toConfigMap("new"), policies: {}, code, runsCode: true, command: "delete" } as const;
    const shown = await expectAgreement(
      { ...state, existing: [`# Stored\n${stored}`, ...namesakes].join("---\n") },
      "",
    );
    expect(shown.existing).to.deep.equal({ operation: "DELETE", line: 2 });
    expect(shown.findings[0]).to.include({ existingLine: 6 }).and.not.have.property("manifestLine");
    expect(shown.lines.at(-1)?.afterKey).to.equal(": old");
    expect(await expectAgreement({ ...state, existing: namesakes.join("---\n") }, "")).not.to.have.property("existing");
  });

  for (const [label, changes] of Object.entries<Partial<State>>({
    "a user with groups": { user: " jane doe ", groups: "dev, -qa, system:authenticated" },
    "groups without a user": { groups: "dev" },
    "a service account": { user: "system:serviceaccount:shop:ci" },
    "a namespace with spaces around it": { namespace: " shop " },
    "the namespace of another installation": { namespace: "gatewright-system" },
    "an update": { existing: toConfigMap("old") },
    "a deletion": { command: "delete" },
    "the deletion of an existing object": { command: "delete", existing: toConfigMap("old") },
  })) {
    it(`repeats the page's request for ${label}`, async () => {
      const state = { manifest: toConfigMap("new"), policies: {}, code: ECHO_PLUGIN, runsCode: true, ...changes };
      const { result, existing } = await expectAgreement(state, label);
      expect(result).to.equal("denied");
      const operation = state.command === "delete" ? "DELETE" : "UPDATE";
      expect(existing).to.deep.equal(state.existing ? { operation, line: 1 } : undefined);
    });
  }
});
