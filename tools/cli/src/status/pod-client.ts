import { once } from "node:events";
import { type IncomingMessage, request, STATUS_CODES } from "node:http";
import { isIP } from "node:net";
import { type Duplex, duplexPair, finished, PassThrough } from "node:stream";
import { text } from "node:stream/consumers";
import { connect as connectTls } from "node:tls";
import { loadKubeConfig } from "@gatewright/kubernetes/kubeconfig";
import {
  ApiException,
  CoreV1Api,
  type CoreV1ApiReadNamespacedPodLogRequest,
  type KubeConfig,
  Observable,
  type ObservableMiddleware,
  PortForward,
  type V1Container,
  type V1ContainerStatus,
  type V1Pod,
  type V1Status,
} from "@kubernetes/client-node";
import { type ClusterOptions, toConnectOptions } from "../arguments/cluster.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** Maximum number of log lines that are read from a Pod. */
const MAX_LOG_LINES = 100_000;

/** How far back the logs are read. */
export const LOG_SECONDS = 3_600;

const NOT_RESPONDING = "the Pod is not responding";

type PortName = "https" | "metrics";

/** A port forward failed because a connection was refused. */
export class ConnectionRefusedError extends Error {}

/** Reads the Pods of a server, and connects to them. Failed calls reject with the API server's message. */
export interface PodClient {
  list(namespace: string, labelSelector: string): Promise<V1Pod[]>;
  /** Returns the newest log lines of the last hour, including those from before the last restart. */
  readLog(pod: V1Pod): Promise<string>;
  /** Returns the time of the oldest line that `readLog` could return, whatever its age. Undefined for an empty log. */
  findLogStart(pod: V1Pod): Promise<Date | undefined>;
  /** Sends a GET through a port forward, and returns the body, whatever the status. `path` has no leading slash. */
  get(pod: V1Pod, port: PortName, path: string): Promise<string>;
  /** Returns the certificates that the Pod sends to callers of `host`, as PEM. */
  readChain(pod: V1Pod, host: string): Promise<string>;
  /** Connects to a port of the Pod's loopback address, as `kubectl port-forward` does. */
  connect(pod: V1Pod, port: number): Promise<Duplex>;
}

/** Returns the server's container. This is a best guess, because it can have any name and the Pod can have sidecars. */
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

/** Returns the port of a container's readiness probe, if it looks like the probe of a Gatewright server. */
function getProbedPort({ readinessProbe }: V1Container): number | string | undefined {
  const { path, scheme, port } = readinessProbe?.httpGet ?? {};
  return path === "/readyz" && scheme === "HTTPS" ? port : undefined;
}

/** Returns a port's number. For HTTPS, prefers the probed port, because a hand-written Deployment may rename it. */
function findPort(pod: V1Pod, name: PortName): number | undefined {
  const container = findServerContainer(pod);
  if (container === undefined) return undefined;
  const port = (name === "https" ? getProbedPort(container) : undefined) ?? name;
  if (typeof port === "number") return port;
  return container.ports?.find((declared) => declared.name === port)?.containerPort;
}

export function getContainerStatus(pod: V1Pod): Partial<V1ContainerStatus> {
  const container = findServerContainer(pod);
  return pod.status?.containerStatuses?.find(({ name }) => name === container?.name) ?? {};
}

/** Returns whether the server in a Pod has started to listen. */
export function isStarted(pod: V1Pod): boolean {
  return pod.status?.phase === "Running" && getContainerStatus(pod).started !== false;
}

/**
 * Creates a client for the Pods of the selected cluster.
 *
 * @param timeoutMs - time limit in milliseconds for opening a connection or a log, and again for the Pod's response
 */
