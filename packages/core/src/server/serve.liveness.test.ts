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

/** A `setup` that forgets the `error` listener of its connection. */
const CARELESS_SETUP = "setup: () => ({ socket: connectToBackend() }),";

describe("serve(options): the probes after a plugin's uncaught error", () => {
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
      import { createRegistration } from ${url("../../test/registration.ts")};
      import { definePlugin, serve } from ${url("../index.ts")};
      const connectToBackend = () => connect(${(backend.address() as AddressInfo).port}, "127.0.0.1").resume();
      const on = { "v1/pods": ["CREATE"] };
      async function handle({ name }, { state }) {
        if (name === "hangs") return new Promise(() => {});
        if (name === "throws" || state?.socket?.destroyed) throw new Error("the backend is down");
      }
      const one = definePlugin({ name: "one", validate: { on, handle }, ${plugin} });
      await serve({
        webhooks: { "a.example.com": { plugins: [{ plugin: one(), timeoutSeconds: 0.1 }] } },
        port: 0,
        host: "127.0.0.1",
        tls: { development: { folder: ${JSON.stringify(await certificateFolder())} } },
        ${options}
      });`;
    child = spawn(process.execPath, ["--input-type=module", "-e", script], { stdio: ["ignore", "pipe", "inherit"] });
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

  function review(name: string) {
    const object = { apiVersion: "v1", kind: "Pod", metadata: { name, namespace: "shop" } };
    const options = { uid: "a", resource: "v1/pods", object, oldObject: null, userInfo: { username: "alice" } };
    const body = { request: createRequest({ ...options, operation: "CREATE" }) };
    return call(
      "/validate/a.example.com",
      JSON.stringify({ apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", ...body }),
    );
  }

  /** Sends a review five times, and returns the status codes. */
  async function repeatReview(name: string): Promise<string[]> {
    const responses = await Promise.all([1, 2, 3, 4, 5].map(() => review(name)));
    return [...new Set(responses.map((response) => response.slice(0, 3)))];
  }

  const callProbes = () => Promise.all([call("/healthz"), call("/readyz")]);

  /** Resets the oldest connection to the backend, and waits until the server logs the error. */
  async function resetConnection(): Promise<void> {
    const countErrors = () => output.split("ECONNRESET").length;
    const before = countErrors();
    await until("the plugin has connected", () => sockets.length > 0);
    sockets.shift()?.resetAndDestroy();
    await until("the error is logged", () => countErrors() > before);
  }

  it("pass if a tenant makes the handler throw after a harmless rejection in setup", async () => {
    await start('setup() { Promise.reject(new Error("harmless")); },');
    await until("the error is logged", () => output.includes("GW_PLUGIN_UNCAUGHT"));
    expect(await repeatReview("throws")).to.deep.equal(["500"]);
    expect(await callProbes()).to.deep.equal([OK, OK]);
  });

  it("pass if every review fails or times out", async () => {
    await start(CARELESS_SETUP);
    await resetConnection();
    expect(await repeatReview("web")).to.deep.equal(["500"]);
    expect(await repeatReview("hangs")).to.deep.equal(["500"]);
    expect(await callProbes()).to.deep.equal([OK, OK]);
  });

  it("pass if a reconciler keeps failing", async () => {
    const plugin = `${CARELESS_SETUP}
      reads: { "v1/namespaces": () => true },
      reconcile: {
        resource: "v1/namespaces",
        handle(_request, { state }) {
          if (!state.socket.destroyed) return { requeueAfterSeconds: 0.05 };
          console.log("reconcile fails");
          throw new Error("the backend is down");
        },
      },`;
    const testing = JSON.stringify(import.meta.resolve("@gatewright/testing"));
    await start(plugin, `cluster: (await import(${testing})).createFakeCluster({ namespace: "default" }),`);
    await resetConnection();
    await until("five calls have failed", () => output.split("reconcile fails\n").length > 5);
    expect(await callProbes()).to.deep.equal([OK, OK]);
  });

  it("leave it to ready() to fail the readiness probe, but not the liveness probe", async () => {
    await start(`${CARELESS_SETUP} ready: ({ socket }) => !socket.destroyed,`);
    await resetConnection();
    for (let probe = 0; probe < 5; probe++) expect(await call("/readyz")).to.match(/^503 .*one/);
    expect(await call("/healthz")).to.equal(OK);
  });

  it("leave it to the self-test to stop a rollout, without failing the liveness probe", async () => {
    await start(CARELESS_SETUP, "registration: async () => createRegistration({ isRollingOut: async () => true }),");
    await resetConnection();
    for (let attempt = 0; attempt < 3; attempt++) {
      await until("the self-test fails", async () => (await call("/readyz")).includes("one failed the self-test"));
    }
    expect(await call("/healthz")).to.equal(OK);
  });
});
