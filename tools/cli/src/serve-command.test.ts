import { once } from "node:events";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import type { Readable } from "node:stream";
import { fileURLToPath } from "node:url";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { type GatewrightProcess, startGatewright } from "../test/serve-process.ts";
import { createTestTerminal } from "../test/test-terminal.ts";
import { runGatewright } from "./run-gatewright.ts";

// This folder is in the package, so that plugins are found as in a user's project. Git ignores any leftovers.
const TEST_FOLDER = fileURLToPath(new URL("../.cache/", import.meta.url));

describe("gatewright serve", () => {
  let cwd: string;
  let started: GatewrightProcess | undefined;
  beforeEach(async () => {
    await mkdir(TEST_FOLDER, { recursive: true });
    cwd = await mkdtemp(join(TEST_FOLDER, "serve-"));
  });
  afterEach(async () => {
    started?.child.kill("SIGKILL");
    await started?.ended;
    await rm(cwd, { recursive: true });
  });

  const writeConfig = (more: string, file = "gatewright.yaml") =>
    writeFile(
      join(cwd, file),
      `host: 127.0.0.1
${more}webhooks:
  pods.example.com:
    plugins: [{ plugin: "@gatewright/plugin-run-as-nonroot" }]
`,
    );

  /** Runs the command in a child process. */
  function start(...args: string[]): GatewrightProcess {
    started = startGatewright(["serve", ...args], cwd);
    return started;
  }
  /** Runs the command, which fails before the server has started. */
  async function fail(...args: string[]) {
    const terminal = createTestTerminal({ cwd });
    const code = await runGatewright(["serve", ...args], terminal);
    return { code, err: terminal.err() };
  }

  it("serves the webhooks of -c with metrics and an inspector on the logged ports, and exits with 0 after SIGTERM", async () => {
    const listeners = "inspector: { port: 0 }\nmetrics: { host: 127.0.0.1, port: 0 }\n";
    await writeConfig(`${listeners}shutdown: { gracePeriodSeconds: 0 }\n`, "other.yaml");
    const { child, ended, url, ports } = start("-c", "other.yaml", "--port", "0");
    expect(await url()).to.match(/^https:\/\/127\.0\.0\.1:[1-9]\d*$/);
    const { metrics, inspector } = await ports();
    expect(await (await fetch(`http://127.0.0.1:${metrics}/metrics`)).text()).to.include("gatewright_");
    const { status, body } = await fetch(`http://127.0.0.1:${inspector}/api/events`);
    expect(status).to.equal(200);
    child.kill("SIGTERM");
    const { code, stdout, stderr } = await ended;
    expect({ code, stderr }).to.deep.equal({ code: 0, stderr: "" });
    expect(stdout).not.to.include("still open");
    await body?.cancel().catch(() => {});
  });

  it("exits after SIGTERM while it loads a plugin", async () => {
    const source = 'console.log("loading"); await new Promise((end) => setTimeout(end, 3_600_000));';
    await writeFile(join(cwd, "slow.mjs"), source);
    const slow = "webhooks: { pods.example.com: { plugins: [{ plugin: ./slow.mjs }] } }";
    await writeFile(join(cwd, "gatewright.yaml"), slow);
    const { child, ended } = start();
    await once(child.stdout as Readable, "data");
    child.kill("SIGTERM");
    // Without a listener, the code would be null, and process 1 of a container would continue.
    expect(await ended).to.deep.equal({
      code: 0,
      stdout: "loading\n",
      stderr: "the process received SIGTERM before the server had started\n",
    });
  });

  it("exits with 1 if the port is in use", async () => {
    const other = createServer().listen(0, "127.0.0.1");
    await once(other, "listening");
    await writeConfig("");
    const { code, stderr } = await start("--port", `${(other.address() as AddressInfo).port}`).ended;
    other.close();
    expect(code).to.equal(1);
    expect(stderr).to.match(/^cannot listen: .* 127\.0\.0\.1:\d+; .* \[GW_LISTEN\]\n$/);
  });

  it("exits with 2 and the position of an error in the configuration", async () => {
    await writeConfig("prot: 8443\n");
    const { code, err } = await fail();
    expect(code).to.equal(2);
    expect(err).to.match(/gatewright\.yaml:2:1: .*did you mean "port".* \[GW_CONFIG_INVALID\]\n$/);
  });

  it("rejects a --port that is out of range", async () => {
    await writeConfig("");
    const { err } = await fail("--port=65536");
    expect(err).to.include("'65536' is invalid. It must be a whole number from 0 to 65535.");
  });

  it("exits with 3 if the API server cannot be reached", async () => {
    const kubeconfig = {
      apiVersion: "v1",
      kind: "Config",
      clusters: [{ name: "a", cluster: { server: "https://127.0.0.1:1" } }],
      users: [{ name: "a", user: { token: "x" } }],
      contexts: [{ name: "a", context: { cluster: "a", user: "a" } }],
      "current-context": "a",
    };
    await writeFile(join(cwd, "kubeconfig"), JSON.stringify(kubeconfig));
    await writeConfig("cluster: { kubeconfig: none }\nport: 0\ntls: { secret: {} }\n");
    const { code, stderr } = await start("--kubeconfig", "kubeconfig").ended;
    expect(code, stderr).to.equal(3);
    expect(stderr, stderr).to.match(/ECONNREFUSED.* \[GW_CLUSTER\]\n$/);
  });
});
