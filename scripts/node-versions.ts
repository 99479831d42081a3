import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { tmpdir } from "node:os";

/** The oldest and the newest Node.js that we support. `node-versions.test.ts` finds the places that must agree. */
export const nodeVersions = { oldest: "26.15", newest: "26" };

/** Whether this clone has its pinned Node.js. It's an optional dependency, which pnpm skips if the download fails. */
export const hasPinnedNode = existsSync(new URL("../node_modules/node/bin/node", import.meta.url));

/** Returns the path of a Node.js binary from the npm package `node`, which npx installs in its cache. */
export function findNode(version: string): string {
  const args = ["-y", "--prefer-offline", "-p", `node@${version}`, "node", "-p", "process.execPath"];
  // Run outside the clone, where npx would first spend seconds reading all of `node_modules`.
  return execFileSync("npx", args, { cwd: tmpdir(), encoding: "utf8" }).trim();
}
