import { execFileSync } from "node:child_process";
import { describeWithGit } from "@gatewright/test-helpers/git";
import { expect } from "chai";
import { it } from "mocha";

const git = (...args: string[]) => execFileSync("git", args, { encoding: "utf8" }).trim().split("\n");

describeWithGit(
  ".gitattributes",
  () => {
    it("marks a TypeScript file as generated if and only if the file says so", () => {
      const generated = git("grep", "--files-with-matches", "^// Generated from .* Do not edit", "--", "*.ts");
      expect(git("ls-files", ":(attr:linguist-generated)*.ts")).to.have.members(generated);
    });

    it("keeps LF in a clone with core.autocrlf, which Git for Windows sets", () => {
      for (const file of ["scripts/test.ts", "README.md", ".ci/run", ".gitignore"]) {
        const lines = git("-c", "core.autocrlf=true", "cat-file", "--filters", `HEAD:${file}`);
        expect(lines.join(), file).not.to.include("\r");
      }
    });
  },
  { needsClone: true },
);
