import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rm, symlink, writeFile } from "node:fs/promises";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { text } from "node:stream/consumers";
import { creates } from "@gatewright/testing";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { findSnippets } from "../../../scripts/snippets.ts";

const PAGE = "docs/reference/plugins.md";

/** Speaks enough of Redis's protocol for the `redis` package. Its sets have only the member `frozen`. */
async function startRedis() {
  const sockets = new Set<Socket>();
  let isUp = true;
  const server = createServer((socket) => {
    if (!isUp) return void socket.resetAndDestroy();
    sockets.add(socket.on("error", () => {}));
    socket.setEncoding("utf8").on("data", (commands: string) => {
      for (const command of commands.split(/^\*\d+\r\n/m).slice(1)) {
        if (command.includes("SISMEMBER")) socket.write(command.endsWith("\nfrozen\r\n") ? ":1\r\n" : ":0\r\n");
        else socket.write(command.includes("HELLO") ? "%1\r\n+proto\r\n:3\r\n" : "+OK\r\n");
      }
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const goDown = (): void => {
    isUp = false;
    for (const socket of sockets) socket.destroy();
  };
  return {
    url: `redis://127.0.0.1:${(server.address() as AddressInfo).port}`,
    goDown,
    comeBack: () => void (isUp = true),
    async close() {
      goDown();
      await once(server.close(), "close");
    },
  };
}

describe(`${PAGE}: long-lived connections`, () => {
  let folder: string;
  let redis: Awaited<ReturnType<typeof startRedis>>;
  let child: ChildProcess;
  let closed: Promise<unknown[]>;
  let output: string;

  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), "gatewright-connections-"));
    await symlink(resolve("test/e2e/node_modules"), join(folder, "node_modules"));
    await writeFile(join(folder, "package.json"), JSON.stringify({ type: "module" }));
    redis = await startRedis();
  });

  afterEach(async () => {
    child.kill("SIGKILL");
    await closed;
    await redis.close();
    await rm(folder, { recursive: true });
  });

  const waitFor = (what: string, condition: () => boolean | Promise<boolean>) =>
    waitUntil(condition, { what, timeoutMs: 60_000 });

  /** Serves the page's plugin from a configuration file, after `edit` has changed its code. */
  async function start(
    configFile: "gatewright.yaml" | "gatewright.config.ts",
    edit = (code: string) => code,
    toWebhooks = (plugin: string) => `"a.example.com": { plugins: [${plugin}] }`,
  ) {
    const snippets = findSnippets(PAGE, await readFile(PAGE, "utf8"));
    const { code = "" } = snippets.find((snippet) => snippet.code.startsWith("// change-freeze.ts")) ?? {};
    await writeFile(join(folder, "change-freeze.ts"), edit(code));
    const config = JSON.stringify({ url: redis.url });
    const toOptions = (plugin: string) =>
      `{ host: "127.0.0.1", shutdown: { gracePeriodSeconds: 0 }, webhooks: { ${toWebhooks(plugin)} } }`;
    const contents = {
      "gatewright.yaml": toOptions(`{ plugin: ./change-freeze.ts, config: ${config} }`),
      "gatewright.config.ts": `import { defineConfig } from "@gatewright/server";
        import changeFreeze from "./change-freeze.ts";
        export default defineConfig(${toOptions(`changeFreeze(${config})`)});`,
    };
    await writeFile(join(folder, configFile), contents[configFile]);
    child = spawn(process.execPath, [resolve("packages/server/dist/main.js"), "--port", "0"], { cwd: folder });
    closed = once(child, "close");
    output = "";
    for (const stream of [child.stdout, child.stderr]) stream?.on("data", (chunk) => (output += chunk));
    await waitFor("the server", () => output.includes('"listening"') || child.exitCode !== null);
    expect(output).to.include('"listening"');
  }

  async function call(path: string, body?: object): Promise<string> {
    const [, url = ""] = /"url":"(https.*?)"/.exec(output) ?? [];
    const headers = { "content-type": "application/json" };
    const options = { method: body ? "POST" : "GET", headers, rejectUnauthorized: false, agent: false };
    const [response] = (await once(request(url + path, options).end(JSON.stringify(body)), "response")) as [
      IncomingMessage,
    ];
    return `${response.statusCode} ${await text(response)}`;
  }

  function review(namespace: string, webhook = "a.example.com"): Promise<string> {
    const spec = { containers: [{ name: "web", image: "nginx" }] };
    const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "web", namespace }, spec };
    const body = { apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", request: creates(pod) };
    return call(`/validate/${webhook}?timeout=1s`, body);
  }

  const waitUntilAllowed = () => waitFor("a review", async () => (await review("shop")).includes('"allowed":true'));

  async function expectThreeFailures(): Promise<void> {
    for (const response of await Promise.all(["a", "b", "c"].map((name) => review(name)))) {
      expect(response).to.match(/^500 /);
    }
  }

  async function expectProbesToPass(): Promise<void> {
    expect([await call("/healthz"), await call("/readyz")]).to.deep.equal(["200 ok", "200 ok"]);
  }

  const withoutListener = (code: string) => code.replace(/redis\.on\("error".*?\n {4}\}\);/s, "");

  const atTopLevel = (code: string) =>
    code
      .replace(/setup\(.*?return \{ redis \};/s, "setup() { return { redis };")
      .replace("export default", `const redis = await createClient({ url: "${redis.url}" }).connect();\n$&`);

  it("starts while Redis is down, survives an outage without a restart, and closes its client", async () => {
    redis.goDown();
    await start("gatewright.config.ts");
    for (let outage = 0; outage < 2; outage++) {
      redis.goDown();
      await expectThreeFailures();
      await expectProbesToPass();
      redis.comeBack();
      await waitUntilAllowed();
    }
    expect(await review("frozen")).to.include("namespace frozen is in a change freeze");
    child.kill("SIGTERM");
    expect(await closed).to.deep.equal([0, null]);
    expect(output).not.to.match(/GW_PLUGIN_UNCAUGHT|cannot exit|close\(\) failed/);
  });

  for (const [place, edit] of [
    ["in setup", withoutListener],
    ["at the top level of a plugin in gatewright.yaml", atTopLevel],
  ] as const) {
    it(`stays disconnected, and passes the probes, if a client ${place} has no error listener`, async () => {
      await start("gatewright.yaml", edit);
      await waitUntilAllowed();
      redis.goDown();
      await waitFor("the uncaught error", () => output.includes("unawaited promises"));
      redis.comeBack();
      await expectThreeFailures();
      await expectProbesToPass();
    });
  }

  it("keeps serving an enforced webhook while a plugin in audit mode has uncaught errors in a timer", async () => {
    const timer = 'setInterval(async () => redis.withAbortSignal(AbortSignal.timeout(50)).get("a"), 100);';
    await start(
      "gatewright.yaml",
      (code) => code.replace("return { redis };", `${timer} $&`),
      (plugin) => `
        "a.example.com": { enforcement: audit, plugins: [${plugin}] },
        "b.example.com": { plugins: [{ plugin: "@gatewright/plugin-run-as-nonroot", config: { strict: true } }] }`,
    );
    redis.goDown();
    await waitFor("the uncaught error", () => output.includes("GW_PLUGIN_UNCAUGHT"));
    for (const name of ["a", "b", "c"]) expect(await review(name)).to.include('"allowed":true');
    await expectProbesToPass();
    expect(await review("shop", "b.example.com")).to.include('"allowed":false');
  });

  it("shuts down after an error of a client at the top level of a module that gatewright.config.ts imports", async () => {
    await start("gatewright.config.ts", atTopLevel);
    redis.goDown();
    expect(await closed).to.deep.equal([1, null]);
    expect(output).to.include("uncaught error outside of a plugin");
  });
});
