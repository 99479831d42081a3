import { deepStrictEqual } from "node:assert";
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";

const SHELLS = ["sh", "bash", "zsh"].filter((shell) => spawnSync(shell, ["-c", ":"]).status === 0);

/** Names that Kubernetes accepts for a Role, and that are valid file names too. */
export const AWKWARD_NAMES: readonly string[] = [
  "x;touch pasted;y",
  `it's "$(touch pasted)" \`touch pasted\` \\ * ~ !! é`,
  "=sh",
  "a\ntouch pasted\n",
  "\u001b[1D;touch pasted;\u0003\r\u202e'\\n1",
];

/**
 * Runs a printed command in sh, bash and zsh, as far as they're installed, with a stand-in for `program`. Returns what
 * the stand-in got.
 *
 * @throws if the shells disagree, or the command creates a file
 */
export function pasteCommand(command: string, program = "kubectl"): { args: string[]; input: string } {
  const cwd = mkdtempSync(join(tmpdir(), "gatewright-paste-"));
  try {
    mkdirSync(join(cwd, "bin"));
    writeFileSync(join(cwd, "bin", program), `#!/bin/sh\nprintf '%s\\0' "$@"\ncat\n`, { mode: 0o755 });
    const env = { PATH: `${join(cwd, "bin")}${delimiter}${process.env["PATH"]}` };
    const [first = "", ...others] = SHELLS.map((shell) =>
      execFileSync(shell, ["-c", command], { cwd, env, stdio: ["ignore", "pipe", "pipe"], encoding: "utf8" }),
    );
    deepStrictEqual(readdirSync(cwd), ["bin"], `another command ran: ${command}`);
    for (const output of others) deepStrictEqual(output, first);
    const args = first.split("\0");
    return { input: args.pop() ?? "", args };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
