// `cluster/journey.ts` follows the last step with Docker and Pods.

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { startTcpProxy, type TcpProxy } from "@gatewright/test-helpers";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { findControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, afterEach, before, describe, it } from "mocha";
import { deployWithoutNodes } from "../deploy-without-nodes.ts";
import { buildImage } from "./build-image.ts";
import { createReader, type Reader } from "./tutorial-reader.ts";

describe("docs/tutorial.md", () => {
  let root: string;
  let reader: Reader;
  let proxy: TcpProxy | undefined;
  const running: { child: ChildProcess; closed: Promise<unknown> }[] = [];

  before(() => {
    root = realpathSync(mkdtempSync(join(tmpdir(), "gatewright-tutorial-")));
    reader = createReader(root);
  });
  afterEach(async () => {
    for (const { child, closed } of running.splice(0)) {
      if (child.exitCode === null) process.kill(-Number(child.pid), "SIGINT");
      await closed;
    }
    await proxy?.close();
  });
  after(() => rmSync(root, { recursive: true }));

  /** Starts a command that runs until the end of the test, and returns its output when it matches `ready`. */
  function start(command: string, cwd: string, ready: RegExp): Promise<string> {
    const child = spawn("bash", ["-c", `exec ${command} 2>&1`], { cwd, env: reader.env, detached: true });
    running.push({ child, closed: once(child, "close") });
    return new Promise((resolve, reject) => {
      let output = "";
      child.stdout.setEncoding("utf8").on("data", (text: string) => {
        output += text;
        if (ready.test(output)) resolve(output);
      });
      child.once("close", () => reject(new Error(`${command} has ended:\n${output}`)));
    });
  }

  // Other tests run at the same time, so the default port can be in use.
  const startDev = (command: string) => start(`${command.trim()} -- --port 0`, reader.project, /Inspector: http/);

  /** Also checks the number of tests, because `node --test` succeeds without any. */
  async function runTests(commands: string): Promise<void> {
    expect(await reader.sh(commands))
      .to.match(/^[ℹ#] pass (?:[4-9]|\d\d)$/m)
      .and.match(/^[ℹ#] skipped 0$/m);
  }

  it("creates a project in which npm test and npm run dev work without any change", async () => {
    await reader.follow(1);
    await runTests("npm test");
    const output = await startDev("npm run dev");
    expect(output)
      .to.include("database.shop.example.com/database serverside-applied")
      .and.not.match(/^--sample /m);
  });

  it("has a plugin whose tests pass", async () => {
    await reader.follow(2);
    await reader.follow(3, runTests);
  });

  it("has a test that finds a missing check of spec", async () => {
    const file = join(reader.project, "plugins/database.ts");
    const plugin = readFileSync(file, "utf8");
    writeFileSync(file, plugin.replace("if (spec) ", ""));
    const output = await reader.sh("npx -c 'node --test' || true");
    writeFileSync(file, plugin);
    expect(output).to.include("missing spec");
  });

  it("adds a second version whose tests pass", () => reader.follow(4, runTests));

  it("shows the responses of the API server of npm run dev", () =>
    reader.follow(5, async (command) => {
      const [exportLine] = /export KUBECONFIG.*/.exec(await startDev(command)) ?? [];
      const [kubeconfig, path] = (await reader.sh(`${exportLine}; echo "$KUBECONFIG"; echo "$PATH"`)).split("\n");
      Object.assign(reader.env, { KUBECONFIG: kubeconfig, PATH: path });
    }));

  it("passes the gatewright review step of the project's CI workflow", async () => {
    const workflow = readFileSync(join(reader.project, ".github/workflows/ci.yaml"), "utf8");
    await reader.sh(/npx --no-install gatewright review .*/.exec(workflow)?.[0] ?? expect.fail(workflow));
  });

  it("installs an image that denies a change, and uninstalls it", async () => {
    const plane = await useControlPlane(import.meta.filename);
    const { kubectl } = await findControlPlane();
    reader.env["KUBECONFIG"] = plane.kubeconfig;
    reader.env["PATH"] = `${dirname(kubectl)}${delimiter}${reader.env["PATH"]}`;
    const image = join(root, "image");
    let main: string;
    await reader.follow(6, async (commands) => {
      for (const line of commands.split("\n")) {
        if (line.startsWith("docker build")) main = await buildImage(reader.project, image, reader.sh);
        else if (line.includes("gatewright deploy")) {
          await reader.sh(deployWithoutNodes(line));
          await startImage(image, main);
        } else if (line.includes("gatewright uninstall")) await reader.sh(`${line} --yes`);
        else if (!line.startsWith("docker push")) await reader.sh(`${line}\n`);
      }
    });
    expect(await reader.sh("kubectl get deployments --namespace databases-system --output name")).to.equal("");
  });

  /** Runs the image on this machine, because the control plane has no nodes, and registers its URL. */
  async function startImage(image: string, main: string): Promise<void> {
    const config = join(image, "gatewright.config.ts");
    proxy = await startTcpProxy();
    // Webhooks get no requests from the server's own namespace, which is that of the context.
    const kubeconfig = join(root, "server.kubeconfig");
    await reader.sh(`cp "$KUBECONFIG" '${kubeconfig}'
      kubectl config set-context --kubeconfig '${kubeconfig}' --current --namespace databases-system`);
    // The CRD names the Service, which a server outside the cluster replaces only with this label.
    await reader.sh("kubectl label --overwrite crd databases.shop.example.com gatewright.dev/converted-by=gatewright");
    const local = {
      port: 0,
      cluster: { kubeconfig },
      tls: { secret: {} },
      registration: { url: `https://127.0.0.1:${proxy.port}`, settleSeconds: 0 },
      shutdown: { gracePeriodSeconds: 0 },
    };
    const text = readFileSync(config, "utf8").replaceAll(/^ +(?:metrics|deployment):.*\n/gm, "");
    writeFileSync(config, text.replace("defineConfig({", `$& ...${JSON.stringify(local)},`));
    const listening = /"url":"[^"]+:(\d+)".*"msg":"listening"/;
    const output = await start(`'${process.execPath}' ${main}`, image, listening);
    proxy.target = Number(listening.exec(output)?.[1]);
    // A dry run creates no Secret, so the webhook denies the Database.
    const dryRun = "kubectl create --dry-run=server -f samples/database.yaml || true";
    await waitUntil(async () => (await reader.sh(dryRun)).includes("the Secret does not exist"), {
      what: "the registration of the webhooks",
      timeoutMs: 120_000,
    });
  }
});
