import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { isIP } from "node:net";
import { type Duplex, duplexPair, finished, PassThrough } from "node:stream";
import { text } from "node:stream/consumers";
import { connect as connectTls } from "node:tls";
import { loadKubeConfig } from "@gatewright/kubernetes/kubeconfig";
import {
  ApiException,
  CoreV1Api,
  PortForward,
  type V1Container,
  type V1ContainerStatus,
  type V1Pod,
} from "@kubernetes/client-node";
import { type ClusterOptions, toConnectOptions } from "../arguments/cluster.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** Reads the Pods of a server, and connects to them. A rejected call is an Error with the API server's message. */
export interface PodClient {
  list(namespace: string, labelSelector: string): Promise<V1Pod[]>;
  /** Returns the newest log lines of the last hour, also of the container before the last restart. */
  readLog(pod: V1Pod): Promise<string>;
  /** Sends a GET to a port of the Pod, as `connect` does. */
  get(pod: V1Pod, port: "https" | "metrics", path: string): Promise<string>;
  /** Returns the certificates that the Pod sends to callers of `host`, as PEM. */
  readChain(pod: V1Pod, host: string): Promise<string>;
  /** Connects to a port of the Pod's loopback address, as `kubectl port-forward` does. */
  connect(pod: V1Pod, port: number): Promise<Duplex>;
}

/** Returns the server's container, which can have any name. Others can be added to the Pod, such as a proxy. */
export function findServerContainer({ metadata, spec }: V1Pod): V1Container | undefined {
  const containers = spec?.containers ?? [];
  const preferred = metadata?.annotations?.["kubectl.kubernetes.io/default-container"];
  return (
    containers.find(({ name }) => name === "gatewright") ??
    containers.find(({ name }) => name === preferred) ??
    containers.find((container) => getProbedPort(container) !== undefined) ??
    containers[0]
  );
}

/** Returns the name or the number of the port at which the kubelet asks a server whether it is ready. */
function getProbedPort({ readinessProbe }: V1Container): number | string | undefined {
  const { path, scheme, port } = readinessProbe?.httpGet ?? {};
  return path === "/readyz" && scheme === "HTTPS" ? port : undefined;
}

/** Returns the number of a port of the server. A Deployment that was written by hand can have other names for ports. */
function findPort(pod: V1Pod, name: "https" | "metrics"): number | undefined {
  const container = findServerContainer(pod);
  if (container === undefined) return undefined;
  const port = (name === "https" ? getProbedPort(container) : undefined) ?? name;
  if (typeof port === "number") return port;
  return container.ports?.find((declared) => declared.name === port)?.containerPort;
}

export function getContainer(pod: V1Pod): Partial<V1ContainerStatus> {
  const container = findServerContainer(pod);
  return pod.status?.containerStatuses?.find(({ name }) => name === container?.name) ?? {};
}

/** Returns whether the server in a Pod has started to listen. */
export function isStarted(pod: V1Pod): boolean {
  return pod.status?.phase === "Running" && getContainer(pod).started !== false;
}

/** Maximum number of log lines that are read from a Pod. */
const LOG_LINES = 100_000;

