import { type ChildProcessByStdio, spawn } from "node:child_process";
import { once } from "node:events";
import { get, request } from "node:https";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import type { Readable } from "node:stream";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { createReview } from "../../test/reviews.ts";
import { certificateFolder, until } from "../../test/servers.ts";
import { ensureDevelopmentCertificate } from "../tls/development-certificate.ts";

interface Child {
  readonly process: ChildProcessByStdio<null, Readable, Readable>;
  /** Returns the text that the process has written to standard output so far. */
  readonly out: () => string;
  readonly err: () => string;
  /** Exit code of the process, or the signal that ended it. */
  readonly ended: Promise<number | string | null>;
}

const started: Child[] = [];

const NO_GRACE_PERIOD = "shutdown: { gracePeriodSeconds: 0 }";
/** Longer than the timeout of a test. */
const LONG_GRACE_PERIOD = "shutdown: { gracePeriodSeconds: 3600 }";

/**
 * Starts a process that calls `serve` with one plugin. The strings are source code: more `options` for `serve`, more
 * members of the `plugin`, and statements that run `before` and `after` the call.
 */
async function spawnServer({ options = "", plugin = "", before = "", after = "", maxOpenFiles = 0 }): Promise<Child> {
  const url = (file: string) => JSON.stringify(new URL(file, import.meta.url).href);
  const script = `
    import { createRegistration } from ${url("../../test/registration.ts")};
    import { definePlugin } from ${url("../plugin/define-plugin.ts")};
    import { serve } from ${url("./serve.ts")};
    const testPlugin = definePlugin({
      name: "one",
      validate: {
        on: { "v1/pods": ["CREATE"] },
        handle() {},
      },
      close() { console.log("plugin closed"); },
      ${plugin}
    });
    ${before}
    const server = await serve({
      webhooks: { "pods.example.com": { plugins: [testPlugin()] } },
      port: 0,
      host: "127.0.0.1",
      tls: { development: { folder: ${JSON.stringify(await certificateFolder())} } },
      ${options}
    });
    console.log(server === undefined ? "not started" : "started");
    ${after}`;
  const limit = maxOpenFiles > 0 ? `ulimit -n ${maxOpenFiles} && ` : "";
  const subprocess = spawn(
    "sh",
    ["-c", `${limit}exec "$@"`, "sh", process.execPath, "--input-type=module", "-e", script],
    {
      stdio: ["ignore", "pipe", "pipe"],
    },
  );
  const texts = { out: "", err: "" };
  subprocess.stdout.on("data", (chunk: Buffer) => (texts.out += chunk.toString()));
  subprocess.stderr.on("data", (chunk: Buffer) => (texts.err += chunk.toString()));
  const ended = once(subprocess, "close").then(([code, signal]) => (code ?? signal) as number | string);
  const made = { process: subprocess, out: () => texts.out, err: () => texts.err, ended };
  started.push(made);
  return made;
}

const waitUntilStarted = ({ out }: Child) => until("the server has started", () => /^started$/m.test(out()));

/** Calls `/readyz` of a server, which calls the plugin's `ready`. */
async function callReadyz({ out }: Child): Promise<number> {
  await until("the URL is logged", () => out().includes('"url"'));
  const [, url = ""] = /"url":"(.*?)"/.exec(out()) ?? [];
  const [response] = await once(get(`${url}/readyz`, { rejectUnauthorized: false }), "response");
  return response.statusCode;
}