export async function connectToPods(
  terminal: Pick<Terminal, "cwd">,
  options: ClusterOptions,
  timeoutMs = 10_000,
): Promise<PodClient> {
  const config = await loadKubeConfig(toConnectOptions(terminal, options));
  const api = config.makeApiClient(CoreV1Api);
  /** Runs `work` with a connection to a named port of a Pod, and closes the connection. */
  const withPort = async (
    pod: V1Pod,
    port: PortName,
    work: (connection: Duplex) => Promise<string>,
  ): Promise<string> => {
    const portNumber = findPort(pod, port);
    if (portNumber === undefined) {
      const advice = port === "metrics" ? ": set metrics: { port: 9090 } in the configuration" : "";
      throw new Error(`the Pod has no port ${port}${advice}`);
    }
    const connection = await forwardPort(config, pod, portNumber, timeoutMs);
    // Use a timer, because the `timeout` option of requests and sockets has no effect on a forwarded stream.
    const timer = setTimeout(() => connection.destroy(new Error(NOT_RESPONDING)), timeoutMs);
    try {
      return await work(connection);
    } finally {
      clearTimeout(timer);
      connection.destroy();
    }
  };
  return {
    list: async (namespace, labelSelector) =>
      (await withReadableError(api.listNamespacedPod({ namespace, labelSelector }))).items,
    readLog: (pod) => readLog(api, pod, timeoutMs),
    findLogStart: (pod) => findLogStart(api, pod, timeoutMs),
    get: (pod, port, path) => withPort(pod, port, (connection) => sendGet(connection, port, path)),
    readChain: (pod, host) => withPort(pod, "https", (connection) => readChain(connection, host)),
    connect: (pod, port) => forwardPort(config, pod, port, timeoutMs),
  };
}

async function forwardPort(config: KubeConfig, pod: V1Pod, port: number, timeoutMs: number): Promise<Duplex> {
  const { name, namespace } = getNameAndNamespace(pod);
  const [local, remote] = duplexPair();
  // The kubelet reports errors as plain text, on a separate channel.
  const errors = new PassThrough({ encoding: "utf8" });
  errors.on("data", (message: string) => {
    const error = isRefused(message)
      ? new ConnectionRefusedError(`port ${port} of the Pod refused the connection`)
      : new Error(message.trim());
    local.destroy(error);
  });
  const { signal, clear } = startTimeout(timeoutMs);
  // `PortForward` takes no signal, but passes the options that it gets from the configuration to its request.
  const abortableConfig = Object.create(config) as KubeConfig;
  abortableConfig.applyToHTTPSOptions = (options) => config.applyToHTTPSOptions(Object.assign(options, { signal }));
  try {
    const forward: Promise<unknown> = new PortForward(abortableConfig).portForward(
      namespace,
      name,
      [port],
      remote,
      errors,
      remote,
    );
    const webSocket = forward as Promise<WebSocket>;
    // `finished` also handles errors that occur before the caller has added a listener.
    finished(local, () => void webSocket.then((socket) => socket.close()));
    (await webSocket).addEventListener("close", () => remote.end());
    if (local.errored) throw local.errored;
  } catch (error) {
    signal.throwIfAborted();
    throw toForwardError(error as Error);
  } finally {
    clear();
  }
  return local;
}

/** Returns a signal that aborts after `timeoutMs`, unless `clear` is called first. */
function startTimeout(timeoutMs: number) {
  const controller = new AbortController();
  const timer = setTimeout(() => controller.abort(new Error(NOT_RESPONDING)), timeoutMs);
  return { signal: controller.signal, clear: () => clearTimeout(timer) };
}

function toForwardError(cause: Error): Error {
  if (cause instanceof ConnectionRefusedError) return cause;
  const { message } = cause;
  // The WebSocket library reports the HTTP status only in its message.
  if (message.endsWith("403")) {
    return new Error("your user needs RBAC permission to get and create pods/portforward", { cause });
  }
  return isRefused(message) ? new ConnectionRefusedError(message, { cause }) : new Error(message, { cause });
}

/** Matches the text, because the kubelet forwards the container runtime's error without a code. */
function isRefused(message: string): boolean {
  return /refused/i.test(message);
}

