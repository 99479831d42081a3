import { randomInt } from "node:crypto";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:net";
import { join } from "node:path";
import type { Child } from "../binaries/child-process.ts";
import { type ApiClient, createApiClient } from "./api-client.ts";
import { type ComponentContext, startComponent, waitForComponent } from "./components.ts";
import type { Users } from "./users.ts";

export interface ApiServerSettings {
  etcdSocket: string;
  users: Users;
  /** Whether pods need their service account, which kube-controller-manager creates. */
  requiresServiceAccounts: boolean;
  admissionControlConfigFile: string | undefined;
  /** More flags, which override the default flags. */
  args: string[];
}

/** A kube-apiserver that a test can stop, and start again at the same address. */
export interface ApiServer {
  url: string;
  /** The path of the certificate file that kube-apiserver creates. The file also contains the CA. */
  caFile: string;
  /** The content of `caFile`. */
  ca: string;
  client: ApiClient;
  /** Returns undefined while the API server is stopped. */
  pid(): number | undefined;
  stop(): Promise<void>;
  /** Resolves when the API server is ready. Does nothing if it already runs. */
  start(): Promise<void>;
}

/**
 * Milliseconds between SIGTERM and SIGKILL when a test stops kube-apiserver.
 * With an open watch, kube-apiserver would need a minute to exit.
 * SIGKILL loses no data, because acknowledged writes are already in etcd.
 */
const API_SERVER_STOP_GRACE_MS = 2_000;

// Stay below the ephemeral range, so that no outgoing connection or listener on port 0 takes the port during a restart.
const MIN_PORT = 10_000;
const FIRST_EPHEMERAL_PORT = 32_768;

/**
 * Starts kube-apiserver, and waits until `/readyz` returns 200.
 *
 * kube-apiserver accepts neither port 0 nor a Unix socket, so its port has to be picked in advance. If another process
 * takes that port first, this tries once more with another one.
 */
export async function startApiServer(context: ComponentContext, settings: ApiServerSettings): Promise<ApiServer> {
  try {
    return await startOnPort(context, settings, await findFreePort());
  } catch (error) {
    // The child only reports the conflict in its log, whose last lines are part of the message.
    if (!(error instanceof Error && error.message.includes("address already in use"))) throw error;
    return startOnPort(context, settings, await findFreePort());
  }
}

/** Returns a port that is free now. Don't export this: nothing reserves the port, so other servers should use port 0. */
async function findFreePort(): Promise<number> {
  for (;;) {
    const port = randomInt(MIN_PORT, FIRST_EPHEMERAL_PORT);
    const server = createServer();
    try {
      await once(server.listen(port, "127.0.0.1"), "listening");
      await once(server.close(), "close");
      return port;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "EADDRINUSE") throw error;
    }
  }
}

async function startOnPort(context: ComponentContext, settings: ApiServerSettings, port: number): Promise<ApiServer> {
  const { binaries, dir } = context;
  const url = `https://127.0.0.1:${port}`;
  const caFile = join(dir, "certs", "apiserver.crt");
  let child: Child | undefined;

  const start = async () => {
    if (child && child.exitStatus() === undefined) return;
    const args = [...getDefaultFlags(dir, port, settings), ...settings.args];
    child = await startComponent(context, "kube-apiserver", binaries.kubeApiserver, args);
    await waitForComponent(child, context, (signal) => isReady(url, caFile, settings.users, signal));
  };
  await start();

  const ca = await readFile(caFile, "utf8");
  const client = createApiClient(url, ca, settings.users.token);
  return {
    url,
    caFile,
    ca,
    client,
    start,
    pid: () => (child?.exitStatus() === undefined ? child?.pid : undefined),
    async stop() {
      client.close();
      await child?.stop(API_SERVER_STOP_GRACE_MS);
    },
  };
}

/** Throws instead of returning false, so that the timeout error includes the response of `/readyz`. */
async function isReady(url: string, caFile: string, users: Users, signal: AbortSignal): Promise<boolean> {
  // Each call creates a new client, because the certificate file can be incomplete at first.
  const client = createApiClient(url, await readFile(caFile, "utf8"), users.token);
  try {
    const { status, text } = await client.request("/readyz", { signal });
    if (status !== 200) throw new Error(`/readyz returned ${status} ${text}`);
    return true;
  } finally {
    client.close();
  }
}

function getDefaultFlags(dir: string, port: number, settings: ApiServerSettings): string[] {
  const { etcdSocket, users, requiresServiceAccounts, admissionControlConfigFile } = settings;
  return [
    "--etcd-servers",
    `unix://${etcdSocket}`,
    "--secure-port",
    String(port),
    "--bind-address",
    "127.0.0.1",
    "--advertise-address",
    "127.0.0.1",
    "--cert-dir",
    join(dir, "certs"),
    "--token-auth-file",
    users.tokensFile,
    "--service-account-issuer",
    "https://kubernetes.default.svc.cluster.local",
    "--service-account-key-file",
    join(dir, "sa.pub"),
    "--service-account-signing-key-file",
    join(dir, "sa.key"),
    "--authorization-mode",
    "Node,RBAC",
    // The API server dials the cluster IP of a webhook's Service. A private address could be on the user's network.
    "--service-cluster-ip-range",
    "127.96.0.0/24",
    "--allow-privileged=true",
    // OpenShift enables it by default. Changing owner references then needs the RBAC permission to delete the object.
    "--enable-admission-plugins=OwnerReferencesPermissionEnforcement",
    // Don't publish Endpoints for the `kubernetes` Service, because 1.37 and later reject a loopback address there.
    "--endpoint-reconciler-type=none",
    // Tests don't need API Priority and Fairness, which accounts for a tenth of the CPU time at startup.
    "--enable-priority-and-fairness=false",
    ...(requiresServiceAccounts ? [] : ["--disable-admission-plugins=ServiceAccount"]),
    ...(admissionControlConfigFile ? ["--admission-control-config-file", admissionControlConfigFile] : []),
  ];
}
