import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { matchesGlob } from "node:path";

/** Returns the files that git tracks. In an unpacked archive, or without git, returns those that it wouldn't ignore. */
export function listSourceFiles(): string[] {
  // Without --git-dir, an archive would get the files of an enclosing repository.
  const { status, stdout } = spawnSync("git", ["--git-dir=.git", "ls-files", "-z"], { encoding: "utf8" });
  return status === 0 ? stdout.split("\0").filter((file) => existsSync(file)) : listUnignoredFiles();
}

/** Supports only what our `.gitignore` has: patterns for a name at any depth. */
export function listUnignoredFiles(): string[] {
  const patterns = [".git", ...readFileSync(".gitignore", "utf8").trim().split("\n")].map((line) =>
    line.replace(/\/$/, ""),
  );
  const list = (prefix: string): string[] =>
    readdirSync(`./${prefix}`, { withFileTypes: true })
      .filter(({ name }) => !patterns.some((pattern) => matchesGlob(name, pattern)))
      .flatMap((entry) => (entry.isDirectory() ? list(`${prefix}${entry.name}/`) : prefix + entry.name));
  return list("").toSorted();
}