/** @param timeoutMs - time limit for the response of a Pod, in milliseconds */
export async function connectToPods(
  terminal: Pick<Terminal, "cwd">,
  options: ClusterOptions,
  timeoutMs = 10_000,
): Promise<PodClient> {
  const config = await loadKubeConfig(toConnectOptions(terminal, options));
  const api = config.makeApiClient(CoreV1Api);
  const connect = async (pod: V1Pod, port: number): Promise<Duplex> => {
    const { name, namespace } = getId(pod);
    const [near, far] = duplexPair();
    const errors = new PassThrough({ encoding: "utf8" });
    errors.on("data", (text: string) => {
      const isRefused = /refused/i.test(text);
      const message = isRefused ? `port ${port} of the Pod refused the connection` : text.trim();
      near.destroy(new Error(message));
    });
    try {
      const forward = new PortForward(config).portForward(
        namespace,
        name,
        [port],
        far,
        errors,
        far,
      ) as Promise<unknown> as Promise<WebSocket>;
      // The connection can fail before the caller listens to its errors.
      finished(near, () => void forward.then((socket) => socket.close()));
      (await forward).addEventListener("close", () => far.end());
      if (near.errored) throw near.errored;
    } catch (error) {
      const { message } = error as Error;
      const isForbidden = message.endsWith("403");
      const advice = "your user needs RBAC permission to get and create pods/portforward";
      throw new Error(isForbidden ? advice : message, { cause: error });
    }
    return near;
  };
  /** Runs `work` with a connection to a named port of a Pod, and closes the connection. */
  const withPort = async (
    pod: V1Pod,
    port: "https" | "metrics",
    work: (connection: Duplex) => Promise<string>,
  ): Promise<string> => {
    const number = findPort(pod, port);
    if (number === undefined) {
      const advice = port === "metrics" ? ": set metrics: { port: 9090 } in the configuration" : "";
      throw new Error(`the Pod has no port ${port}${advice}`);
    }
    const connection = await connect(pod, number);
    // The option `timeout` of requests and sockets has no effect on such a connection.
    const timer = setTimeout(() => connection.destroy(new Error("the Pod is not responding")), timeoutMs);
    try {
      return await work(connection);
    } finally {
      clearTimeout(timer);
      connection.destroy();
    }
  };
  return {
    list: async (namespace, labelSelector) =>
      (await explain(api.listNamespacedPod({ namespace, labelSelector }))).items,
    async readLog(pod) {
      const container = findServerContainer(pod)?.name ?? "";
      const limits = { container, sinceSeconds: 3_600, tailLines: LOG_LINES };
      const { state, lastState } = getContainer(pod);
      // While a container waits for its start, its current log is the previous one.
      const hasPrevious = lastState?.terminated?.containerID && !state?.waiting;
      const logs = (hasPrevious ? [true, false] : [false]).map((previous) =>
        explain(api.readNamespacedPodLog({ ...getId(pod), ...limits, previous })),
      );
      return (await Promise.all(logs)).join("\n");
    },
    get: (pod, port, path) =>
      withPort(pod, port, (connection) => {
        const sent = request({
          path: `/${path}`,
          headers: { Host: "127.0.0.1" },
          // The certificate is for the Service, and the kubelet does not verify it either.
          createConnection: () =>
            port === "https" ? connectTls({ socket: connection, rejectUnauthorized: false }) : connection,
        }).end();
        // The connection can also fail after the first part of the response.
        const failed = new Promise<never>((_, reject) => sent.on("error", reject));
        const pending = once(sent, "response") as Promise<[IncomingMessage]>;
        return Promise.race([failed, pending.then(([response]) => text(response))]);
      }),
    readChain: (pod, host) =>
      withPort(pod, "https", async (connection) => {
        const servername = isIP(host) > 0 ? "" : host;
        // The certificate is only read, and no data is sent.
        const socket = connectTls({ socket: connection, servername, rejectUnauthorized: false });
        await new Promise((done, reject) => socket.on("secureConnect", done).on("error", reject));
        let chain = "";
        let next = socket.getPeerX509Certificate();
        for (; next !== undefined; next = next.issuerCertificate) chain += next.toString();
        return chain;
      }),
    connect,
  };
}

function getId({ metadata }: V1Pod) {
  return { name: metadata?.name ?? "", namespace: metadata?.namespace ?? "" };
}

/** Replaces the library's errors, whose messages contain all headers of the response. */
async function explain<T>(pending: Promise<T>): Promise<T> {
  try {
    return await pending;
  } catch (error) {
    if (!(error instanceof ApiException)) throw error;
    const body: unknown = error.body;
    const json = typeof body === "string" ? body : JSON.stringify(body);
    const [, message = json] = /"message":"((?:[^"\\]|\\.)*)"/.exec(json) ?? [];
    throw new Error(message.replaceAll('\\"', '"').trim(), { cause: error });
  }
}
