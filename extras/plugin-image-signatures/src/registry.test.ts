import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createCa, issuePair } from "../../../packages/core/test/company-pki.ts";
import { readServerNames } from "../../../packages/core/test/server-names.ts";
import { temporaryFolders } from "../../../packages/core/test/test-authority.ts";
import { startConnectProxy } from "../../../packages/kubernetes/test/connect-proxy.ts";
import { listen } from "../test/registry.ts";
import { createDispatcher, RegistryError, Repository } from "./registry.ts";

describe("createDispatcher()", () => {
  const createFolder = temporaryFolders();

  it("trusts an intermediate CA in NODE_EXTRA_CA_CERTS, with and without a proxy", async () => {
    const intermediate = createCa("Registry CA", createCa("Root CA"));
    const caFile = join(await createFolder(), "ca.crt");
    await writeFile(caFile, intermediate.pem);
    const registry = createServer(issuePair(intermediate, "registry"), (_, response) => response.end());
    await once(registry.listen(0, "127.0.0.1"), "listening");
    const proxy = await startConnectProxy();
    const origin = `https://127.0.0.1:${(registry.address() as AddressInfo).port}`;
    // Use a new process, because Node reads the variable only at startup.
    const script = `const { createDispatcher } = await import("${import.meta.resolve("./registry.ts")}");
      const request = createDispatcher().request({ origin: "${origin}", method: "GET", path: "/" });
      console.log(await request.then(({ statusCode }) => statusCode, ({ code }) => code));`;
    const run = async (env: NodeJS.ProcessEnv) =>
      (await promisify(execFile)(process.execPath, ["--eval", script], { env })).stdout.trim();
    try {
      expect(await run({ NODE_EXTRA_CA_CERTS: caFile })).to.equal("200");
      expect(await run({ NODE_EXTRA_CA_CERTS: caFile, HTTPS_PROXY: proxy.url })).to.equal("200");
      expect(proxy.targets).to.have.length(1);
      expect(await run({})).to.equal("UNABLE_TO_GET_ISSUER_CERT_LOCALLY");
    } finally {
      registry.close();
      await proxy[Symbol.asyncDispose]();
    }
  });

  it("does not send the IP address of an HTTPS proxy as SNI", async () => {
    const { env } = process;
    const names = await readServerNames(async (proxyUrl) => {
      process.env = { HTTPS_PROXY: proxyUrl };
      const dispatcher = createDispatcher();
      process.env = env;
      try {
        await dispatcher.request({ origin: "https://registry.invalid", method: "GET", path: "/" });
      } finally {
        await dispatcher.destroy();
      }
    });
    expect(names).to.deep.equal([]);
  });
});

describe("Repository.get() after a bad redirect", () => {
  for (const location of ["/loop", "http://[", "data:text/plain,a", ["/a", "/b"]]) {
    it(`reports a registry failure for the location ${String(location)}`, async () => {
      const registry = await listen((_, response) =>
        response.setHeader("location", location).writeHead(307).end("moved"),
      );
      const connection = { signal: new AbortController().signal, dispatcher: createDispatcher() };
      try {
        const repository = new Repository(`http://${registry.host}`, "web", [], connection);
        expect(await repository.get("manifests/v1").catch((error: unknown) => error)).to.be.instanceOf(RegistryError);
      } finally {
        await connection.dispatcher.destroy();
        await registry.close();
      }
    });
  }
});

describe("Repository.resolve() without a digest header", () => {
  async function resolve(body: string): Promise<string> {
    const registry = await listen((_, response) => response.end(body));
    const connection = { signal: new AbortController().signal, dispatcher: createDispatcher() };
    try {
      return await new Repository(`http://${registry.host}`, "web", [], connection).resolve("v1");
    } finally {
      await connection.dispatcher.destroy();
      await registry.close();
    }
  }

  it("computes the digest of a manifest", async () => {
    const manifest = '{ "layers": [], "schemaVersion" : 2 }';
    expect(await resolve(manifest)).to.equal(`sha256:${createHash("sha256").update(manifest).digest("hex")}`);
  });

  it("reports any other response as a registry failure", async () => {
    for (const body of ["<html>Down for maintenance</html>", '{"status":"maintenance"}', ""]) {
      expect(await resolve(body).catch((error: unknown) => error), body).to.be.instanceOf(RegistryError);
    }
  });
});
