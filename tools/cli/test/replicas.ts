// Runs replicas of a server as local processes, which a real API server takes for Pods of a Deployment.
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:https";
import { type AddressInfo, connect } from "node:net";
import { networkInterfaces } from "node:os";
import { type ControlPlane, freePorts } from "@gatewright/testing/control-plane";
import { WebSocketServer } from "ws";
import { parse } from "yaml";
import { createFiles } from "./test-ca.ts";
import { startGatewright } from "./serve-process.ts";
import type { useConfigurations } from "./configuration-folder.ts";

const LABELS = { app: "gatewright" };
const NODE = "worker-1";
const NAMESPACE = "gatewright-system";

interface NamedObject {
  metadata: { name: string; [field: string]: unknown };
  [field: string]: unknown;
}

/** A replica of the server, and the Pod that the API server knows. */
export interface Replica {
  readonly pod: string;
  /** Kills the process. The Pod does not change. */
  kill(): Promise<void>;
}

/** Returns an address of this machine. The API server refuses to connect to Pods with the address 127.0.0.1. */
export function getOwnAddress(): string | undefined {
  const all = Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);
  return all.find(({ family, internal }) => family === "IPv4" && !internal)?.address;
}

/**
 * Lets a kubelet forward ports with the protocol `v4.channel.k8s.io`. The first byte of a message is its channel: 0 for
 * data, 1 for errors. The first message of both channels is the port.
 *
 * @param getPort - returns the port of this machine for port 8400 of a Pod, because all Pods share its loopback address.
 *   The other ports differ between the Pods.
 */
function forwardPorts(kubelet: ReturnType<typeof createServer>, getPort: (pod: string) => number | undefined): void {
  const sockets = new WebSocketServer({
    noServer: true,
    handleProtocols: () => "v4.channel.k8s.io",
  });
  kubelet.on("upgrade", (request, socket, head) => {
    const { pathname, searchParams } = new URL(request.url ?? "", "https://kubelet");
    const [, command, , pod = ""] = pathname.split("/");
    if (command !== "portForward") return void socket.destroy();
    const asked = Number(searchParams.get("port"));
    sockets.handleUpgrade(request, socket, head, (client) => {
      const write = (channel: number, data: Buffer) => client.send(Buffer.concat([Buffer.of(channel), data]));
      for (const channel of [0, 1]) write(channel, Buffer.of(asked & 255, asked >> 8));
      const target = asked === 8400 ? connect(getPort(pod) ?? 1, "127.0.0.1") : connect(asked, getOwnAddress() ?? "");
      target.on("data", (data) => write(0, data));
      target.on("error", ({ message }) => write(1, Buffer.from(message)));
      target.on("close", () => client.close());
      client.on("message", (data: Buffer) => target.write(data.subarray(1)));
      client.on("close", () => target.destroy());
    });
  });
}

/**
 * Starts two replicas, and creates their Deployment, their Pods and a Node. The Node's kubelet has only logs and
 * forwarded ports.
 */
export async function startReplicas(
  plane: ControlPlane,
  folder: ReturnType<typeof useConfigurations>,
  webhooks: string,
) {
  const address = getOwnAddress() ?? "";
  const files = await createFiles(address);
  for (const [name, text] of Object.entries(files)) await folder.write(name, text);
  // A server outside of a Pod has the namespace of its context.
  const text = await readFile(plane.kubeconfig, "utf8");
  const kubeconfig = parse(text) as { contexts: { context: object }[] };
  for (const entry of kubeconfig.contexts) entry.context = { ...entry.context, namespace: NAMESPACE };
  await folder.write("kubeconfig", JSON.stringify(kubeconfig));
  const logs = new Map<string, () => string>();
  const kubelet = createServer({ cert: files["tls.crt"], key: files["tls.key"] }, (request, response) => {
    const [, , , pod = ""] = request.url?.split("/") ?? [];
    response.writeHead(200, { "Content-Type": "text/plain" }).end(logs.get(pod)?.());
  });
  const inspectors = new Map<string, number>();
  forwardPorts(kubelet, (pod) => inspectors.get(pod));
  await once(kubelet.listen(0, "127.0.0.1"), "listening");
  const create = async (path: string, body: NamedObject, status: object) => {
    await plane.request(path, { body });
    const url = `${path}/${body.metadata.name}/status`;
    const response = await plane.request(url, { method: "PATCH", body: { status } });
    if (response.status !== 200) throw new Error(response.text);
  };
  await create(
    "/api/v1/nodes",
    { metadata: { name: NODE } },
    {
      addresses: [{ type: "InternalIP", address: "127.0.0.1" }],
      daemonEndpoints: { kubeletEndpoint: { Port: (kubelet.address() as AddressInfo).port } },
    },
  );
  await plane.request("/api/v1/namespaces", { body: { metadata: { name: NAMESPACE } } });
  const container = { name: "gatewright", image: "x" };
  const template = { metadata: { labels: LABELS }, spec: { containers: [container] } };
  const counts = { observedGeneration: 1, replicas: 2, updatedReplicas: 2 };
  await create(
    `/apis/apps/v1/namespaces/${NAMESPACE}/deployments`,
    {
      metadata: { name: "gatewright" },
      spec: { replicas: 2, selector: { matchLabels: LABELS }, template },
    },
    { ...counts, readyReplicas: 1, availableReplicas: 1 },
  );

  const replicas: Replica[] = [];
  for (const pod of ["gatewright-0", "gatewright-1"]) {
    const [https = 0, metrics = 0, inspector = 0] = await freePorts(3);
    inspectors.set(pod, inspector);
    const url = `https://${address}:${https}`;
    const config = `host: ${address}
port: ${https}
metrics: { host: ${address}, port: ${metrics} }
inspector: { port: ${inspector} }
tls: { files: { cert: tls.crt, key: tls.key, ca: ca.crt } }
registration: { url: "${url}", settleSeconds: 0 }
cluster: {}
deployment: {}
${webhooks}`;
    await folder.write(`${pod}.yaml`, config);
    const args = ["serve", "-c", `${pod}.yaml`, "--kubeconfig", "kubeconfig"];
    const { child, ended, url: started } = startGatewright(args, folder.path());
    let log = "";
    child.stdout?.on("data", (text: string) => (log += text));
    logs.set(pod, () => log);
    await started();
    const ports = [
      { name: "https", containerPort: https },
      { name: "metrics", containerPort: metrics },
    ];
    const spec = { nodeName: NODE, containers: [{ ...container, ports }] };
    await create(
      `/api/v1/namespaces/${NAMESPACE}/pods`,
      { metadata: { name: pod, labels: LABELS }, spec },
      {
        phase: "Running",
        podIP: address,
        podIPs: [{ ip: address }],
        conditions: [{ type: "Ready", status: "True" }],
        containerStatuses: [{ ...container, imageID: "", ready: true, restartCount: 0, state: { running: {} } }],
      },
    );
    const kill = async () => {
      child.kill("SIGKILL");
      await ended;
    };
    replicas.push({ pod, kill });
  }
  return {
    replicas,
    /** Ends the rollout of the Deployment, after which the server registers its webhooks. */
    async finishRollout() {
      const path = `/apis/apps/v1/namespaces/${NAMESPACE}/deployments/gatewright/status`;
      const status = { ...counts, readyReplicas: 2, availableReplicas: 2 };
      await plane.request(path, { method: "PATCH", body: { status } });
    },
    async close() {
      for (const replica of replicas) await replica.kill();
      kubelet.closeAllConnections();
      await once(kubelet.close(), "close");
    },
  };
}
