import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { useConfigurationFolder } from "../../test/configuration-folder.ts";

const MAIN = fileURLToPath(new URL("../../dist/main.js", import.meta.url));
const POD = {
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "a" },
  spec: { containers: [{ name: "a", image: "a" }] },
};

describe("gatewright review, in a shell", () => {
  const folder = useConfigurationFolder();
  before(async () => {
    const plugins = '[{ plugin: "@gatewright/plugin-run-as-nonroot" }]';
    await folder.write("gatewright.yaml", `webhooks: { pods.example.com: { plugins: ${plugins} } }`);
    await folder.write("pod.json", JSON.stringify(POD));
    await folder.write("request.json", JSON.stringify({ kind: { kind: "Pod" }, operation: "CREATE", object: POD }));
    await folder.write("values.yaml", "replicas: 2");
    await folder.write("empty.yaml", "");
  });

  const commands: readonly [command: string, code: number, output: string][] = [
    ["echo 'Error: chart not found' | review -", 1, "there is no Kubernetes object in this output"],
    ["review <(false)", 2, "<(command && echo)"],
    ["review ./request.json", 1, "this is only an admission request"],
    ["echo '# Source: a/templates/a.yaml' | review - <(true && echo) empty.yaml values.yaml", 0, "0 objects"],
    ["review <(cat pod.json) --objects <(true) --old <(true)", 0, "1 object: 1 changed"],
  ];
  for (const [command, code, output] of commands) {
    it(`exits with ${code} for ${command}`, () => {
      const script = `review() { "$NODE" "$MAIN" review "$@"; }; ${command}`;
      const env = { ...process.env, NODE: process.execPath, MAIN };
      const { status, stdout, stderr } = spawnSync("bash", ["-c", script], {
        cwd: folder.path(),
        env,
        encoding: "utf8",
      });
      expect(stdout + stderr).to.include(output);
      expect(status).to.equal(code);
    });
  }
});
