import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { createProject } from "./create-project.ts";
import { builtinResources } from "./resource.ts";

describe("createProject(folder, options)", () => {
  let folder: string;
  before(() => {
    folder = mkdtempSync(join(tmpdir(), "gatewright-templates-"));
    symlinkSync(resolve(import.meta.dirname, "../../../test/e2e/node_modules"), join(folder, "node_modules"));
  });
  after(() => rmSync(folder, { recursive: true }));

  it("creates validators in which PluginTester finds no bypass, for each built-in resource", () => {
    const imports = [...builtinResources.values()].map((resource) => {
      const name = `${resource.resource}.${resource.version}.${resource.group}x`;
      createProject(join(folder, name), { template: "validate", resource });
      return `import "./${name}/plugins/team-label.test.ts";\n`;
    });
    writeFileSync(join(folder, "all.mjs"), imports.join(""));
    const args = ["--test-reporter=tap", "--test-name-pattern=has no bypass", "all.mjs"];
    const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: "utf8" });
    expect(stdout.match(/can be bypassed.*\n.*/g) ?? []).to.deep.equal([]);
    expect(stdout, stdout + stderr).to.include(`# pass ${builtinResources.size}\n`);
  });
});
