// Runs replicas of a server as local processes, which a real API server sees as the Pods of a Deployment.

import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:https";
import { type AddressInfo, connect } from "node:net";
import { networkInterfaces } from "node:os";
import type { CertificateData } from "@gatewright/core/tls";
import { startTcpProxy } from "@gatewright/test-helpers";
import { type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { WebSocketServer } from "ws";
import { parse } from "yaml";
import { DEFAULT_INSPECTOR_PORT } from "../src/arguments/cluster.ts";
import type { ConfigurationFolder } from "./configuration-folder.ts";
import { startGatewright } from "./serve-process.ts";
import { createCertificateFiles } from "./test-ca.ts";

const LABELS = { app: "gatewright" };
const NODE = "worker-1";
const NAMESPACE = "gatewright-system";
const CONTAINER = { name: "gatewright", image: "x" };
const DEPLOYMENTS = `/apis/apps/v1/namespaces/${NAMESPACE}/deployments`;
const ROLLOUT_STATUS = { observedGeneration: 1, replicas: 2, updatedReplicas: 2 };

const DATA_CHANNEL = 0;
const ERROR_CHANNEL = 1;
/** A port at which nothing listens, for a Pod without a replica. */
const CLOSED_PORT = 1;

interface NamedObject {
  metadata: { name: string; [field: string]: unknown };
  [field: string]: unknown;
}

/** A replica of the server, and the Pod that the API server knows. */
export interface Replica {
  readonly pod: string;
  /** The URL of this replica alone. */
  readonly url: string;
  readonly inspectorPort: number;
  getLog(): string;
  /** Kills the process. The Pod does not change. */
  kill(): Promise<void>;
}

/** Returns a non-loopback address of this machine, because the API server won't connect to Pods at 127.0.0.1. */
export function getOwnAddress(): string | undefined {
  const addresses = Object.values(networkInterfaces()).flatMap((entries) => entries ?? []);
  return addresses.find(({ family, internal }) => family === "IPv4" && !internal)?.address;
}

/**
 * Lets a kubelet forward ports with the protocol `v4.channel.k8s.io`. The first byte of a message is its channel.
 * The first message of each channel is the port, as a little-endian 16-bit number.
 *
 * @param getPort - returns the local port that stands in for a Pod's inspector port, 8400. The replicas share one
 *   loopback address, so they can't all listen on it.
 */
function forwardPorts(kubelet: ReturnType<typeof createServer>, getPort: (pod: string) => number | undefined): void {
  const sockets = new WebSocketServer({
    noServer: true,
    handleProtocols: () => "v4.channel.k8s.io",
  });
  kubelet.on("upgrade", (request, socket, head) => {
    const { pathname, searchParams } = new URL(request.url ?? "", "https://kubelet");
    // The path is /portForward/NAMESPACE/POD.
    const [, command, , pod = ""] = pathname.split("/");
    if (command !== "portForward") return void socket.destroy();
    const requestedPort = Number(searchParams.get("port"));
    sockets.handleUpgrade(request, socket, head, (client) => {
      const write = (channel: number, data: Buffer) => client.send(Buffer.concat([Buffer.of(channel), data]));
      const portBytes = Buffer.of(requestedPort & 255, requestedPort >> 8);
      for (const channel of [DATA_CHANNEL, ERROR_CHANNEL]) write(channel, portBytes);
      const target =
        requestedPort === DEFAULT_INSPECTOR_PORT
          ? connect(getPort(pod) ?? CLOSED_PORT, "127.0.0.1")
          : connect(requestedPort, getOwnAddress() ?? "");
      target.on("data", (data: Buffer) => write(DATA_CHANNEL, data));
      target.on("error", ({ message }) => write(ERROR_CHANNEL, Buffer.from(message)));
      target.on("close", () => client.close());
      client.on("message", (data: Buffer) => target.write(data.subarray(1)));
      client.on("close", () => target.destroy());
    });
  });
}

/**
 * Starts two replicas, and creates their Deployment, their Pods and a Node. The Node's kubelet has only logs and
 * forwarded ports. The first replica is the leader, so the API server calls only that one.
 *
 * @param webhooks - YAML with the `webhooks` key of the configuration file
 */
export async function startReplicas(plane: ControlPlane, folder: ConfigurationFolder, webhooks: string) {
  const files = await createCertificateFiles("127.0.0.1", getOwnAddress() ?? "");
  for (const [name, text] of Object.entries(files)) await folder.write(name, text);
  await writeKubeconfig(plane, folder);
  const replicas: Replica[] = [];
  const kubelet = await startNode(plane, files, (name) => replicas.find(({ pod }) => pod === name));
  await createDeployment(plane);
  const leader = await startReplica(plane, folder, "gatewright-0", webhooks);
  await waitUntil(() => leader.getLog().includes("now the leader"), { what: "the first replica to hold the Lease" });
  replicas.push(leader, await startReplica(plane, folder, "gatewright-1", webhooks));
  return {
    replicas,
    /** Completes the rollout of the Deployment, after which the server registers its webhooks. */
    async finishRollout() {
      const status = { ...ROLLOUT_STATUS, readyReplicas: 2, availableReplicas: 2 };
      await plane.request(`${DEPLOYMENTS}/gatewright/status`, { method: "PATCH", body: { status } });
    },
    async close() {
      for (const replica of replicas) await replica.kill();
      kubelet.closeAllConnections();
      await once(kubelet.close(), "close");
    },
  };
}

/** Writes a kubeconfig with the server's namespace, which a server outside a Pod takes from its context. */
async function writeKubeconfig(plane: ControlPlane, folder: ConfigurationFolder): Promise<void> {
  const text = await readFile(plane.kubeconfig, "utf8");
  const kubeconfig = parse(text) as { contexts: { context: object }[] };
  for (const entry of kubeconfig.contexts) entry.context = { ...entry.context, namespace: NAMESPACE };
  await folder.write("kubeconfig", JSON.stringify(kubeconfig));
}

/** Starts a fake kubelet, and creates its Node. */
async function startNode(
  plane: ControlPlane,
  files: CertificateData,
  findReplica: (pod: string) => Replica | undefined,
) {
  const kubelet = createServer({ cert: files["tls.crt"], key: files["tls.key"] }, (request, response) => {
    // The path is /containerLogs/NAMESPACE/POD/CONTAINER.
    const [, , , pod = ""] = request.url?.split("/") ?? [];
    response.writeHead(200, { "Content-Type": "text/plain" }).end(findReplica(pod)?.getLog());
  });
  forwardPorts(kubelet, (pod) => findReplica(pod)?.inspectorPort);
  await once(kubelet.listen(0, "127.0.0.1"), "listening");
  await createWithStatus(
    plane,
    "/api/v1/nodes",
    { metadata: { name: NODE } },
    {
      addresses: [{ type: "InternalIP", address: "127.0.0.1" }],
      daemonEndpoints: { kubeletEndpoint: { Port: (kubelet.address() as AddressInfo).port } },
    },
  );
  return kubelet;
}

/** Creates the namespace, and a Deployment whose rollout isn't complete yet. */
async function createDeployment(plane: ControlPlane): Promise<void> {
  await plane.request("/api/v1/namespaces", { body: { metadata: { name: NAMESPACE } } });
  const template = { metadata: { labels: LABELS }, spec: { containers: [CONTAINER] } };
  await createWithStatus(
    plane,
    DEPLOYMENTS,
    {
      metadata: { name: "gatewright" },
      spec: { replicas: 2, selector: { matchLabels: LABELS }, template },
    },
    { ...ROLLOUT_STATUS, readyReplicas: 1, availableReplicas: 1 },
  );
}

async function startReplica(
  plane: ControlPlane,
  folder: ConfigurationFolder,
  pod: string,
  webhooks: string,
): Promise<Replica> {
  const address = getOwnAddress() ?? "";
  // The configuration needs the URL before the replica has a port.
  const proxy = await startTcpProxy();
  const url = `https://127.0.0.1:${proxy.port}`;
  const config = `host: ${address}
port: 0
metrics: { host: ${address}, port: 0 }
inspector: { port: 0 }
tls: { files: { cert: tls.crt, key: tls.key, ca: ca.crt } }
registration: { url: "${url}", settleSeconds: 0 }
cluster: {}
deployment: {}
${webhooks}`;
  await folder.write(`${pod}.yaml`, config);
  const args = ["serve", "-c", `${pod}.yaml`, "--kubeconfig", "kubeconfig"];
  const { child, ended, ports: waitForPorts } = startGatewright(args, folder.path());
  const closed = ended.then(() => proxy.close());
  let log = "";
  child.stdout?.on("data", (text: string) => (log += text));
  const { https, metrics, inspector } = await waitForPorts();
  proxy.target = { host: address, port: https };
  const ports = [
    { name: "https", containerPort: https },
    { name: "metrics", containerPort: metrics },
  ];
  const spec = { nodeName: NODE, containers: [{ ...CONTAINER, ports }] };
  await createWithStatus(
    plane,
    `/api/v1/namespaces/${NAMESPACE}/pods`,
    { metadata: { name: pod, labels: LABELS }, spec },
    {
      phase: "Running",
      podIP: address,
      podIPs: [{ ip: address }],
      conditions: [{ type: "Ready", status: "True" }],
      containerStatuses: [{ ...CONTAINER, imageID: "", ready: true, restartCount: 0, state: { running: {} } }],
    },
  );
  const kill = async () => {
    child.kill("SIGKILL");
    await closed;
  };
  return { pod, url: `https://${address}:${https}`, inspectorPort: inspector, getLog: () => log, kill };
}

async function createWithStatus(plane: ControlPlane, path: string, body: NamedObject, status: object): Promise<void> {
  await plane.request(path, { body });
  const response = await plane.request(`${path}/${body.metadata.name}/status`, { method: "PATCH", body: { status } });
  if (response.status !== 200) throw new Error(response.text);
}