describe("serve(options): Promise<Server | undefined>", () => {
  describe("the notice that the webhooks aren't registered", () => {
    async function findNotices(options: string): Promise<{ level: number; msg: string; caFile: string }[]> {
      const server = await spawnServer({ options });
      await until("the server listens", () => server.out().includes('"msg":"listening"'));
      const lines = server.out().split("\n");
      return lines.filter((line) => line.includes("hasn't registered")).map((line) => JSON.parse(line));
    }

    it("is logged once for a development certificate, with the CA and the guide", async () => {
      const [notice, ...others] = await findNotices("");
      expect(others).to.deep.equal([]);
      expect(notice).to.include({ level: 30, caFile: join(await certificateFolder(), "ca.crt") });
      expect(notice?.msg).to.include("docs/guides/serve.md");
    });

    it("isn't logged for a server with a registration", async () => {
      const options = "registration: async () => createRegistration(),";
      expect(await findNotices(options)).to.deep.equal([]);
    });

    it("isn't logged for a server with its own certificate", async () => {
      const { certFile: cert, keyFile: key } = await ensureDevelopmentCertificate({
        folder: await certificateFolder(),
      });
      expect(await findNotices(`tls: ${JSON.stringify({ files: { cert, key } })},`)).to.deep.equal([]);
    });
  });

  afterEach(async () => {
    for (const { process: childProcess, ended } of started.splice(0)) {
      childProcess.kill("SIGKILL");
      await ended;
    }
  });

  it("resolves to undefined and exits with 1 if setup() starts a timer and then throws", async () => {
    const plugin =
      'setup() { setTimeout(() => console.log("still running"), 30_000); throw new Error("no database"); }';
    const server = await spawnServer({ plugin });
    expect(await server.ended).to.equal(1);
    expect(server.err()).to.include("no database");
    expect(server.out()).to.include("not started").and.not.include("still running");
  });

  it("keeps running if it's called again right after a failed startup", async () => {
    const after = "setTimeout(() => process.exit(7), 1_100);";
    const server = await spawnServer({ before: "await serve({ webhooks: {} });", after });
    expect(await server.ended).to.equal(7);
  });

  it("exits after SIGTERM although nobody reads its output", async () => {
    const before = "let pluginLog;";
    const plugin = "setup({ log }) { pluginLog = log; },";
    const after = 'for (let i = 0; i < 100; i++) pluginLog.info("a".repeat(100_000)); console.error("full");';
    const server = await spawnServer({ options: NO_GRACE_PERIOD, before, plugin, after });
    server.process.stdout.pause();
    await until("the output is full", () => server.err().includes("full"));
    server.process.kill("SIGTERM");
    expect(await once(server.process, "exit")).to.deep.equal([0, null]);
    server.process.stdout.resume();
  });

  it("logs that it has run out of file descriptors", async () => {
    const after = 'const { openSync } = await import("node:fs"); try { for (;;) openSync("/dev/null"); } catch {}';
    // The watchdog's thread opens and closes files while it starts, which could leave a descriptor free.
    const server = await spawnServer({ options: "watchdog: false", after, maxOpenFiles: 256 });
    await until("the error is logged", () => server.out().includes('"code":"EMFILE","msg":"out of file descriptors'));
  });

  it("hides the messages of uncaught errors once a plugin has reviewed a Secret", async () => {
    const plugin = `validate: {
      on: { "v1/secrets": ["CREATE"] },
      handle({ name, object }) {
        if (name !== "db") return;
        setTimeout(() => JSON.parse(object.data.a));
        setTimeout(() => process.emit("secret", object.data.a));
      },
    },`;
    const after = `const value = await new Promise((resolve) => process.once("secret", resolve));
      setTimeout(() => BigInt(value));`;
    const server = await spawnServer({ options: NO_GRACE_PERIOD, plugin, after });
    await waitUntilStarted(server);
    const [, url = ""] = /"url":"(.*?)"/.exec(server.out()) ?? [];
    const review = createReview({
      kind: { group: "", version: "v1", kind: "Secret" },
      resource: { group: "", version: "v1", resource: "secrets" },
      name: "db",
      object: { apiVersion: "v1", kind: "Secret", metadata: {}, data: { a: "hunter2" } },
    });
    const options = { method: "POST", headers: { "content-type": "application/json" }, rejectUnauthorized: false };
    const [response] = await once(request(`${url}/validate/pods.example.com`, options).end(review), "response");
    response.resume();
    expect(await server.ended).to.equal(1);
    expect(server.out()).to.match(/GW_PLUGIN_UNCAUGHT.*SyntaxError.*at JSON\.parse/);
    expect(server.out()).to.match(/SyntaxError.*at BigInt.*outside of a plugin/);
    expect(server.out() + server.err()).not.to.include("hunter2");
  });

  it("ends the grace period on a second signal", async () => {
    const server = await spawnServer({ options: LONG_GRACE_PERIOD });
    await waitUntilStarted(server);
    server.process.kill("SIGINT");
    await until("the server is closing", () => server.out().includes("closing"));
    expect(server.out()).not.to.include("plugin closed");
    server.process.kill("SIGTERM");
    expect(await server.ended).to.equal(0);
    expect(server.out()).to.include("plugin closed");
  });

  it("logs uncaught errors with the plugin that caused them, and continues", async () => {
    const faultyCode = `
      async setup() {
        setTimeout(() => { throw new Error("in setup"); }, 0);
        void new Promise((resolve) => setTimeout(resolve, 100)).then(() => connect(1, "127.0.0.1"));
        // The server has not started yet.
        await new Promise((resolve) => setTimeout(resolve, 50));
      },
      ready() {
        void Promise.reject(new Error("in ready"));
        return true;
      },`;
    const imports = 'import { connect } from "node:net";';
    const server = await spawnServer({
      options: `${NO_GRACE_PERIOD}, metrics: { port: 0 }`,
      plugin: faultyCode,
      before: imports,
    });
    await waitUntilStarted(server);
    await callReadyz(server);
    const lines = () =>
      server
        .out()
        .split("\n")
        .filter((line) => line.includes('"cause"'));
    await until("all errors are logged", () => lines().length === 3);
    for (const cause of ["in setup", "ECONNREFUSED", "in ready"]) {
      const line = JSON.parse(lines().find((text) => text.includes(cause)) ?? "{}") as object;
      expect(line).to.include({ plugin: "one", code: "GW_PLUGIN_UNCAUGHT" });
    }
    server.process.kill("SIGTERM");
    expect(await server.ended).to.equal(0);
  });

  const applicationErrors = {
    "an exception": 'throw new Error("own");',
    "an unhandled rejection": 'void Promise.reject(new Error("own"));',
  };
  for (const [kind, code] of Object.entries(applicationErrors)) {
    it(`closes the plugins and exits with 1 after ${kind} in the application`, async () => {
      const server = await spawnServer({ options: NO_GRACE_PERIOD, after: code });
      expect(await server.ended).to.equal(1);
      expect(server.out())
        .to.match(/Error: own.*uncaught error outside of a plugin/)
        .and.include("plugin closed");
    });
  }

  it("fails the readiness probe, and keeps the grace period if the application throws repeatedly", async () => {
    const code = 'setInterval(() => { throw new Error("own"); }, 5);';
    const server = await spawnServer({ options: LONG_GRACE_PERIOD, after: code });
    await until("ten errors are logged", () => server.out().includes("suppressing similar errors"));
    expect(await callReadyz(server)).to.equal(503);
    server.process.kill("SIGTERM");
    expect(await server.ended).to.equal(1);
  });

  it("exits with 1 if the application throws during startup", async () => {
    const slow = "setup: () => new Promise((resolve) => setTimeout(resolve, 3_600_000)),";
    const server = await spawnServer({ plugin: slow, before: 'setTimeout(() => { throw new Error("own"); });' });
    expect(await server.ended).to.equal(1);
    expect(server.out()).to.include("Error: own");
  });

  it("leaves the built-ins of JavaScript as they are", async () => {
    const server = await spawnServer({
      options: NO_GRACE_PERIOD,
      plugin: `ready() {
        const isFrozen = [Object, Array, Array.prototype.push].some(Object.isFrozen);
        console.log("built-ins:", {}.__proto__ === Object.prototype, isFrozen);
        return true;
      },`,
    });
    await waitUntilStarted(server);
    await callReadyz(server);
    await until("the plugin has looked", () => server.out().includes("built-ins:"));
    expect(server.out()).to.include("built-ins: true false\n");
  });

  it("exits with 0 on SIGTERM before the server has started", async () => {
    const slow = 'setup() { console.log("setup"); return new Promise((resolve) => setTimeout(resolve, 3_600_000)); },';
    const server = await spawnServer({ plugin: slow });
    await until("the plugin's setup() runs", () => server.out().includes("setup\n"));
    server.process.kill("SIGTERM");
    // Without a listener, Node would end with the signal, and would ignore it as process 1 of a container.
    expect(await server.ended).to.equal(0);
    expect(server.out()).to.equal("setup\n");
    expect(server.err()).to.equal("the process received SIGTERM before the server had started\n");
  });

  it("exits with 0 and logs a warning if a plugin has left a timer open", async () => {
    const server = await spawnServer({
      options: NO_GRACE_PERIOD,
      plugin: "setup() { setInterval(() => {}, 3_600_000); },",
    });
    await waitUntilStarted(server);
    server.process.kill("SIGTERM");
    expect(await server.ended).to.equal(0);
    expect(server.out()).to.match(/"open":\["Timeout"\],"msg":"the process cannot exit/);
  });

  it("exits with 1 and an error in one line if the port is in use", async () => {
    const other = createServer().listen(0, "127.0.0.1");
    await once(other, "listening");
    const { port } = other.address() as AddressInfo;
    const server = await spawnServer({ options: `port: ${port}` });
    expect(await server.ended).to.equal(1);
    other.close();
    expect(server.err()).to.match(
      /^cannot listen: .*EADDRINUSE.* another port: change the port option \[GW_LISTEN\]\n$/,
    );
    expect(server.out()).to.equal("plugin closed\nnot started\n");
  });

  it("exits with 1 and an error in one line for an invalid option", async () => {
    const server = await spawnServer({ options: "prot: 8443" });
    expect(await server.ended).to.equal(1);
    expect(server.err()).to.match(/^\/prot: unknown key "prot" [^[]+ \[GW_CONFIG_INVALID\]\n$/);
    expect(server.out()).to.equal("not started\n");
  });

  it("exits with 1 and the line of the plugin if its setup() throws", async () => {
    const server = await spawnServer({ plugin: 'setup() { throw new Error("no database"); },' });
    expect(await server.ended).to.equal(1);
    expect(server.err()).to.match(
      /^plugin "one" failed in setup\(\): no database \(.+:\d+:\d+\) \[GW_PLUGIN_SETUP\]\n$/,
    );
  });
});
