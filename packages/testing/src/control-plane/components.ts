import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { join, resolve } from "node:path";
import type { ControlPlaneBinaries } from "../binaries/binaries.ts";
import { type Child, startChild, untilReady } from "../binaries/child-process.ts";
import type { OrphanGuard } from "../binaries/orphan-guard.ts";
import type { ApiClient } from "./api-client.ts";

/** Settings for starting the components of a control plane: etcd, kube-apiserver and kube-controller-manager. */
export interface ComponentContext {
  binaries: ControlPlaneBinaries;
  /** The temporary folder of the control plane. */
  dir: string;
  /** The data directory of etcd. @default `<dir>/etcd` */
  etcdFolder?: string;
  env: NodeJS.ProcessEnv;
  guard: OrphanGuard;
  /** Milliseconds until a component must be ready. */
  readyTimeoutMs: number;
  log: (line: string) => void;
}

/** Milliseconds between SIGTERM and SIGKILL when a component of the control plane is stopped. */
export const STOP_GRACE_MS = 5_000;

/** The file name of etcd's socket for clients, in the temporary folder of the control plane. */
export const ETCD_SOCKET_NAME = "etcd:0";

/** Starts a component of the control plane, such as etcd. Its log is `<dir>/logs/<name>.log`. */
export function startComponent(
  { dir, env, guard }: ComponentContext,
  name: string,
  file: string,
  args: string[],
  cwd?: string,
): Promise<Child> {
  const logFile = join(dir, "logs", `${name}.log`);
  return startChild({ name, file, args, env, guard, logFile, ...(cwd && { cwd }) });
}

/**
 * Waits until a component is ready, and stops it if it is not ready in time.
 * Logs if the component later exits unexpectedly. Otherwise, tests would only see refused connections.
 */
export async function waitForComponent(
  child: Child,
  { dir, log, readyTimeoutMs }: ComponentContext,
  isReady: (signal: AbortSignal) => Promise<boolean>,
): Promise<void> {
  try {
    await untilReady(child, isReady, readyTimeoutMs);
  } catch (error) {
    await child.stop(STOP_GRACE_MS);
    throw error;
  }
  child.onUnexpectedEnd((exitStatus) => {
    log(`${child.name} (${child.pid}) of the control plane in ${dir} exited unexpectedly: ${exitStatus}`);
  });
}

export interface Etcd {
  child: Child;
  /** The path of the Unix socket for clients. */
  socket: string;
}

/**
 * Starts the etcd of a control plane, and waits until it responds. etcd runs without fsync, because its data is
 * temporary.
 */
export async function startEtcd(context: ComponentContext): Promise<Etcd> {
  const { dir, etcdFolder } = context;
  const dataDir = etcdFolder === undefined ? join(dir, "etcd") : resolve(etcdFolder);
  // Listen on Unix sockets, because etcd runs without authentication and any local user could reach a TCP port.
  // The socket names are relative to `dir`: for peers, etcd ignores the path in `unix:///path`, and opens an abstract
  // socket that anyone can use. They look like `host:port`, because etcd 3.4 accepts no other form.
  const args = [
    `--data-dir=${dataDir}`,
    "--listen-peer-urls=unix://peer:0",
    `--listen-client-urls=unix://${ETCD_SOCKET_NAME}`,
    // etcd requires this flag together with `--listen-client-urls`, but no client uses the address.
    "--advertise-client-urls=http://unused:1",
  ];
  // Use a variable instead of a flag, because an older etcd ignores unknown variables but rejects unknown flags.
  const env = { ...context.env, ETCD_UNSAFE_NO_FSYNC: "true" };
  const child = await startComponent({ ...context, env }, "etcd", context.binaries.etcd, args, dir);
  const socket = join(dir, ETCD_SOCKET_NAME);
  await waitForComponent(child, context, async (signal) => {
    const healthCheck = request({ socketPath: socket, path: "/health", agent: false, signal }).end();
    const [response] = (await once(healthCheck, "response")) as [IncomingMessage];
    response.resume();
    return response.statusCode === 200;
  });
  return { child, socket };
}

/** Starts kube-controller-manager, and waits until it has created the service account `default`, which pods need. */
export async function startControllerManager(
  context: ComponentContext,
  file: string,
  kubeconfig: string,
  { caFile, client }: { caFile: string; client: ApiClient },
  args: string[],
): Promise<Child> {
  const { dir } = context;
  const child = await startComponent(context, "kube-controller-manager", file, [
    "--kubeconfig",
    kubeconfig,
    "--root-ca-file",
    caFile,
    "--service-account-private-key-file",
    join(dir, "sa.key"),
    "--use-service-account-credentials",
    "--leader-elect=false",
    "--bind-address",
    "127.0.0.1",
    // Port 0 turns off the HTTPS server, so that no free port is needed.
    "--secure-port",
    "0",
    // The default folder is below /usr, where not every user may write.
    "--flex-volume-plugin-dir",
    join(dir, "flex"),
    ...args,
  ]);
  await waitForComponent(child, context, async (signal) => {
    const account = "/api/v1/namespaces/default/serviceaccounts/default";
    return (await client.request(account, { signal })).status === 200;
  });
  return child;
}
