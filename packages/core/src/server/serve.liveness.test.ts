import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { text } from "node:stream/consumers";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { certificateFolder, until } from "../../test/servers.ts";
import { createRequest } from "../k8s/create-request.ts";

const OK = "200 ok";
const BROKEN = "503 failing since an uncaught error: plugin one";

/** A `setup` that forgets the `error` listener of its connection. */
const CARELESS_SETUP = "setup: () => ({ socket: connectToBackend() }),";

describe("serve(options): the liveness probe after an uncaught error", () => {
  let backend: Server;
  let sockets: Socket[];
  let child: ChildProcess;
  let output: string;

  beforeEach(async () => {
    sockets = [];
    backend = createServer((socket) => sockets.push(socket.on("error", () => {})));
    await once(backend.listen(0, "127.0.0.1"), "listening");
  });

  afterEach(async () => {
    const closed = once(child, "close");
    if (child.kill("SIGKILL")) await closed;
    for (const socket of sockets) socket.destroy();
    await once(backend.close(), "close");
  });

  /**
   * Starts a process that serves one plugin. The arguments are source code: more members of the `plugin`, and more
   * `options` for `serve`. The name of a reviewed Pod tells `handle` what to do.
   */
  async function start(plugin: string, options = ""): Promise<void> {
    const url = (file: string) => JSON.stringify(new URL(file, import.meta.url).href);
    const script = `
      import { connect } from "node:net";
      import { definePlugin, serve } from ${url("../index.ts")};
      const connectToBackend = () => connect(${(backend.address() as AddressInfo).port}, "127.0.0.1").resume();
      const on = { "v1/pods": ["CREATE"] };
      async function handle({ name }, { state, deny }) {
        if (name === "denies") return deny("no");
        if (name === "hangs") return new Promise(() => {});
        if (name === "connects") return void connectToBackend();
        if (name === "waits") {
          console.log("waiting");
          return new Promise((resolve) => process.stdin.once("data", () => resolve()));
        }
        if (name === "throws" || state?.socket?.destroyed) throw new Error("the backend is down");
      }
      const one = definePlugin({ name: "one", validate: { on, exemptUsernames: ["admin"], handle }, ${plugin} });
      await serve({
        webhooks: { "a.example.com": { plugins: [one()] } },
        port: 0,
        host: "127.0.0.1",
        tls: { development: { folder: ${JSON.stringify(await certificateFolder())} } },
        ${options}
      });`;
    child = spawn(process.execPath, ["--input-type=module", "-e", script], { stdio: ["pipe", "pipe", "inherit"] });
    output = "";
    child.stdout?.on("data", (chunk: Buffer) => (output += chunk.toString()));
    await until("the server listens", () => output.includes('"listening"'));
  }

  async function call(path: string, body?: string): Promise<string> {
    const [, url = ""] = /"url":"(.*?)"/.exec(output) ?? [];
    const outgoing = request(url + path, {
      method: body === undefined ? "GET" : "POST",
      headers: { "content-type": "application/json" },
      rejectUnauthorized: false,
      agent: false,
    });
    const [response] = (await once(outgoing.end(body), "response")) as [IncomingMessage];
    return `${response.statusCode} ${await text(response)}`;
  }

  function review(name: string, { path = "/validate/a.example.com", username = "alice", resource = "v1/pods" } = {}) {
    const object = { apiVersion: "v1", kind: "Pod", metadata: { name, namespace: "shop" } };
    const options = { uid: "a", resource, object, oldObject: null, userInfo: { username } };
    const body = { request: createRequest({ ...options, operation: "CREATE" }) };
    return call(path, JSON.stringify({ apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", ...body }));
  }

  /** Repeats an action, and returns the response of the liveness probe. */
  async function probeAfter(times: number, action: () => Promise<unknown>): Promise<string> {
    for (let count = 0; count < times; count++) await action();
    return call("/healthz");
  }

  /** Resets the oldest connection to the backend, and waits until the server logs the error. */
  async function resetConnection(): Promise<void> {
    const countErrors = () => output.split("ECONNRESET").length;
    const before = countErrors();
    await until("the plugin has connected", () => sockets.length > 0);
    sockets.shift()?.resetAndDestroy();
    await until("the error is logged", () => countErrors() > before);
  }

  const setups = {
    "an exception": CARELESS_SETUP,
    "an unhandled rejection": 'setup() { connectToBackend().on("error", async (error) => { throw error; }); },',
  };
  for (const [kind, setup] of Object.entries(setups)) {
    it(`fails if three calls fail after ${kind} in code that setup started`, async () => {
      await start(setup);
      expect(await probeAfter(3, () => review("throws"))).to.equal(OK);
      await resetConnection();
      expect(await probeAfter(2, () => review("throws"))).to.equal(OK);
      expect(await probeAfter(1, () => review("throws"))).to.equal(BROKEN);
      await until("the reason is logged", () => output.includes("failing the liveness probe"));
    });
  }

  it("counts timeouts as failures", async () => {
    await start(CARELESS_SETUP);
    await resetConnection();
    await Promise.all([1, 2, 3].map(() => review("hangs", { path: "/validate/a.example.com?timeout=1s" })));
    expect(await call("/healthz")).to.equal(BROKEN);
  });

  it("keeps counting if the error repeats", async () => {
    await start("setup() { connectToBackend(); connectToBackend(); },");
    await resetConnection();
    await probeAfter(2, () => review("throws"));
    await resetConnection();
    expect(await probeAfter(1, () => review("throws"))).to.equal(BROKEN);
  });

  it("passes from the first successful call on, such as a denial, until the next uncaught error", async () => {
    await start("setup() { connectToBackend(); connectToBackend(); },");
    await resetConnection();
    expect(await probeAfter(3, () => review("throws"))).to.equal(BROKEN);
    expect(await probeAfter(1, () => review("denies"))).to.equal(OK);
    expect(await probeAfter(4, () => review("throws"))).to.equal(OK);
    await resetConnection();
    expect(await probeAfter(2, () => review("throws"))).to.equal(OK);
    expect(await probeAfter(1, () => review("throws"))).to.equal(BROKEN);
  });

  it("passes during an outage whose errors the plugin listens for", async () => {
    await start('setup: ({ log }) => ({ socket: connectToBackend().on("error", (err) => log.warn({ err }, "")) }),');
    await resetConnection();
    expect(await review("web")).to.match(/^500 /);
    expect(await probeAfter(4, () => review("web"))).to.equal(OK);
  });

  it("passes after an uncaught error in code that a handler started", async () => {
    await start("setup: () => ({}),");
    await review("connects");
    await resetConnection();
    expect(await probeAfter(4, () => review("throws"))).to.equal(OK);
  });

  it("ignores a call that started before the error", async () => {
    await start(CARELESS_SETUP);
    const early = review("waits");
    await until("the handler runs", () => output.includes("waiting\n"));
    await resetConnection();
    child.stdin?.write("continue");
    expect(await early).to.match(/^200 /);
    expect(await probeAfter(3, () => review("web"))).to.equal(BROKEN);
  });

  it("ignores requests that skip the handler", async () => {
    await start(CARELESS_SETUP);
    await resetConnection();
    expect(await review("web", { username: "admin" })).to.match(/^200 /);
    expect(await review("web", { resource: "v2/pods" })).to.include("GW_VERSION_MISMATCH");
    expect(await probeAfter(2, () => review("web"))).to.equal(OK);
    expect(await probeAfter(1, () => review("web"))).to.equal(BROKEN);
  });

  it("fails if the mutator succeeds, and the validator then fails each request", async () => {
    await start(`${CARELESS_SETUP} mutate: { on, handle() {} },`);
    await resetConnection();
    const createPod = () => review("web", { path: "/mutate/a.example.com" }).then(() => review("web"));
    expect(await probeAfter(3, createPod)).to.equal(BROKEN);
  });

  it("judges each webhook's instance of a plugin by itself, also in audit mode", async () => {
    const webhooks = `webhooks: {
      "a.example.com": { plugins: [one()], enforcement: "audit" },
      "b.example.com": { plugins: [one()] },
    },`;
    await start(
      "async setup() { const socket = connectToBackend(); await new Promise((resolve) => socket.once('connect', resolve)); return { socket }; },",
      webhooks,
    );
    await resetConnection();
    const path = "/validate/b.example.com";
    expect(await probeAfter(3, () => review("throws", { path }))).to.equal(OK);
    expect(await probeAfter(3, () => review("web").then(() => review("web", { path })))).to.equal(BROKEN);
  });

  it("fails if ready() keeps the replica from getting requests", async () => {
    await start(`${CARELESS_SETUP} ready: ({ socket }) => !socket.destroyed,`);
    await resetConnection();
    expect(await probeAfter(2, () => call("/readyz"))).to.equal(OK);
    expect(await probeAfter(1, () => call("/readyz"))).to.equal(BROKEN);
  });

  it("fails if a reconciler keeps failing", async () => {
    const plugin = `${CARELESS_SETUP}
      reads: { "v1/namespaces": () => true },
      reconcile: {
        resource: "v1/namespaces",
        handle: (request, context) => handle(request, context).then(() => ({ requeueAfterSeconds: 0.05 })),
      },`;
    const testing = JSON.stringify(import.meta.resolve("@gatewright/testing"));
    await start(plugin, `cluster: (await import(${testing})).createFakeCluster({ namespace: "default" }),`);
    await resetConnection();
    await until("the probe fails", async () => (await call("/healthz")) === BROKEN);
  });

  describe("during a rollout", () => {
    const ROLLOUT =
      "registration: async () => ({ registeredPaths: () => new Map(), isRollingOut: async () => true, async close() {} }),";

    const runSelfTest = () => until("the self-test ends", async () => !(await call("/readyz")).includes("is running"));

    it("doesn't take the samples of the self-test for a recovery", async () => {
      await start("setup() { connectToBackend(); },", ROLLOUT);
      await resetConnection();
      await until("the server is ready", async () => (await call("/readyz")) === OK);
      expect(await probeAfter(3, () => review("throws"))).to.equal(BROKEN);
    });

    it("passes if the self-test ignores the errors of its samples", async () => {
      const webhooks = `webhooks: {
        "a.example.com": { plugins: [one()], enforcement: "warn" },
      },`;
      await start(CARELESS_SETUP, ROLLOUT + webhooks);
      await resetConnection();
      await until("the server is ready", async () => (await call("/readyz")) === OK);
      expect(await call("/healthz")).to.equal(OK);
    });

    it("fails if the self-test fails three times", async () => {
      await start(CARELESS_SETUP, ROLLOUT);
      await resetConnection();
      expect(await probeAfter(3, runSelfTest)).to.equal(BROKEN);
    });
  });
});
