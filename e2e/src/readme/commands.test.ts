// Runs the commands of README.md in a new project, without installing packages.
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import {
  cpSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join, resolve } from "node:path";
import { promisify } from "node:util";
import { findControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";

const readme = readFileSync("README.md", "utf8");

/** Returns the line of the README that contains a text. */
const commandWith = (text: string) =>
  readme.split("\n").find((line) => line.includes(text)) ?? expect.fail(`README.md: no ${text}`);

describe("the commands of README.md", () => {
  let root: string;
  let project: string;
  let env: NodeJS.ProcessEnv;
  let dev: ChildProcess;
  let printed = "";

  /** Runs a shell command in the project, and returns its exit code and its output in one line. */
  async function sh(command: string): Promise<{ code: number; output: string }> {
    const { code, stdout, stderr } = await promisify(execFile)("sh", ["-c", command], {
      cwd: project,
      env,
    }).then(
      (output) => ({ code: 0, ...output }),
      (error: { code: number; stdout: string; stderr: string }) => error,
    );
    return { code, output: toOneLine(stdout + stderr) };
  }
  const toOneLine = (text: string) => text.replaceAll(/\s+/g, " ").trim();
  const until = (condition: () => Promise<boolean> | boolean, what: string) =>
    waitUntil(condition, { what, timeoutMs: 300_000 });
  const change = (file: string, edit: (text: string) => string) =>
    writeFileSync(join(project, file), edit(readFileSync(join(project, file), "utf8")));

  before("create a project, and run npm run dev", async () => {
    root = realpathSync(mkdtempSync(join(tmpdir(), "gatewright-readme-")));
    project = join(root, "my-policies");
    const create = resolve("packages/create-gatewright/dist/main.js");
    await promisify(execFile)(process.execPath, [create, project, "--template", "policies"]);
    symlinkSync(resolve("e2e/node_modules"), join(project, "node_modules"));
    const { kubectl } = await findControlPlane();
    const PATH = [dirname(process.execPath), dirname(kubectl), process.env["PATH"]].join(delimiter);
    // npm sets INIT_CWD to the folder of the whole test run.
    env = { ...process.env, PATH, INIT_CWD: project, KUBECONFIG: ".gatewright/kubeconfig" };
    dev = spawn("node_modules/.bin/gatewright", ["dev", "--port", "0"], { cwd: project, env });
    for (const stream of [dev.stdout, dev.stderr]) {
      stream?.on("data", (text: Buffer) => (printed += text.toString()));
    }
    await until(() => printed.includes("Inspector: ") || dev.exitCode !== null, "npm run dev");
    expect(dev.exitCode, printed).to.equal(null);
  });
  after(async () => {
    if (dev?.exitCode === null) {
      dev.kill("SIGINT");
      await once(dev, "exit");
    }
    if (root !== undefined) rmSync(root, { recursive: true });
  });

  const createWeb = commandWith("KUBECONFIG=");

  it("kubectl create prints the denial that the README shows", async () => {
    const [, shown = ""] = /\$ kubectl create deployment .*\n([^`]+)/.exec(readme) ?? [];
    const { code, output } = await sh(createWeb);
    expect(output).to.include(toOneLine(shown));
    expect(code).to.equal(1);
  });

  it("npm run dev uses a saved file, such as the plugin of the README", async () => {
    const [, plugin = ""] = /```ts\n(\/\/ team-label\.ts\n.*?)```/s.exec(readme) ?? [];
    writeFileSync(join(project, "team-label.ts"), plugin);
    const samples = "packages/create-gatewright/templates/typescript/samples";
    cpSync(samples, join(project, "samples"), { recursive: true });
    change("gatewright.yaml", (text) => `${text}      - plugin: ./team-label.ts\n`);
    const create = commandWith("without-team.yaml").replace("create", "create --dry-run=server");
    const isInForce = async () => (await sh(create)).output.includes("the label is required");
    await until(isInForce, "the denial of the saved plugin");
  });

  it("npm run dev prints the URL of a page that has each review", async () => {
    const [, url = "", token = ""] = /Inspector: (\S+)#token=(\S+)/.exec(printed) ?? [];
    const authorization = `Bearer ${token}`;
    const { body } = await fetch(`${url}api/events`, { headers: { authorization } });
    // The answer does not end.
    const reader = (body ?? expect.fail()).pipeThrough(new TextDecoderStream()).getReader();
    let events = "";
    while (!events.includes("nginx has no version")) {
      const { value, done } = await reader.read();
      expect(done, events).to.equal(false);
      events += value;
    }
    await reader.cancel();
  });

  it("with enforcement: warn, users only get warnings", async () => {
    change("gatewright.yaml", (text) => text.replace("# enforcement: warn", "enforcement: warn"));
    let output = "";
    await until(async () => {
      const result = await sh(createWeb);
      ({ output } = result);
      return result.code === 0;
    }, "the saved file");
    expect(output).to.match(
      /Warning: no-latest-tag \(not enforced\) would deny: .*nginx has no version/,
    );
  });

  it("gatewright review --cluster lists objects that the policies would deny", async () => {
    const { output } = await sh(commandWith("gatewright review --cluster"));
    expect(output).to.match(/web.*nginx has no version/);
  });

  it("gatewright manifests installs the server, and gatewright status shows its state", async () => {
    const { code, output } = await sh(commandWith("gatewright manifests"));
    expect(code, output).to.equal(0);
    // There are no nodes, so no replica starts.
    const status = await sh(commandWith("gatewright status"));
    expect(status.output).to.match(/0 of 2 replicas/);
  });

  it("gatewright unregister removes webhooks whose server does not answer", async () => {
    const rule = { apiGroups: [""], apiVersions: ["v1"], resources: ["configmaps"] };
    const webhook = {
      ...{ name: "policies.example.com", clientConfig: { url: "https://127.0.0.1:1" } },
      ...{ rules: [{ ...rule, operations: ["CREATE"] }], failurePolicy: "Fail" },
      ...{ sideEffects: "None", admissionReviewVersions: ["v1"] },
    };
    const annotations = { "gatewright.dev/installation": "gatewright-system/gatewright" };
    const configuration = {
      ...{ apiVersion: "admissionregistration.k8s.io/v1", kind: "ValidatingWebhookConfiguration" },
      metadata: { name: "gatewright", annotations },
      webhooks: [webhook],
    };
    await sh(`echo '${JSON.stringify(configuration)}' | kubectl create -f -`);
    const create = "kubectl create configmap a --dry-run=server";
    await until(async () => (await sh(create)).output.includes("connection refused"), "an error");
    const unregistered = await sh("npx gatewright unregister");
    expect(unregistered.code, unregistered.output).to.equal(0);
    await until(async () => (await sh(create)).code === 0, "the end of the webhook");
  });
});
