import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { expect } from "chai";
import { describe, it } from "mocha";
import { withoutProgress } from "../test/test-terminal.ts";

const MAIN = fileURLToPath(new URL("main.ts", import.meta.url));
const SERVER_MAIN = fileURLToPath(new URL("main.js", import.meta.resolve("@gatewright/server")));

const PLUGIN = `import { stdout } from "node:process";
import { definePlugin } from "${import.meta.resolve("@gatewright/core")}";
stdout.write("noise of the plugin\\n");
export default definePlugin({
  name: "noisy",
  validate: {
    on: { "v1/configmaps": ["CREATE", "UPDATE"] },
    handle(_request, { deny }) {
      console.info("noise of the handler");
      deny("no");
    },
  },
});`;

const toConfig = (rest = "") => `import { defineConfig } from "${import.meta.resolve("@gatewright/server")}";
import noisy from "./noisy.mjs";
console.log("noise of the configuration");
setInterval(() => {}, 1000);
export default defineConfig({ webhooks: { "a.example.com": { plugins: [noisy()] } }, ${rest} });`;

describe("a configuration that prints text and starts a timer", () => {
  const createFolder = useConfigFolders();

  async function run(args: readonly string[], rest?: string) {
    const cwd = await createFolder({
      "gatewright.config.mjs": toConfig(rest),
      "noisy.mjs": PLUGIN,
      "map.json": '{ "apiVersion": "v1", "kind": "ConfigMap", "metadata": { "name": "a" } }',
    });
    // With `npm run -w`, this is the root of the workspace. Files must still be found in the script's directory.
    const env = { ...process.env, INIT_CWD: "/" };
    const child = spawn(process.execPath, args, { cwd, env, timeout: 100_000 });
    const [out, err] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
    expect(child.killed, "the command did not end").to.equal(false);
    return { code: child.exitCode, out, err: withoutProgress(err) };
  }

  it("does not corrupt or truncate manifests that exceed the pipe buffer", async () => {
    const deployment = 'deployment: { podAnnotations: { large: "x".repeat(3e6) } }';
    const { code, out, err } = await run([MAIN, "manifests", "--image", "a/b:1"], deployment);
    expect(out.slice(0, 100)).to.match(/^# Created by/);
    expect(out.includes("x".repeat(3e6))).to.equal(true);
    expect(err).to.equal("noise of the plugin\nnoise of the configuration\n");
    expect(code).to.equal(0);
  }).timeout(120_000);

  for (const [command, exitCode, noise] of [
    ["review map.json --output json", 1, "noise of the handler"],
    ["doctor -c gatewright.config.mjs --output json", 0, "noise of the configuration"],
  ] as const) {
    it(`does not change the JSON and the exit code of ${command}`, async () => {
      const { code, out, err } = await run([MAIN, ...command.split(" ")]);
      expect(JSON.parse(out)).to.be.an("object");
      expect(err).to.include(noise);
      expect(code).to.equal(exitCode);
    }).timeout(120_000);
  }

  for (const [name, args] of Object.entries({
    "gatewright serve": [MAIN, "serve"],
    "gatewright-server": [SERVER_MAIN],
  })) {
    it(`does not keep ${name} from exiting after an error`, async () => {
      const { code, out, err } = await run(args, "prot: 1");
      expect(out).to.include("noise of the configuration");
      expect(err).to.include('unknown key "prot"');
      expect(code).to.equal(2);
    }).timeout(120_000);
  }
});
