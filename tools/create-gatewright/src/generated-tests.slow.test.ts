import { spawnSync } from "node:child_process";
import { globSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { createProject } from "./create-project.ts";
import { assertReviewable, builtinResources, type Resource } from "./resource.ts";

function isReviewable(resource: Resource): boolean {
  try {
    assertReviewable(resource);
    return true;
  } catch {
    return false;
  }
}

describe("the tests of a new project", () => {
  let root: string;
  before(() => {
    root = mkdtempSync(join(tmpdir(), "generated-tests-"));
    symlinkSync(join(import.meta.dirname, "../node_modules"), join(root, "node_modules"));
  });
  after(() => rmSync(root, { recursive: true }));

  it("pass with the validate and mutate templates, for every built-in resource", () => {
    for (const [key, resource] of builtinResources) {
      if (!isReviewable(resource)) continue;
      for (const template of ["validate", "mutate"] as const) {
        createProject(join(root, template, key), { template, resource });
      }
    }
    const files = globSync("{validate,mutate}/**/*.test.ts", { cwd: root });
    expect(files).to.have.lengthOf.at.least(100);

    // Use one process, because loading the packages takes longer than a project's tests.
    const suites = files.map((file) => `describe("${file}", () => import("./${file}"));`);
    writeFileSync(join(root, "all.mjs"), ['import { describe } from "node:test";', ...suites].join("\n"));
    const { status, stdout, stderr } = spawnSync(process.execPath, ["--test-reporter=spec", "all.mjs"], {
      cwd: root,
      encoding: "utf8",
    });
    expect(status, stdout.replaceAll(/^ *[✔▶ℹ].*\n/gm, "") + stderr).to.equal(0);
    expect(stdout.match(/✔ .*a new object without the label/g)).to.have.lengthOf.at.least(files.length);
  });
});
