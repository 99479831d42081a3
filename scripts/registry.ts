/**
 * Publishes all packages to an npm registry on this machine, as a release does: `npm run registry`.
 * Other packages come from the registry that npm is configured with.
 */
import { execFile } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { runServer } from "verdaccio";
import { packPackages } from "./pack-packages.ts";

const run = promisify(execFile);

/** Matches `koa` in `/koa/-/koa-3.0.0.tgz`, but nothing in the registry's own paths, such as `/-/ping`. */
const PACKAGE_IN_PATH = /(?<=^\/)(?:@[^/]+\/)?\w[\w.-]*/;

/** These never come from another registry, where a stranger can own them. */
const OUR_PACKAGE = /^(?:@gatewright\/|(?:create-)?gatewright$)/;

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
  const verdaccio: Server = await runServer({
    storage,
    self_path: storage,
    uplinks: {},
    packages: { "**": { access: "$all", publish: "$anonymous" } },
    max_body_size: "100mb",
    log: { type: "stdout", format: "pretty", level: "fatal" },
  });
  // Redirect downloads of other packages, so that npm can use its cache. Verdaccio's proxy would fetch them all again.
  const server = createServer((request, response) => {
    const { method, url = "" } = request;
    const name = PACKAGE_IN_PATH.exec(url.replace(/%2f/i, "/"))?.[0];
    const isLocal = name === undefined || OUR_PACKAGE.test(name) || existsSync(join(storage, name));
    if (method !== "GET" || isLocal) verdaccio.emit("request", request, response);
    else response.writeHead(307, { location: upstream.trim().replace(/\/$/, "") + url }).end();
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
