import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";

describe("readImageVersion(configPath)", () => {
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

  /** Installs version 0.1.0 of the CLI in a folder, and returns its image tag for `project/gatewright.yaml`. */
  async function getTag(folder: string): Promise<string> {
    writePackage(folder, { version: "0.1.0" });
    const file = join(root, folder, "dist/arguments/version.ts");
    cpSync(new URL("version.ts", import.meta.url), file);
    const { readImageVersion } = (await import(pathToFileURL(file).href)) as typeof import("./version.ts");
    return readImageVersion(join(root, "project/gatewright.yaml"));
  }

  it("follows the project's core if the CLI uses it", async () => {
    installCore("project", "0.1.1");
    expect(await getTag("project/cli")).to.equal("0.1.1");
  });

  it("follows the project's core through a link, as pnpm creates", async () => {
    installCore("store", "0.1.1");
    mkdirSync(join(root, "project/node_modules"), { recursive: true });
    symlinkSync(join(root, "store/node_modules/@gatewright"), join(root, "project/node_modules/@gatewright"));
    expect(await getTag("store/cli")).to.equal("0.1.1");
  });

  it("is the CLI's version outside a project, although npx has installed a later core", async () => {
    installCore("npx", "0.1.1");
    expect(await getTag("npx/cli")).to.equal("0.1.0");
  });

  it("is the CLI's version if the project has another copy of core", async () => {
    installCore("global", "0.1.1");
    installCore("project", "0.2.0");
    expect(await getTag("global/cli")).to.equal("0.1.0");
  });
});
