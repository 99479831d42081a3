/**
 * Publishes all packages to an npm registry on this machine, as a release does: `npm run registry`.
 * Other packages come from the registry that npm is configured with.
 */
import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import type { Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { runServer } from "verdaccio";
import { packPackages } from "./pack-packages.ts";

const run = promisify(execFile);

export interface Registry {
  readonly url: string;
  /** The paths of the published packages. */
  readonly tarballs: readonly string[];
  /** Publishes a tarball or the package in a folder, and returns npm's output. */
  readonly publish: (path: string) => Promise<string>;
  readonly close: () => void;
}

/** Starts a registry on a free port, with the built packages of this repository. */
export async function startRegistry(): Promise<Registry> {
  const { stdout: upstream } = await run("npm", ["config", "get", "registry"]);
  const storage = mkdtempSync(join(tmpdir(), "gatewright-registry-"));
  const openAccess = { access: "$all", publish: "$anonymous" };
  const server: Server = await runServer({
    storage,
    self_path: storage,
    uplinks: { upstream: { url: upstream.trim(), maxage: "1d" } },
    packages: {
      "{create-,}gatewright": openAccess,
      "@gatewright/*": openAccess,
      "**": { ...openAccess, proxy: "upstream" },
    },
    max_body_size: "100mb",
    log: { type: "stdout", format: "pretty", level: "fatal" },
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const tarballs = packPackages(join(storage, ".tarballs"));
  const registry: Registry = {
    url: `http://${host}`,
    tarballs,
    async publish(path) {
      // npm requires a token to publish, so pass a dummy one, which the registry ignores.
      const options = [`--registry=http://${host}`, `--//${host}/:_authToken=none`];
      const args = ["publish", resolve(path), "--provenance=false", ...options];
      return (await run("npm", args)).stdout;
    },
    close() {
      server.close();
      server.closeAllConnections();
      rmSync(storage, { recursive: true, force: true });
    },
  };
  await Promise.all(tarballs.map(registry.publish));
  return registry;
}

if (import.meta.main) {
  const { url, close } = await startRegistry();
  for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, close);
  console.log(`Use the registry in another terminal:\n\n  export npm_config_registry=${url}\n`);
}
