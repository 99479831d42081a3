import { once } from "node:events";
import { mkdtempDisposable, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { definePlugin } from "@gatewright/core";

/** Has no form that the inspector's redaction would recognize. */
const token = "correct-horse-battery";

const wrapAsSdk = (cause: unknown) => new Error("the SDK gave up", { cause: new Error("connection error", { cause }) });

/** Calls the path with the request's name. */
const plugin = definePlugin({
  name: "scans",
  services: ["scanner"],
  validate: {
    on: { "v1/pods": ["CREATE"] },
    async handle({ name }, { services, deny, log }) {
      log.info({ services }, "scanning");
      try {
        await services.scanner.json(`/${name}`, { schema: { type: "number" } });
      } catch (error) {
        log.warn({ error }, "not scanned");
        throw name === "wrapped" ? wrapAsSdk(error) : error;
      }
      deny("failed the scan");
    },
  },
});

/** The error for each name of a request. The name `ok` gets a denial. */
const failures = {
  "401": 'service "scanner" rejected the token (401)',
  "302": `service "scanner" answered 302`,
  wrapped: 'service "scanner" answered 503',
  text: 'service "scanner" answered 200, but not with JSON',
  "200": 'service "scanner" answered 200',
  garbage: 'service "scanner" cannot be reached',
};

/** Starts a service that requires a token and repeats it in each failure, and returns a plugin that calls it. */
export async function startEchoService() {
  const folder = await mkdtempDisposable(join(tmpdir(), "gatewright-service-"));
  const tokenFile = join(folder.path, "token");
  await writeFile(tokenFile, token);
  const server = createServer(({ url = "", headers, socket }, response) => {
    const name = url.slice(1);
    if (headers.authorization !== `Bearer ${token}`) response.writeHead(403).end();
    else if (name === "ok") response.end("1");
    else if (name === "text") response.end(token);
    else if (name === "garbage") socket.end(`${token}\r\n\r\n`);
    else
      response.writeHead(Number(name) || 503, token, { location: `/${token}` }).end(JSON.stringify({ [token]: token }));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {
    token,
    failures,
    entry: { plugin: plugin(), services: { scanner: { url, tokenFile } } },
    async [Symbol.asyncDispose]() {
      server.close().closeAllConnections();
      await folder.remove();
    },
  };
}
