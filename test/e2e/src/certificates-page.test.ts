// Follows the steps for a new CA with `tls.files` and manual registration, with two replicas behind a Service.
import { execFile } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import * as http from "node:http";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { delimiter, dirname, join, resolve } from "node:path";
import { pipeline } from "node:stream";
import { setTimeout as delay } from "node:timers/promises";
import { promisify } from "node:util";
import { createServer, type Logger, type Server } from "@gatewright/core";
import { loadConfigFile } from "@gatewright/server";
import { type ControlPlane, startControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { stringify } from "yaml";

const PAGE = "docs/certificates.md";
const [section = ""] = /^## Providing your own certificate.*?^#/ms.exec(fs.readFileSync(PAGE, "utf8")) ?? [];
/** The text before the numbered list, and then its items. */
const steps = section.split(/^\d\. /m);
const ALL_FILES = ["ca.crt", "tls.crt", "tls.key"];
const CONFIG = `
tls: { files: { cert: /tls/tls.crt, key: /tls/tls.key, ca: /tls/ca.crt } }
registration: false
deployment: { name: hook, namespace: shop, volumes: [{ secret: hook-files, path: /tls }] }
webhooks:
  pods.example.com:
    plugins: [{ plugin: "@gatewright/policies/no-latest-tag" }]
`;

interface Replica {
  readonly server: Server;
  /** Each replica has its own copy of the files, because kubelets update a mounted Secret at different times. */
  readonly mount: string;
  readonly lines: string[];
}

// Each test continues where the previous one stopped.
describe(`rotating your own CA, as ${PAGE} says`, () => {
  let plane: ControlPlane;
  let folder: string;
  const proxy = http.createServer();
  const replicas: Replica[] = [];

  async function sh(commands: string): Promise<string> {
    const PATH = [dirname(process.execPath), process.env["PATH"]].join(delimiter);
    const env = { ...process.env, PATH, KUBECONFIG: plane.kubeconfig };
    return (await promisify(execFile)("bash", ["-ec", commands], { cwd: folder, env })).stdout;
  }

  /** Runs the commands of a step, except `kubectl logs`, which needs Pods. */
  function follow(step: number): Promise<string> {
    const [, block = expect.fail(`step ${step} has no commands`)] = /```sh\n(.*?)```/s.exec(steps[step] ?? "") ?? [];
    return sh(block.replace(/kubectl logs .*/, ""));
  }

  function copyFiles(mount: string, files: string[]): void {
    for (const file of files) fs.copyFileSync(join(folder, file), join(mount, file));
  }

  async function startReplica(): Promise<Replica> {
    const mount = fs.mkdtempSync(join(folder, "mount-"));
    copyFiles(mount, ALL_FILES);
    const lines: string[] = [];
    const write = (...line: unknown[]) => void lines.push(JSON.stringify(line));
    const log: Logger = { debug() {}, info: write, warn: write, error: write, child: () => log };
    const server = await createServer({
      ...(await loadConfigFile(join(folder, "gatewright.yaml"))),
      tls: { files: { cert: join(mount, "tls.crt"), key: join(mount, "tls.key"), ca: join(mount, "ca.crt") } },
      host: "127.0.0.1",
      port: 0,
      shutdown: { gracePeriodSeconds: 0 },
      log,
    });
    return { server, mount, lines };
  }

  const untilLogged = ({ lines }: Replica, pattern: RegExp) =>
    waitUntil(() => lines.some((line) => pattern.test(line)), { what: String(pattern) });

  function createPod(image = "nginx:1.29") {
    const body = { metadata: { name: "web" }, spec: { containers: [{ name: "web", image }] } };
    return plane.request("/api/v1/namespaces/default/pods?dryRun=All", { body });
  }

  /** Writes until the signal aborts, and returns the errors. */
  async function collectFailedWrites(signal: AbortSignal): Promise<string[]> {
    const failures: string[] = [];
    while (!signal.aborted) {
      const { status, text } = await createPod();
      if (status !== 201) failures.push(text);
      await delay(20);
    }
    return failures;
  }

  async function registerBothCas(): Promise<void> {
    await sh("mv ca.crt old-ca.crt");
    await follow(0);
    await follow(1);
  }

  /**
   * Stands in for kube-proxy, and alternates between the replicas without decrypting TLS. Returns the flag that makes
   * an API server connect to Services through it.
   */
  async function startProxy(): Promise<string> {
    let count = 0;
    proxy.on("connect", (_request, socket) => {
      const port = Number(replicas[count++ % replicas.length]?.server.port);
      socket.write("HTTP/1.1 200 OK\r\n\r\n");
      pipeline(socket, connect(port, "127.0.0.1"), socket, () => socket.destroy());
    });
    const udsName = join(folder, "proxy");
    await once(proxy.listen(udsName), "listening");
    const connection = { proxyProtocol: "HTTPConnect", transport: { uds: { udsName } } };
    const config = {
      apiVersion: "apiserver.k8s.io/v1beta1",
      kind: "EgressSelectorConfiguration",
      egressSelections: [{ name: "cluster", connection }],
    };
    const file = join(folder, "egress.yaml");
    fs.writeFileSync(file, stringify(config));
    return `--egress-selector-config-file=${file}`;
  }

  before(async () => {
    folder = fs.mkdtempSync(join(tmpdir(), "gatewright-ca-"));
    fs.symlinkSync(resolve("test/e2e/node_modules"), join(folder, "node_modules"));
    fs.writeFileSync(join(folder, "gatewright.yaml"), CONFIG);
    plane = await startControlPlane({ controllerManager: false, apiServerArgs: [await startProxy()] });
    await follow(0);
    replicas.push(await startReplica());
    replicas.push(await startReplica());

    await plane.request("/api/v1/namespaces", { body: { metadata: { name: "shop" } } });
    const input = await sh("npx --no-install gatewright manifests --image registry.example.com/hook:1");
    expect(await plane.kubectl(["apply", "--server-side", "-f", "-"], { input })).to.include({ exitCode: 0 });
    const status = { observedGeneration: 1, replicas: 2, updatedReplicas: 2, readyReplicas: 2, availableReplicas: 2 };
    await plane.request("/apis/apps/v1/namespaces/shop/deployments/hook/status", { method: "PATCH", body: { status } });
    await sh("npx --no-install gatewright register --ca-file ca.crt");
  });
  after(async () => {
    for (const { server } of replicas) await server.close();
    await plane?.stop();
    proxy.close();
    fs.rmSync(folder, { recursive: true });
  });

  it("fails no write", async () => {
    expect(steps[2]).to.include("all three files").and.include("`certificate reloaded`");
    const stop = new AbortController();
    const writing = collectFailedWrites(stop.signal);
    try {
      await registerBothCas();
      const [, fingerprint] = (await follow(2)).trim().split("=");
      for (const replica of replicas) {
        copyFiles(replica.mount, ALL_FILES);
        await untilLogged(replica, new RegExp(`"${fingerprint}".*certificate reloaded`));
      }
      await follow(3);
      expect((await createPod("nginx:latest")).text).to.include("denied the request");
    } finally {
      stop.abort();
      await writing;
    }
    expect(await writing).to.deep.equal([]);
  });

  it("gets advice from register that ends the outage if the replicas still have the old ca file", async () => {
    await registerBothCas();
    for (const { mount } of replicas) copyFiles(mount, ["tls.crt", "tls.key"]);
    for (const replica of replicas) await untilLogged(replica, /keeping the current one/);
    // The first run's check can pass before the API server has loaded the new caBundle.
    const error = await follow(3)
      .then(() => follow(3))
      .catch(String);
    expect((await createPod()).text).to.include("unknown authority");
    expect(error)
      .to.include("The registered CA didn't sign the served certificate")
      .and.include("register both CAs again")
      .and.not.include("firewalls");
    await follow(1);
    expect((await createPod()).status).to.equal(201);
  });
});
