import { type ChildProcessWithoutNullStreams, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { createRequire } from "node:module";
import { type AddressInfo, createServer } from "node:net";
import { text } from "node:stream/consumers";
import { fileURLToPath, pathToFileURL } from "node:url";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";

const MAIN = fileURLToPath(new URL("../dist/main.js", import.meta.url));
const withPlugin = (plugin: string) => `webhooks: { pods.example.com: { plugins: [{ plugin: "${plugin}" }] } }\n`;
const CONFIG = `${withPlugin("@gatewright/policies/no-latest-tag")}host: 127.0.0.1\n`;

describe("gatewright-server", () => {
  const createFolder = useConfigFolders();
  let child: ChildProcessWithoutNullStreams | undefined;
  afterEach(() => void child?.kill("SIGKILL"));

  /** @param stopAt - sends SIGTERM when the standard output contains this text */
  async function run(files: Record<string, string>, args: string[], stopAt?: string) {
    const started = spawn(process.execPath, [MAIN, ...args], { cwd: await createFolder(files) });
    child = started;
    let stdout = "";
    started.stdout.setEncoding("utf8").on("data", (chunk: string) => {
      stdout += chunk;
      if (stopAt !== undefined && stdout.includes(stopAt) && !started.killed) started.kill("SIGTERM");
    });
    const [stderr, [code]] = await Promise.all([text(started.stderr), once(started, "close")]);
    return { code: code as number | null, stdout, stderr };
  }

  it("serves the file of --config on --port, and shuts down after SIGTERM", async () => {
    const files = { "other.yaml": `${CONFIG}shutdown: { gracePeriodSeconds: 0 }` };
    const { code, stdout, stderr } = await run(files, ["--config", "other.yaml", "--port", "0"], '"url"');
    expect({ code, stderr }).to.deep.equal({ code: 0, stderr: "" });
    expect(stdout).to.match(/"url":"https:\/\/127\.0\.0\.1:\d{5}"/);
  });

  it("exits after SIGTERM while it loads a plugin", async () => {
    const source = 'console.log("loading"); await new Promise((end) => setTimeout(end, 3_600_000));';
    const files = { "gatewright.yaml": withPlugin("./slow.mjs"), "slow.mjs": source };
    const { code, stderr } = await run(files, [], "loading");
    expect(stderr).to.equal("the process received SIGTERM before the server had started\n");
    expect(code).to.equal(0);
  });

  it("imports no package before it handles signals", () => {
    const hook = `data:text/javascript,import { registerHooks } from "node:module";
      registerHooks({ load: (url, context, next) => (console.log(url), next(url, context)) });`;
    const output = execFileSync(process.execPath, ["--import", hook, MAIN, "--help"], { encoding: "utf8" });
    expect(output).to.include("run-server.js").and.include("Usage: gatewright-server");
    expect(output).not.to.match(/node_modules|\/core\//);
  });

  for (const [files, args, message] of [
    [{}, ["--confg", "a.yaml"], "Unknown option '--confg'"],
    [{}, ["a.yaml"], "Unexpected argument 'a.yaml'"],
    [{}, ["--port=65536"], "It must be a whole number from 0 to 65535."],
    [{}, [], "the file does not exist [GW_CONFIG_UNREADABLE]\nto use another configuration file, use -c FILE"],
    [{ "gatewright.yaml": `${CONFIG}prot: 1` }, [], 'did you mean "port"'],
    [{ "gatewright.yaml": CONFIG, "gatewright.config.ts": "" }, [], "multiple configuration files"],
    [{ "gatewright.yaml": withPlugin("./a.mjs"), "a.mjs": "await new Promise(() => {});" }, [], "never settles"],
  ] as const) {
    it(`exits with 2 and says ${JSON.stringify(message)}`, async () => {
      const { code, stderr } = await run(files, [...args]);
      expect(stderr).to.include(message);
      expect(code).to.equal(2);
    });
  }

  it("keeps cluster.timeoutMs, but not deployment's inCluster, with --kubeconfig", async () => {
    const silent = createServer((socket) => socket.on("error", () => {}).resume()).listen(0, "127.0.0.1");
    await once(silent, "listening");
    try {
      const kubeconfig = JSON.stringify({
        clusters: [{ name: "a", cluster: { server: `https://127.0.0.1:${(silent.address() as AddressInfo).port}` } }],
        contexts: [{ name: "a", context: { cluster: "a" } }],
        "current-context": "a",
      });
      const files = { kubeconfig, "gatewright.yaml": `${CONFIG}cluster: { timeoutMs: 50 }\ndeployment: {}` };
      const { stderr } = await run(files, ["--kubeconfig", "kubeconfig", "--port", "0"]);
      expect(stderr).to.include("no complete response within 0.05 s");
    } finally {
      await once(silent.close(), "close");
    }
  });

  it("gives a plugin's own client the cluster of --kubeconfig and --context", async () => {
    const kubeconfig = JSON.stringify({
      clusters: [{ name: "a", cluster: { server: "https://127.0.0.1:1" } }],
      contexts: ["production", "kind"].map((name) => ({ name, context: { cluster: "a" } })),
      "current-context": "production",
    });
    const clientNode = createRequire(import.meta.resolve("@gatewright/kubernetes")).resolve("@kubernetes/client-node");
    const plugin = `import { KubeConfig } from "${pathToFileURL(clientNode).href}";
      const config = new KubeConfig();
      config.loadFromDefault();
      console.log(config.getCurrentContext());
      process.exit();`;
    const files = { kubeconfig, "gatewright.yaml": withPlugin("./plugin.mjs"), "plugin.mjs": plugin };
    expect((await run(files, ["--kubeconfig", "kubeconfig"])).stdout).to.equal("production\n");
    expect((await run(files, ["--kubeconfig", "kubeconfig", "--context", "kind"])).stdout).to.equal("kind\n");
  });

  it("exits with 3 if the API server of --kubeconfig and --context cannot be reached", async () => {
    const kubeconfig = JSON.stringify({
      clusters: [{ name: "a", cluster: { server: "https://127.0.0.1:1" } }],
      users: [{ name: "a", user: { token: "x" } }],
      contexts: [{ name: "a", context: { cluster: "a", user: "a" } }],
    });
    const files = { kubeconfig, "gatewright.yaml": `${CONFIG}cluster: { kubeconfig: none }\ntls: { secret: {} }` };
    const { code, stderr } = await run(files, ["--kubeconfig", "kubeconfig", "--context", "a", "--port", "0"]);
    expect(stderr).to.match(/ECONNREFUSED.* \[GW_CLUSTER\]\n$/);
    expect(code).to.equal(3);
  });
});
