import { execFile } from "node:child_process";
import { once } from "node:events";
import { connect } from "node:tls";
import { promisify } from "node:util";
import { createServer, definePlugin, type Server } from "@gatewright/core";
import { silentLogger } from "@gatewright/core/diagnostics";
import { readCertificates } from "@gatewright/core/tls";
import { connectCluster, selfManagedCertificate } from "@gatewright/kubernetes";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { useConfigurationFolder } from "../../test/configuration-folder.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";
import { rotateCa } from "./rotate.ts";

const FILE = `
tls: { secret: { name: kept } }
deployment: { name: hook, namespace: default }
webhooks: {}
`;

describe("gatewright certs rotate, with a real API server", () => {
  const folder = useConfigurationFolder();
  let plane: ControlPlane;
  let server: Server;
  before(async () => {
    plane = await useControlPlane(import.meta.filename, { controllerManager: false });
    await folder.write("gatewright.yaml", FILE);
    const noop = definePlugin({
      name: "noop",
      validate: {
        on: { "v1/pods": ["*"] },
        handle() {},
      },
    });
    server = await createServer({
      port: 0,
      host: "127.0.0.1",
      log: silentLogger,
      shutdown: { gracePeriodSeconds: 0 },
      cluster: () => connectCluster({ kubeconfig: plane.kubeconfig }),
      webhooks: { "pods.example.com": { plugins: [noop()] } },
      tls: selfManagedCertificate({
        secret: { name: "kept" },
        service: { name: "hook", namespace: "default" },
      }),
    });
  });
  after(async () => {
    await server?.close();
  });

  const run = async (...args: string[]) => {
    const terminal = createTestTerminal({ cwd: folder.path() });
    const options = ["--kubeconfig", plane.kubeconfig, "-c", "gatewright.yaml"];
    const code = await runGatewright(["certs", ...args, ...options], terminal);
    return { code, out: terminal.out(), err: terminal.err() };
  };
  const secretPath = "/api/v1/namespaces/default/secrets/kept";
  const readCaBundle = async (): Promise<string> => (await plane.request(secretPath)).body.data["ca.crt"] as string;
  const register = async (caBundle: string) => {
    const path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
    await plane.request(`${path}/hook`, { method: "DELETE" });
    const webhook = {
      clientConfig: { service: { name: "hook", namespace: "default" }, caBundle },
      rules: [{ apiGroups: [""], apiVersions: ["v1"], resources: ["pods"], operations: ["CREATE"] }],
      failurePolicy: "Ignore",
      sideEffects: "None",
      admissionReviewVersions: ["v1"],
    };
    const webhooks = ["a", "b"].map((name) => ({ ...webhook, name: `${name}.example.com` }));
    const { status } = await plane.request(path, {
      body: { metadata: { name: "hook" }, webhooks },
    });
    expect(status).to.equal(201);
  };

  /** Connects to the server as an API server with this caBundle. Rejects if the certificate is not trusted. */
  const handshake = async (caBundle: string): Promise<void> => {
    const options = { host: "127.0.0.1", port: server.port, servername: "hook.default.svc" };
    const socket = connect({ ...options, ca: atob(caBundle) });
    await once(socket, "secureConnect").finally(() => socket.destroy());
  };

  it("replaces the CA only after every registered caBundle has the new CA, and times out otherwise", async () => {
    await register(await readCaBundle());
    const oldBundle = await readCaBundle();
    const timedOut = await run("rotate", "--timeout", "0");
    expect(timedOut).to.include({ code: 1, out: "" });
    expect(timedOut.err).to.contain("webhook a.example.com does not have the new CA after 0 s");
    const secret = { name: "kept", namespace: "default" };
    const service = { name: "hook", namespace: "default" };
    const connection = await connectCluster({ kubeconfig: plane.kubeconfig });
    const progress: string[] = [];
    const rotation = rotateCa(
      connection,
      { secret, service, hosts: [] },
      { showProgress: (what) => progress.push(what), timeoutSeconds: 60, settleMs: 2_000 },
    );
    await waitUntil(() => progress.some((what) => what.includes("webhook a.example.com")), {
      what: "the command to wait",
    });
    await handshake(oldBundle);
    await register(await readCaBundle());
    await rotation;
    await connection.close();
    const newBundle = await readCaBundle();
    expect(readCertificates(atob(newBundle)).certificates).to.have.length(1);
    await handshake(newBundle);
    expect(await handshake(oldBundle).catch((error: Error) => error)).to.be.an("error");
  });

  it("fails if the replica restores the old CA, because the command's clock is two hours ahead", async () => {
    await plane.kubectl(["delete", "validatingwebhookconfiguration", "hook", "--ignore-not-found"]);
    const oldBundle = await readCaBundle();
    const script = `
      import { mock } from "node:test";
      import { connectCluster } from "@gatewright/kubernetes";
      import { rotateCa } from "./rotate.ts";
      mock.timers.enable({ apis: ["Date"], now: Date.now() + 7_200_000 });
      const namespace = "default";
      const target = { secret: { name: "kept", namespace }, service: { name: "hook", namespace }, hosts: [] };
      await rotateCa(await connectCluster(), target, { showProgress() {}, timeoutSeconds: 60, settleMs: 5_000 })
        .catch(({ exitCode, message }) => console.log(exitCode, message));`;
    const options = { cwd: import.meta.dirname, env: { KUBECONFIG: plane.kubeconfig } };
    const { stdout } = await promisify(execFile)(process.execPath, ["--input-type=module", "-e", script], options);
    expect(stdout).to.match(/^1 .*restored the old CA.*clock/s);
    await handshake(oldBundle);
  });

  it("exits with 1 if the Secret does not exist, or Gatewright does not manage it", async () => {
    const missing = await run("rotate", "--secret", "none");
    expect([missing.code, missing.err]).to.deep.equal([
      1,
      "rotating the CA in Secret default/none\nSecret default/none does not exist. A server with tls.secret creates it at startup. Check --namespace and --secret, or deployment.namespace and tls.secret.name in the file\n",
    ]);
    await plane.request("/api/v1/namespaces/default/secrets", {
      body: { metadata: { name: "foreign" } },
    });
    expect(await run("rotate", "--secret", "foreign")).to.include({ code: 1 });
  });

  describe("without -c", () => {
    const createFolder = useConfigFolders();
    const rotateIn = async (files: Record<string, string>, ...args: string[]) => {
      const terminal = createTestTerminal({ cwd: await createFolder(files) });
      const options = ["--kubeconfig", plane.kubeconfig, "--timeout", "0", ...args];
      return { code: await runGatewright(["certs", "rotate", ...options], terminal), err: terminal.err() };
    };

    it("adds the new CA to the Secret of the project's file, and prints its name", async () => {
      const oldBundle = await readCaBundle();
      await register(oldBundle);
      const { err } = await rotateIn({ "gatewright.yaml": FILE });
      expect(err).to.include("Secret default/kept");
      expect(await readCaBundle()).not.to.equal(oldBundle);
    });

    it("doesn't rotate the project's CA if --service names another server", async () => {
      const { err } = await rotateIn({ "gatewright.yaml": FILE }, "--namespace", "default", "--service", "other");
      expect(err).to.include("Secret default/other-tls does not exist");
    });

    it("uses the default names outside a project", async () => {
      expect((await rotateIn({})).err).to.include("Secret gatewright-system/gatewright-tls does not exist");
    });

    it("exits with 2 if the project's file is broken, unless the flags identify the Secret", async () => {
      const files = { "gatewright.yaml": "{" };
      expect(await rotateIn(files, "--namespace", "a")).to.include({ code: 2 });
      for (const flag of ["--secret=b-tls", "--service=b"]) {
        expect((await rotateIn(files, "--namespace", "a", flag)).err).to.include("Secret a/b-tls does not exist");
      }
    });
  });
});