async function readLog(api: CoreV1Api, pod: V1Pod, timeoutMs: number): Promise<string> {
  const read = (previous: boolean) => requestLog(api, pod, { previous, sinceSeconds: LOG_SECONDS }, timeoutMs);
  const { state, lastState } = getContainerStatus(pod);
  // While a container is waiting to restart, its current log is the previous one, so don't read it twice.
  if (!lastState?.terminated?.containerID || state?.waiting) return read(false);
  const logs = await Promise.all([read(true), read(false)]);
  return logs.join("\n");
}

async function findLogStart(api: CoreV1Api, pod: V1Pod, timeoutMs: number): Promise<Date | undefined> {
  // The kubelet puts the time and a space before each line.
  const [time] = (await requestLog(api, pod, { timestamps: true, limitBytes: 64 }, timeoutMs)).split(" ");
  return time ? new Date(time) : undefined;
}

function requestLog(
  api: CoreV1Api,
  pod: V1Pod,
  options: Partial<CoreV1ApiReadNamespacedPodLogRequest>,
  timeoutMs: number,
): Promise<string> {
  const container = findServerContainer(pod)?.name ?? "";
  const { signal, clear } = startTimeout(timeoutMs);
  const timeout: ObservableMiddleware = {
    pre(context) {
      context.setSignal(signal);
      return new Observable(Promise.resolve(context));
    },
    // Limit only the wait for the headers, because a large log can take long to download.
    post(context) {
      clear();
      return new Observable(Promise.resolve(context));
    },
  };
  const query = { ...getNameAndNamespace(pod), container, tailLines: MAX_LOG_LINES, ...options };
  return withReadableError(api.readNamespacedPodLog(query, { middleware: [timeout] })).finally(clear);
}

function sendGet(connection: Duplex, port: PortName, path: string): Promise<string> {
  const outgoing = request({
    path: `/${path}`,
    headers: { Host: "127.0.0.1" },
    // Skip verification, as the kubelet's probes do, because the certificate is issued for the Service.
    createConnection: () =>
      port === "https" ? connectTls({ socket: connection, rejectUnauthorized: false }) : connection,
  }).end();
  // Keep listening for errors, because the connection can fail in the middle of the response.
  const failed = new Promise<never>((_, reject) => outgoing.on("error", reject));
  const pending = once(outgoing, "response") as Promise<[IncomingMessage]>;
  return Promise.race([failed, pending.then(([response]) => text(response))]);
}

async function readChain(connection: Duplex, host: string): Promise<string> {
  const servername = isIP(host) > 0 ? "" : host;
  // Skipping verification is safe, because this only reads the certificates and sends no data.
  const socket = connectTls({ socket: connection, servername, rejectUnauthorized: false });
  await new Promise((resolve, reject) => socket.on("secureConnect", resolve).on("error", reject));
  let chain = "";
  for (let cert = socket.getPeerX509Certificate(); cert !== undefined; cert = cert.issuerCertificate) {
    chain += cert.toString();
  }
  return chain;
}

function getNameAndNamespace({ metadata }: V1Pod) {
  return { name: metadata?.name ?? "", namespace: metadata?.namespace ?? "" };
}

/** Replaces the library's errors, whose messages contain all headers of the response. */
async function withReadableError<T>(pending: Promise<T>): Promise<T> {
  try {
    return await pending;
  } catch (error) {
    if (!(error instanceof ApiException)) throw error;
    throw new Error(getResponseMessage(error).trim(), { cause: error });
  }
}

/** Returns the `message` of the API server's Status, or else the whole body. */
function getResponseMessage({ code, body }: ApiException<unknown>): string {
  // The library passes the body as text, but drops that of a 401.
  if (typeof body !== "string") return STATUS_CODES[code] ?? `HTTP ${code}`;
  try {
    const { message } = JSON.parse(body) as V1Status;
    return typeof message === "string" ? message : body;
  } catch {
    return body;
  }
}
