import { loadConfigFile } from "@gatewright/server";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { expect } from "chai";
import { describe, it } from "mocha";
import { parseAllDocuments } from "yaml";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { readInstallationNames } from "../registration/unregister.ts";
import { runGatewright } from "../run-gatewright.ts";
import { resolveServer } from "./cluster.ts";

describe("gatewright.config.ts", () => {
  const createFolder = useConfigFolders();
  const deployment = '{ name: "shop-hook", namespace: "shop", image: "a.example.com/hook:1" }';
  const toModule = (plugins = "noLatestTag()", rest = "") => `
import { definePlugin } from "${import.meta.resolve("@gatewright/core")}";
import noLatestTag from "${import.meta.resolve("@gatewright/policies/no-latest-tag")}";
import { defineConfig } from "${import.meta.resolve("@gatewright/server")}";
export default defineConfig({
  webhooks: { "pods.example.com": { plugins: [${plugins}] } },
  middleware: [(_ctx, next) => next()],
  deployment: ${deployment},
  ${rest}
});`;
  const yaml = `
webhooks: { pods.example.com: { plugins: [{ plugin: "@gatewright/policies/no-latest-tag" }] } }
deployment: ${deployment}`;

  async function run(files: Record<string, string>, ...args: string[]) {
    const terminal = createTestTerminal({ cwd: await createFolder(files) });
    const code = await runGatewright(args, terminal);
    return { code, out: terminal.out(), err: terminal.err() };
  }
  const runModule = (text: string, ...args: string[]) => run({ "gatewright.config.ts": text }, ...args);

  it("produces the same manifests as the equivalent YAML, minus the ConfigMap and arguments", async () => {
    const parse = ({ out }: { out: string }) => parseAllDocuments(out).map((document) => document.toJS());
    const yamlObjects = parse(await run({ "gatewright.yaml": yaml }, "manifests"));
    const expected = yamlObjects.filter(({ kind }) => kind !== "ConfigMap");
    const { spec } = expected.find(({ kind }) => kind === "Deployment").spec.template;
    delete spec.containers[0].args;
    spec.volumes = spec.containers[0].volumeMounts = [];
    const result = await runModule(toModule(), "manifests");
    expect(parse(result)).to.deep.equal(expected);
    expect(result.out).to.include("the server registers its webhooks").and.include("shop-hook-tls");
  });

  it("uses the defaults for settings that are undefined", async () => {
    const generate = (settings: string, issuer: string) => {
      const rest = `deployment: { image: "a.example.com/hook:1", ${settings} },
        tls: { certManager: { issuerRef: { name: "ca", ${issuer} } } }`;
      return runModule(toModule(undefined, rest), "manifests");
    };
    const expected = await generate("", "");
    expect(expected.out).to.include("replicas: 2");
    const settings = "replicas: undefined, env: undefined, volumes: undefined, priorityClassName: undefined";
    expect(await generate(settings, "kind: undefined")).to.deep.equal(expected);
  });

  it("works with review, doctor, kustomize and loadConfigFile", async () => {
    const spec = { containers: [{ name: "a", image: "nginx" }] };
    const pod = JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name: "a" }, spec });
    const files = { "gatewright.config.mjs": toModule(), "pod.json": pod };
    expect((await run(files, "review", "pod.json")).out).to.include("nginx has no version");
    const doctor = await run(files, "doctor", "-c", "gatewright.config.mjs");
    expect(doctor.out, doctor.err).to.include("1 webhook");
    const base = await run(files, "manifests", "-o", "kustomize", "--output-dir", "base");
    expect(base.err).to.include("base/deployment.yaml").and.not.include("gatewright.yaml");
    const options = await loadConfigFile(`${await createFolder(files)}/gatewright.config.mjs`);
    expect(options.middleware).to.have.length(1);
  });

  it("provides the installation name to status and unregister", async () => {
    const cwd = await createFolder({ "gatewright.config.ts": toModule() });
    expect(await resolveServer({ cwd }, {})).to.include({ name: "shop-hook", namespace: "shop" });
    expect(await readInstallationNames({ cwd }, "gatewright.config.ts")).to.deep.equal({
      name: "shop-hook",
      installation: "shop/shop-hook",
    });
  });

  for (const command of ["manifests", "serve", "dev", "register", "unregister", "status"]) {
    it(`makes ${command} fail if gatewright.yaml also exists`, async () => {
      const { code, err } = await run({ "gatewright.config.ts": toModule(), "gatewright.yaml": yaml }, command);
      expect(err).to.include("multiple configuration files, gatewright.config.ts and gatewright.yaml");
      expect(code).to.equal(2);
    });
  }

  for (const [text, message] of [
    [toModule(undefined, "prot: 1"), '/prot: unknown key "prot"'],
    [toModule("noLatestTag({ a: 1 })"), "/webhooks/pods.example.com/plugins/0/config"],
    [toModule(undefined, "port: 0"), "/port: must be a fixed port"],
    ["export default {};", "the default export is not the result of defineConfig()"],
    ['import "./missing.ts";', "cannot be imported: "],
  ] as const) {
    it(`prefixes an error with the file name: ${message}`, async () => {
      const { code, err } = await runModule(text, "manifests");
      expect(err).to.include(`gatewright.config.ts: ${message}`);
      expect(code).to.equal(2);
    });
  }

  it("is suggested when a YAML configuration sets middleware", async () => {
    const { err } = await run({ "gatewright.yaml": `${yaml}\nmiddleware: []` }, "manifests");
    expect(err).to.include("/middleware: is code, which YAML cannot contain: use gatewright.config.ts");
  });
});
