import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { describe } from "mocha";

/**
 * Declares a suite that runs git. Without git, it's skipped, and its title says why.
 *
 * @param options.needsClone - also skips the suite in an unpacked archive of this repository
 */
export function describeWithGit(title: string, suite: () => void, { needsClone = false } = {}): void {
  if (spawnSync("git", ["--version"]).status !== 0) describe.skip(`${title} (git is not installed)`, suite);
  else if (needsClone && !existsSync(".git")) describe.skip(`${title} (this is not a git clone)`, suite);
  else describe(title, suite);
}
