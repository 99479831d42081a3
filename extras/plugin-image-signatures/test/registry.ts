/** A real registry (crane) behind a proxy that can misbehave, and real cosign signatures. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { createServer, type IncomingMessage, type RequestListener, request, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import { requireSigningTools } from "@gatewright/test-helpers";

/** Starts an HTTP server on this machine. */
export async function listen(listener: RequestListener) {
  const server = createServer(listener).listen(0, "127.0.0.1");
  await once(server, "listening");
  const close = () => new Promise((resolve) => server.close(resolve).closeAllConnections());
  return { host: `127.0.0.1:${(server.address() as AddressInfo).port}`, close };
}

/** Returns a truthy value if it handles a request in place of the registry. */
type Interceptor = (request: IncomingMessage, response: ServerResponse) => unknown;

export type TestRegistry = Awaited<ReturnType<typeof startRegistry>>;

/** Starts a registry, and creates the key pairs `ci` and `stranger`. */
export async function startRegistry(hook: Mocha.Context) {
  const tools = await requireSigningTools(hook);
  const folder = await mkdtemp(join(tmpdir(), "gatewright-signatures-"));
  // cosign tries to download Sigstore's public trusted root, and continues without it. A proxy on a closed port keeps
  // that request on this machine. Go never uses a proxy for loopback addresses.
  const env = { COSIGN_PASSWORD: "", HOME: folder, HTTPS_PROXY: "http://127.0.0.1:1" };
  const run = async (tool: keyof typeof tools, ...args: string[]) =>
    (await promisify(execFile)(tools[tool], args, { cwd: folder, env })).stdout.trim();
  const child = spawn(tools.crane, ["registry", "serve", "--address=127.0.0.1:0"], {
    stdio: ["ignore", "ignore", "pipe"],
  });
  // crane's first log line ends with the port that it has chosen.
  const [line] = await once(createInterface(child.stderr), "line");
  const direct = `127.0.0.1:${/\d+$/.exec(line)?.[0]}`;
  const proxy = await listen((incoming, response) => {
    const { method, url = "", headers } = incoming;
    registry.requests.push(`${method} ${url}`);
    if (registry.intercept?.(incoming, response)) return;
    const outgoing = request(`http://${direct}${url}`, { method, headers, agent: false }, (upstream) =>
      upstream.pipe(response.writeHead(upstream.statusCode ?? 502, upstream.headers)),
    );
    incoming.pipe(outgoing.on("error", () => response.destroy()));
  });
  for (const name of ["ci", "stranger"]) {
    await run("cosign", "generate-key-pair", `--output-key-prefix=${name}`);
  }
  // An empty tar archive consists of two blocks of 512 zero bytes.
  await writeFile(join(folder, "empty.tar"), Buffer.alloc(1024));
  const offline = ["--yes", "--use-signing-config=false", "--tlog-upload=false"];
  let pushCount = 0;
  const registry = {
    folder,
    /** The address of crane itself. Requests to it are neither recorded nor intercepted. */
    direct,
    run,
    /** cosign's flags for signing without Sigstore's services. */
    offline,
    /** The address of the proxy, for the plugin. */
    host: proxy.host,
    publicKey: await readFile(join(folder, "ci.pub"), "utf8"),
    strangerKey: await readFile(join(folder, "stranger.pub"), "utf8"),
    requests: [] as string[],
    intercept: undefined as Interceptor | undefined,
    /** Pushes a new image, and returns its digest. */
    async push(name: string): Promise<string> {
      const image = `${direct}/${name}`;
      await run("crane", "append", "--oci-empty-base", "--new_layer=empty.tar", "--new_tag", image);
      // Give each image a different digest.
      await run("crane", "mutate", `--label=count=${pushCount++}`, image);
      return run("crane", "digest", image);
    },
    /** Signs an image with a key, as a bundle or in cosign's older format. */
    async sign(name: string, { key = "ci", isBundle = true } = {}): Promise<void> {
      const flags = [`--key=${key}.key`, `--new-bundle-format=${isBundle}`];
      await run("cosign", "sign", ...offline, ...flags, `${direct}/${name}`);
    },
    /** Signs an image with a key in cosign's older format, and stores the signature as a referrer. */
    async signAsReferrer(name: string, key = "ci"): Promise<void> {
      const flags = [`--key=${key}.key`, "--new-bundle-format=false", "--registry-referrers-mode=oci-1-1"];
      const options = { cwd: folder, env: { ...env, COSIGN_EXPERIMENTAL: "1" } };
      await promisify(execFile)(tools.cosign, ["sign", ...offline, ...flags, `${direct}/${name}`], options);
    },
    async stop(): Promise<void> {
      await proxy.close();
      child.kill();
      await once(child, "close");
      await rm(folder, { recursive: true });
    },
  };
  return registry;
}
