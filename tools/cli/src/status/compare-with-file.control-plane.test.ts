import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { connectCluster } from "@gatewright/kubernetes";
import { registerManually } from "@gatewright/kubernetes/registration";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import type { ControlPlane } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { denyProbes } from "../../test/deny-probes.ts";
import { testCa } from "../../test/test-ca.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { readRegistration } from "../arguments/read-registration.ts";
import { runGatewright } from "../run-gatewright.ts";

const webhooks = { "a.example.com": { plugins: [{ plugin: "@gatewright/policies/no-node-ports" }] } };
const REGISTER = "register --no-wait";
const DEPLOYMENT = { namespace: "gates", image: "registry.example.com/gatewright:1" };

describe("obsolete objects, with a real API server", () => {
  const createFolder = useConfigFolders();
  let plane: ControlPlane;
  let cwd: string;
  let allowProbes: () => Promise<void>;
  before(async () => {
    plane = await useControlPlane(import.meta.filename, { controllerManager: false });
    cwd = await createFolder({});
    await kubectl(`create namespace ${DEPLOYMENT.namespace}`);
    allowProbes = await denyProbes(plane);
  });

  async function kubectl(command: string, input?: string) {
    const { exitCode, stderr } = await plane.kubectl(command.split(" "), input ? { input } : {});
    expect(exitCode, stderr).to.equal(0);
  }
  async function run(command: string) {
    const terminal = createTestTerminal({ cwd });
    const cluster = command.startsWith("manifests") ? [] : ["--kubeconfig", plane.kubeconfig];
    const code = await runGatewright([...command.split(" "), ...cluster], terminal);
    return { code, out: terminal.out(), text: terminal.out() + terminal.err() };
  }
  const write = (file: object) => writeFile(join(cwd, "gatewright.yaml"), JSON.stringify(file));
  async function install(file: object) {
    await write(file);
    const { code, out, text } = await run("manifests");
    expect(code, text).to.equal(0);
    await kubectl("apply --server-side -f -", out);
  }
  /** Stands in for the server, which has no Pods here. */
  async function registerAsServer() {
    const connection = await connectCluster({ kubeconfig: plane.kubeconfig });
    const registration = await readRegistration({ cwd }, "gatewright.yaml");
    try {
      return await registerManually(connection, registration, await testCa(), () => {});
    } finally {
      await connection.close();
    }
  }
  /** Expects that a command fails, and runs the commands that it advises. */
  async function followAdvice(command: string) {
    const { code, text } = await run(command);
    expect(code, text).to.equal(1);
    for (const [, args = ""] of text.matchAll(/: run kubectl (.*)/g)) await kubectl(args.trim());
    return text;
  }

  it("makes register fail until everything that was removed from the file is deleted", async () => {
    await install({ deployment: DEPLOYMENT, webhooks });
    await registerAsServer();
    expect((await run(REGISTER)).code).to.equal(0);

    const deployment = { ...DEPLOYMENT, networkPolicy: { enabled: false } };
    await install({ deployment, registration: { name: "renamed" }, webhooks });
    await registerAsServer();
    expect(await followAdvice(REGISTER))
      .to.contain("validatingwebhookconfiguration/gatewright")
      .and.contain("networkpolicy/gatewright");
    expect((await run(REGISTER)).code).to.equal(0);
  });

  it("doesn't advise deleting the enforcing configuration while a new name is pending", async () => {
    await allowProbes();
    await install({ deployment: DEPLOYMENT, registration: { name: "pending" }, webhooks });
    // No server is running, so the new name gets only the reachability webhook.
    expect(await registerAsServer()).to.include({ state: "unreachable" });
    const { text } = await run("status");
    expect(text).to.match(/^removed +error .*still registered/m);
    expect(text).not.to.contain("kubectl delete");
  });
});
