// Runs one plugin in the tester, in `dev`, in `review` and in an installation, and compares what the plugin observes.

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { symlink } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { ClusterConnection } from "@gatewright/core";
import { connectCluster } from "@gatewright/kubernetes";
import { loadConfigFile } from "@gatewright/server";
import type { ReviewReport } from "@gatewright/simulator/manifests";
import { startTcpProxy, type TcpProxy } from "@gatewright/test-helpers";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { admit, createFakeCluster, creates } from "@gatewright/testing";
import { type ControlPlane, startControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { parseAllDocuments } from "yaml";
import { writeKubeconfig } from "../../../packages/kubernetes/test/kubeconfig.ts";
import { createTestTerminal } from "../test/test-terminal.ts";
import { runGatewright } from "./run-gatewright.ts";
import type { ScanReport } from "./scan/scan-report.ts";

const MAIN = fileURLToPath(new URL("../dist/main.js", import.meta.url));

// A server finds its Pod by its hostname, but this machine's hostname might not be a valid Pod name.
const POD = "replica";
const SET_HOSTNAME = `data:text/javascript,
import { syncBuiltinESMExports } from "node:module";
import os from "node:os";
os.hostname = () => "${POD}";
syncBuiltinESMExports();`;

const PROBE = `
import { definePlugin } from "@gatewright/core";
export default definePlugin({
  name: "probe",
  reads: { "v1/configmaps": { keep: ({ data }) => data, ownNamespace: true, names: ["settings"] } },
  setup: ({ webhook, enforcement, namespaceSelectors }) => ({ webhook, enforcement, namespaceSelectors }),
  validate: {
    on: { "v1/secrets": ["CREATE"] },
    async handle({ operation, kind, resource, name, object, userInfo }, { cluster, state, deny }) {
      const { namespace } = cluster;
      const username = await cluster.username();
      const settings = await cluster.get("v1/configmaps", "settings", { namespace });
      const request = { operation, kind, resource, name, type: object.type, isOwn: userInfo.username === username };
      deny(JSON.stringify({ namespace, username, settings, request, ...state }));
    },
  },
});`;

const OTHER = `
import { definePlugin } from "@gatewright/core";
export default definePlugin({ name: "other", validate: { on: { "v1/pods": ["UPDATE"] }, handle() {} } });`;

const WEBHOOKS = {
  "secrets.example.com": { plugins: [{ plugin: "./probe.mjs" }] },
  // This webhook gets no requests, but the probe sees its selector.
  "pods.example.com": { namespaceSelector: { matchLabels: { team: "a" } }, plugins: [{ plugin: "./other.mjs" }] },
};

const NAMESPACES = ["default", "kube-system", "gatewright-system", "hooks"];
const namespaces = NAMESPACES.map((name) => ({ apiVersion: "v1", kind: "Namespace", metadata: { name } }));
const secrets = NAMESPACES.map((namespace) => ({
  apiVersion: "v1",
  kind: "Secret",
  metadata: { name: "probe", namespace },
}));

/** The probe's observations, by the namespace of the request. Excluded namespaces have no entry. */
type Observations = Record<string, unknown>;

function parseDenials(denials: readonly (readonly [namespace: string, message: string | undefined])[]): Observations {
  return Object.fromEntries(
    denials.flatMap(([namespace, message]) => {
      if (message === undefined) return [];
      const [json] = /\{"namespace".*\}/.exec(message) ?? [];
      return [[namespace, json === undefined ? message : JSON.parse(json)]];
    }),
  );
}

const toList = (items: readonly object[]) => JSON.stringify({ apiVersion: "v1", kind: "List", items });

async function gatewright(cwd: string, ...args: string[]): Promise<string> {
  const terminal = createTestTerminal({ cwd });
  await runGatewright(args, terminal);
  expect(terminal.out(), terminal.err()).not.to.equal("");
  return terminal.out();
}

async function observeApiServer(kubeconfig: string): Promise<Observations> {
  const cluster = await connectCluster({ kubeconfig });
  const denials = secrets.map(async (secret) => {
    const options = { fieldManager: "test", dryRun: true, timeoutMs: 30_000 };
    const message = await cluster.create("v1/secrets", secret, options).then(
      () => undefined,
      (error: Error) => error.message,
    );
    return [secret.metadata.namespace, message] as const;
  });
  const results = await Promise.all(denials);
  await cluster.close();
  return parseDenials(results);
}

async function observeTester(folder: string, options: Parameters<typeof createFakeCluster>[0]): Promise<Observations> {
  const { webhooks } = await loadConfigFile(join(folder, "gatewright.yaml"));
  const denials = secrets.map(async (secret) => {
    const { status } = await admit(webhooks, creates(secret), { cluster: () => createFakeCluster(options) });
    return [secret.metadata.namespace, status?.message] as const;
  });
  return parseDenials(await Promise.all(denials));
}

async function observeReview(folder: string): Promise<Observations> {
  const output = await gatewright(folder, "review", "secrets.json", "--objects", "objects.json", "-o", "json");
  const { objects } = JSON.parse(output) as ReviewReport;
  return parseDenials(objects.map(({ namespace, messages }) => [namespace, messages[0]?.message]));
}

describe("a plugin that reads its settings from its own ConfigMap", () => {
  const createFolder = useConfigFolders();
  const children: ChildProcess[] = [];
  let plane: ControlPlane;
  /** Stands in for the Service. */
  let proxy: TcpProxy;
  beforeEach(async () => {
    plane = await startControlPlane({ controllerManager: false, log() {} });
    proxy = await startTcpProxy();
  });
  afterEach(async () => {
    for (const child of children.splice(0)) if (child.kill("SIGINT")) await once(child, "exit");
    await proxy.close();
    await plane.stop();
  });

  async function createProject(files: Record<string, string>): Promise<string> {
    const folder = await createFolder(files);
    await symlink(fileURLToPath(new URL("../node_modules", import.meta.url)), join(folder, "node_modules"));
    return folder;
  }

  async function start(cwd: string, args: readonly string[], readyText: string): Promise<() => string> {
    const child = spawn(process.execPath, args, { cwd });
    children.push(child);
    let output = "";
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (output += String(chunk)));
    await waitUntil(() => output.includes(readyText) || child.exitCode !== null, {
      what: readyText,
      timeoutMs: 180_000,
    });
    expect(output).to.include(readyText);
    return () => output;
  }

  async function kubectl(args: string[], input = ""): Promise<string> {
    const { exitCode, stdout, stderr } = await plane.kubectl(args, { input });
    expect(exitCode, stderr).to.equal(0);
    return stdout;
  }

  async function observeDev(folder: string): Promise<Observations> {
    await start(folder, [MAIN, "dev", "--port", "0", "--sample", "objects.json"], "Inspector:");
    return observeApiServer(join(folder, ".gatewright/kubeconfig"));
  }

  async function observeScan(folder: string): Promise<Observations> {
    await kubectl(["create", "-f", join(folder, "secrets.json")]);
    const output = await gatewright(folder, "review", "--cluster", "--kubeconfig", plane.kubeconfig, "-o", "json");
    await kubectl(["delete", "-f", join(folder, "secrets.json")]);
    const { violations } = JSON.parse(output) as ScanReport;
    return parseDenials(violations.map(({ namespace, message }) => [namespace, message]));
  }

  /** Runs the Deployment's Pod as a local process, with the generated ConfigMap and ServiceAccount. */
  async function observeInstallation(manifests: string): Promise<Observations> {
    const objects = parseAllDocuments(manifests).map((document) => document.toJS());
    const { metadata, spec } = objects.find(({ kind }) => kind === "Deployment");
    const { name, namespace } = metadata;
    const folder = await createProject(objects.find(({ kind }) => kind === "ConfigMap").data);
    const token = await kubectl(["create", "token", spec.template.spec.serviceAccountName, "-n", namespace]);
    const cluster = { server: plane.url, "certificate-authority": plane.caFile };
    const kubeconfig = await writeKubeconfig(folder, { cluster, user: { token: token.trim() }, namespace });
    // Without nodes, the test has to create the Pod, route the Service and complete the rollout.
    const ownerReferences = [{ apiVersion: "apps/v1", kind: "ReplicaSet", name, uid: "1", controller: true }];
    const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: POD, ownerReferences }, spec: spec.template.spec };
    // Without kube-controller-manager, the quota has no status and would reject the Pod.
    await kubectl(["delete", "resourcequota", "--all", "-n", namespace]);
    await kubectl(["create", "-n", namespace, "-f", "-"], JSON.stringify(pod));
    const route = JSON.stringify({ spec: { type: "ExternalName", externalName: "localhost" } });
    await kubectl(["patch", "service", name, "-n", namespace, "-p", route]);
    const { replicas } = spec;
    const counts = { replicas, updatedReplicas: replicas, readyReplicas: replicas, availableReplicas: replicas };
    const status = JSON.stringify({ status: { observedGeneration: 1, ...counts } });
    await kubectl(["patch", "deployment", name, "-n", namespace, "--subresource=status", "-p", status]);
    const serve = ["--import", SET_HOSTNAME, MAIN, "serve", "--port", "0", "--kubeconfig", kubeconfig];
    const getLog = await start(folder, serve, '"msg":"listening"');
    proxy.target = Number(/"url":"[^"]+:(\d+)"/.exec(getLog())?.[1]);
    const isRegistered = async () => "default" in (await observeApiServer(plane.kubeconfig));
    await waitUntil(isRegistered, { what: "the registration", timeoutMs: 60_000 }).catch((error: Error) =>
      expect.fail(`${error.message}\n${getLog()}`),
    );
    return observeApiServer(plane.kubeconfig);
  }

  it("gets deployment.namespace from a server whose kubeconfig has another namespace", async () => {
    const config = {
      cluster: { kubeconfig: plane.kubeconfig },
      deployment: { namespace: "hooks" },
      webhooks: WEBHOOKS,
    };
    const folder = await createProject({
      "gatewright.yaml": JSON.stringify(config),
      "probe.mjs": PROBE,
      "other.mjs": OTHER,
    });
    const { cluster } = await loadConfigFile(join(folder, "gatewright.yaml"));
    const connection = await (cluster as () => Promise<ClusterConnection>)();
    await connection.close();
    expect(connection.namespace).to.equal("hooks");
  });

  for (const deployment of [{}, { name: "guard", namespace: "hooks" }]) {
    it(`observes the same values in every environment with deployment: ${JSON.stringify(deployment)}`, async () => {
      const { name = "gatewright", namespace = "gatewright-system" } = deployment;
      const username = `system:serviceaccount:${namespace}:${name}`;
      const settings = { tier: "gold" };
      // Each environment has to provide the server's namespace itself.
      const objects = [
        ...namespaces.filter(({ metadata }) => metadata.name !== namespace),
        { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "settings", namespace }, data: settings },
      ];
      const folder = await createProject({
        "gatewright.yaml": JSON.stringify({
          registration: { service: { port: proxy.port }, settleSeconds: 0 },
          deployment,
          webhooks: WEBHOOKS,
        }),
        "probe.mjs": PROBE,
        "other.mjs": OTHER,
        "objects.json": toList(objects),
        "secrets.json": toList(secrets),
      });
      const manifests = await gatewright(folder, "manifests", "--image", "registry.example.com/gatewright:1");
      if (deployment.namespace) await kubectl(["create", "namespace", deployment.namespace]);
      await kubectl(["apply", "--server-side", "-f", "-"], manifests);
      await kubectl(["apply", "--server-side", "-f", join(folder, "objects.json")]);

      const tools = {
        tester: await observeTester(folder, { objects, ...(deployment.name && { namespace, username }) }),
        review: await observeReview(folder),
        scan: await observeScan(folder),
        dev: await observeDev(folder),
      };
      const installed = await observeInstallation(manifests);

      expect(installed).to.have.keys(NAMESPACES.filter((other) => other !== "kube-system" && other !== namespace));
      expect(installed["default"]).to.deep.include({ namespace, username, settings });
      expect(tools).to.deep.equal({ tester: installed, review: installed, scan: installed, dev: installed });
    });
  }
});
