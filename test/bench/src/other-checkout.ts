import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** A checkout of another commit, with built packages. */
export interface OtherCheckout {
  /** The commit as the user wrote it. */
  readonly name: string;
  /** Absolute path of the script that starts the server of this commit. */
  readonly serverScript: string;
}

/** Checks out a commit of this repository into `folder`, and builds its packages. */
export function buildCommit(name: string, folder: string): OtherCheckout {
  const run = (cwd: string, command: string, ...args: string[]): void =>
    void execFileSync(command, args, { cwd, stdio: ["ignore", "ignore", "inherit"] });
  console.error(`building ${name}`);
  const repository = fileURLToPath(new URL("../../..", import.meta.url));
  run(repository, "git", "worktree", "add", "--detach", folder, name);
  const serverScript = findServerScript(folder);
  run(folder, "npx", "-y", "pnpm@12.21.0", "install", "--frozen-lockfile");
  run(folder, "npx", "-y", "pnpm@12.21.0", "exec", "tsc", "-b", "tsconfig.build.json");
  return { name, serverScript };
}

/** @throws Error if the checkout has no benchmark */
export function findServerScript(folder: string): string {
  // Older commits have the benchmark in the root of the repository.
  const scripts = ["test/bench", "bench"].map((bench) => join(folder, bench, "src/gatewright-server.ts"));
  const script = scripts.find((path) => existsSync(path));
  if (script === undefined) throw new Error(`Cannot find ${scripts.join(" or ")}. Choose a newer commit.`);
  return script;
}
