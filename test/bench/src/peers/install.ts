import { execFileSync, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CACHE, REPOSITORY } from "../other-checkout.ts";

type Peer = "controller-runtime" | "pepr" | "conftest" | "json-schema-to-typescript";

const SOURCES = join(REPOSITORY, "test/bench/peers");
const NPM_CI = ["ci", "--ignore-scripts", "--prefer-offline", "--no-audit", "--no-fund"];

/** Builds the peers in the user's cache, unless an earlier run has built the same sources. */
export function installPeers(log: (line: string) => void): void {
  if (!existsSync(getMarker("controller-runtime")) && spawnSync("go", ["version"]).error) {
    throw new Error("Cannot build the controller-runtime webhook: go is not on the PATH. Install Go 1.27 or later.");
  }
  install("controller-runtime", "go", ["build", "-buildvcs=false", "-o", "webhook", "."], log);
  install("pepr", "npm", NPM_CI, log);
}

/** Installs the peers of the command-line tools, like `installPeers`. */
export function installToolPeers(log: (line: string) => void): void {
  if (!existsSync(getMarker("conftest")) && spawnSync("micromamba", ["--version"]).error) {
    throw new Error("Cannot install conftest: micromamba is not on the PATH.");
  }
  install("conftest", "micromamba", ["create", "--yes", "--quiet", "--prefix", "./env", "-f", "environment.yml"], log);
  install("json-schema-to-typescript", "npm", NPM_CI, log);
}

/** Returns a peer's folder in the cache. Its name has a hash of the sources, so that an edit triggers a rebuild. */
export function getPeerFolder(peer: Peer): string {
  const hash = createHash("sha256");
  for (const entry of readdirSync(join(SOURCES, peer), { withFileTypes: true })) {
    if (entry.isFile()) hash.update(readFileSync(join(entry.parentPath, entry.name)));
  }
  return join(CACHE, `${peer}-${hash.digest("hex").slice(0, 12)}`);
}

/** Returns the path of the file that marks a completed build. */
function getMarker(peer: Peer): string {
  return join(getPeerFolder(peer), ".built");
}

function install(peer: Peer, command: string, args: string[], log: (line: string) => void): void {
  if (existsSync(getMarker(peer))) return;
  const cwd = getPeerFolder(peer);
  log(`installing ${peer} in ${cwd}; this can take a few minutes`);
  cpSync(join(SOURCES, peer), cwd, { recursive: true });
  // Kubebuilder's Dockerfile also builds without cgo.
  execFileSync(command, args, { cwd, stdio: "inherit", env: { ...process.env, CGO_ENABLED: "0" } });
  writeFileSync(getMarker(peer), "");
}
