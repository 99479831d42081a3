import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";
import { readVersion } from "./version.ts";

describe("the version of a project's core", () => {
  let root: string;
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), "gatewright-version-"));
  });
  afterEach(() => rmSync(root, { recursive: true }));

  function writePackage(folder: string, manifest: object): void {
    mkdirSync(join(root, folder, "dist"), { recursive: true });
    writeFileSync(join(root, folder, "package.json"), JSON.stringify({ type: "module", ...manifest }));
    writeFileSync(join(root, folder, "dist/index.js"), "");
  }
  const installCore = (folder: string, version: string) =>
    writePackage(join(folder, "node_modules/@gatewright/core"), { version, exports: "./dist/index.js" });

  /** Installs version 0.1.0 of the CLI in a folder, and returns its image tag for a configuration file. */
  async function getTag(folder: string, config = "project/gatewright.yaml"): Promise<string> {
    writePackage(folder, { version: "0.1.0" });
    const file = join(root, folder, "dist/arguments/version.ts");
    cpSync(new URL("version.ts", import.meta.url), file);
    const { readImageVersion } = (await import(pathToFileURL(file).href)) as typeof import("./version.ts");
    return readImageVersion(join(root, config));
  }

  it("is the image's tag if the CLI uses it", async () => {
    installCore("project", "0.1.1");
    expect(await getTag("project/cli")).to.equal("0.1.1");
  });

  it("is the image's tag in the project's directory, even if the file is elsewhere, like a pipe", async () => {
    installCore("project", "0.1.1");
    const cwd = process.cwd();
    process.chdir(join(root, "project"));
    try {
      expect(await getTag("project/cli", "elsewhere/gatewright.yaml")).to.equal("0.1.1");
    } finally {
      process.chdir(cwd);
    }
  });

  it("is the image's tag through a link, as pnpm creates", async () => {
    installCore("store", "0.1.1");
    mkdirSync(join(root, "project/node_modules"), { recursive: true });
    symlinkSync(join(root, "store/node_modules/@gatewright"), join(root, "project/node_modules/@gatewright"));
    expect(await getTag("store/cli")).to.equal("0.1.1");
  });

  it("is the image's tag if npm has installed another one for the project's CLI", async () => {
    installCore("project", "0.1.2");
    installCore("store/cli", "0.1.1");
    symlinkSync(join(root, "store/cli"), join(root, "project/node_modules/gatewright"));
    expect(await getTag("store/cli")).to.equal("0.1.2");
  });

  it("is not the image's tag outside a project, although npx has installed a later core", async () => {
    installCore("npx", "0.1.1");
    expect(await getTag("npx/cli")).to.equal("0.1.0");
  });

  it("is not the image's tag for a global CLI", async () => {
    installCore("global", "0.1.1");
    installCore("project", "0.2.0");
    expect(await getTag("global/cli")).to.equal("0.1.0");
  });

  it("must fit the project's CLI, but not a global one, and never for the commands of an emergency", async () => {
    installCore("project", "99.0.0");
    const plugins = '[{ plugin: "@gatewright/plugin-run-as-nonroot" }]';
    writeFileSync(join(root, "project/gatewright.yaml"), `webhooks: { a.example.com: { plugins: ${plugins} } }`);
    const run = async (...args: string[]) => {
      const terminal = createTestTerminal({ cwd: join(root, "project") });
      return `${await runGatewright(args, terminal)} ${terminal.err()}`;
    };
    expect(await run("manifests", "--image", "a:1")).not.to.include("cannot run");

    symlinkSync(join(import.meta.dirname, "../.."), join(root, "project/node_modules/gatewright"));
    const error = `2 gatewright ${readVersion()} cannot run with @gatewright/core 99.0.0`;
    for (const args of [["manifests"], ["register"], ["review", "."], ["doctor", "-c", "gatewright.yaml"]]) {
      expect(await run(...args), args[0]).to.include(error);
    }
    for (const command of ["unregister", "status"]) {
      expect(await run(command, "--kubeconfig", "missing"), command).to.include("GW_CLUSTER_CONFIG");
    }
  });
});
