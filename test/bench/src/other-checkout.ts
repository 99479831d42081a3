import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";

/** A checkout of another commit, with built packages. */
export interface OtherCheckout {
  /** The commit as the user wrote it. */
  readonly name: string;
  readonly folder: string;
}

/** Checks out a commit of this repository into `folder`, and builds its packages. */
export function buildCommit(name: string, folder: string): OtherCheckout {
  const run = (cwd: string, command: string, ...args: string[]): void =>
    void execFileSync(command, args, { cwd, stdio: ["ignore", "ignore", "inherit"] });
  console.error(`building ${name}`);
  const repository = fileURLToPath(new URL("../../..", import.meta.url));
  run(repository, "git", "worktree", "add", "--detach", folder, name);
  run(folder, "npx", "-y", "pnpm@12.21.0", "install", "--frozen-lockfile");
  run(folder, "npx", "-y", "pnpm@12.21.0", "exec", "tsc", "-b", "tsconfig.build.json");
  return { name, folder };
}
