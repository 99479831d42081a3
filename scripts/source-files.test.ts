import { spawnSync } from "node:child_process";
import { describeWithGit } from "@gatewright/test-helpers/git";
import { expect } from "chai";
import { describe, it } from "mocha";
import { listSourceFiles, listUnignoredFiles } from "./source-files.ts";

describe("listUnignoredFiles()", () => {
  it("finds the tracked files without git, but no dependencies or build output", () => {
    const files = listUnignoredFiles();
    expect(files).to.include.members([".ci/run", ...listSourceFiles()]);
    expect(files.filter((file) => /(?:^|\/)(?:node_modules|dist|\.git)\//.test(file))).to.deep.equal([]);
  });
});

describeWithGit(
  ".gitignore",
  () => {
    it("ignores Finder's .DS_Store", () => {
      const args = ["-c", "core.excludesFile=/dev/null", "check-ignore", "examples/recipes/src/.DS_Store"];
      expect(spawnSync("git", args).status).to.equal(0);
    });
  },
  { needsClone: true },
);
