import { execFile } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { promisify } from "node:util";
import { expect } from "chai";
import { it } from "mocha";
import { startConnectProxy } from "./connect-proxy.ts";

const SET_DISPATCHER = `
  const { ProxyAgent, setGlobalDispatcher } = require("undici-6");
  setGlobalDispatcher(new ProxyAgent(process.env.HTTP_PROXY));`;

const APPLICATIONS = {
  "without a proxy": { setUp: "", env: {} },
  "with NODE_USE_ENV_PROXY": { setUp: "", env: { NODE_USE_ENV_PROXY: "1" } },
  "with a proxy that was set with undici 6": { setUp: SET_DISPATCHER, env: {} },
};

/** Runs a CommonJS application that ends with a `fetch`, and returns whether that went through the proxy. */
async function fetchAfter(code: string, env: NodeJS.ProcessEnv): Promise<boolean> {
  const proxy = await startConnectProxy();
  const server = createServer((_, response) => response.end());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const target = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const script = `(async () => {
    ${code};
    await fetch("http://${target}", { method: "POST", body: "a", headers: { "Content-Length": "1" } });
  })()`;
  const options = { cwd: import.meta.dirname, env: { ...env, HTTP_PROXY: proxy.url } };
  try {
    await promisify(execFile)(process.execPath, ["--eval", script], options);
  } finally {
    server.close();
    await proxy[Symbol.asyncDispose]();
  }
  return proxy.targets.includes(target);
}

/**
 * Adds tests that compare an application's `fetch` with and without some code of ours. Which proxy settings it follows
 * depends on the Node.js version.
 */
export function itKeepsFetch(getCode: () => string): void {
  for (const [name, { setUp, env }] of Object.entries(APPLICATIONS)) {
    it(`leaves the application's fetch alone, ${name}`, async () => {
      expect(await fetchAfter(setUp + getCode(), env)).to.equal(await fetchAfter(setUp, env));
    });
  }
}
