import { execFileSync } from "node:child_process";

const IDENTITY = { NAME: "test", EMAIL: "test@example.com" };

/** Runs git without the settings of the user, and returns its output. */
export function git(cwd: string, ...args: readonly string[]): string {
  const identity = ["AUTHOR", "COMMITTER"].flatMap((role) =>
    Object.entries(IDENTITY).map(([key, value]) => [`GIT_${role}_${key}`, value]),
  );
  const env = { ...process.env, GIT_CONFIG_GLOBAL: "/dev/null", ...Object.fromEntries(identity) };
  return execFileSync("git", args, { cwd, env, encoding: "utf8", stdio: "pipe" }).trim();
}
