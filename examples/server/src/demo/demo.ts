import { readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Server, ServerOptions } from "@gatewright/core";
import { withInspector } from "@gatewright/inspector";
import { webhookConfigurations } from "@gatewright/kubernetes";
import {
  ControlPlaneUnavailable,
  findControlPlane,
  freePorts,
  registerServer,
  startControlPlane,
} from "@gatewright/testing/control-plane";
import { type Arguments, parseArguments } from "./arguments.ts";
import { startEtcdPods } from "./etcd-pods.ts";
import { sendSamples } from "./samples.ts";
import { formatPath, quote } from "./shell.ts";
import { takeTour } from "./tour.ts";

/** The surroundings of the example server. */
export interface Demo {
  /** Options of `connectCluster`. Undefined without a cluster. */
  readonly cluster: Arguments["cluster"];
  /** The client URLs of etcd, by the names of their Pods. */
  readonly etcdMembers?: Record<string, string>;
  /** Returns the options with the settings for this machine, such as the port. */
  configure(options: ServerOptions): ServerOptions;
  /** Shows the plugins at work. Ends the process if the server has not started. */
  show(server: Server | undefined): Promise<void>;
}

const LAPTOP = {
  host: "127.0.0.1",
  metrics: { host: "127.0.0.1", port: 0 },
  log: "warn",
  // Ctrl-C stops the server at once. In a cluster, a server must answer the last calls.
  shutdown: { gracePeriodSeconds: 0 },
} satisfies Partial<ServerOptions>;

/** Starts what the arguments of `npm start` ask for. After an error, prints its message and ends the process. */
export async function startDemo(): Promise<Demo> {
  try {
    const args = parseArguments();
    if (args.noCluster || args.cluster || args.config) return await startWithSamples(args);
    return await startWithTour(args).catch((error: unknown) => {
      if (!(error instanceof ControlPlaneUnavailable)) throw error;
      console.log(`Only run-as-nonroot runs. ${error.message}`);
      return startWithSamples(args);
    });
  } catch (error) {
    return fail(error);
  }
}

/** Starts an API server, and an etcd cluster for the guard. Their processes end with this process. */
async function startWithTour({ port = 8443 }: Arguments): Promise<Demo> {
  const binaries = await findControlPlane({ log: console.log });
  console.log("Starting an API server, and an etcd cluster with three members");
  const plane = await startControlPlane({ binaries, controllerManager: true });
  const etcd = await startEtcdPods(plane, binaries.etcd);
  const [inspectorPort] = await freePorts(1);
  return {
    cluster: { kubeconfig: plane.kubeconfig },
    etcdMembers: etcd.members,
    configure: (options) => withInspector({ ...options, ...LAPTOP, port }, inspectorPort),
    async show(server) {
      if (server === undefined) process.exit();
      for (const signal of ["SIGINT", "SIGTERM"]) {
        process.once(signal, () => void server.close().then(() => process.exit()));
      }
      try {
        await registerServer(plane, server);
        console.log(`\nKubernetes ${plane.version} calls Gatewright at ${server.url}`);
        console.log("No kubelet runs, so Pods start no containers. The etcd members are local processes.");
        await takeTour(plane, etcd);
      } catch (error) {
        fail(error);
      }
      const path = `${quote(dirname(binaries.kubectl))}:"$PATH"`;
      console.log(`
Try it yourself:  export KUBECONFIG=${quote(plane.kubeconfig)} PATH=${path}
Each review:      http://127.0.0.1:${inspectorPort}
The code:         examples/server/src/main.ts
Press Ctrl-C to stop.`);
    },
  };
}

async function startWithSamples({ port, cluster, host, config }: Arguments): Promise<Demo> {
  const file = config === undefined ? undefined : await loadFile(config);
  // The API server of the user's cluster calls from another machine.
  const hosts = ["localhost", "127.0.0.1", host];
  const reachable = cluster && { host: "0.0.0.0", tls: { development: { hosts } } };
  return {
    cluster,
    configure: (options) => ({
      ...(file ?? { ...options, ...LAPTOP, ...reachable }),
      ...(cluster && options.cluster && { cluster: options.cluster }),
      ...(port !== undefined && { port }),
    }),
    async show(server) {
      if (server === undefined) process.exit();
      const { url, endpoints, caFile, metricsPort } = server;
      console.log(`\nGatewright listens on ${url}`);
      for (const { path, plugins } of endpoints) console.log(`  ${path}: ${plugins.join(", ")}`);
      if (caFile !== undefined) console.log(`  CA file: ${formatPath(caFile)}`);
      if (metricsPort) console.log(`  metrics: http://127.0.0.1:${metricsPort}/metrics`);
      if (file === undefined) await sendSamples(server).catch(fail);
      if (cluster && file === undefined) await showRegistration(server, host).catch(fail);
      console.log("\nPress Ctrl-C to stop.");
    },
  };
}

/** Writes the webhook configurations into a file. The user decides whether the cluster gets them. */
async function showRegistration({ endpoints, port, caFile = "" }: Server, host: string): Promise<void> {
  const items = webhookConfigurations(endpoints, {
    name: "gatewright-example",
    namespace: "gatewright-system",
    clientConfig: { url: `https://${host}:${port}` },
    caBundle: await readFile(caFile, "utf8"),
  });
  const file = join(dirname(caFile), "webhooks.json");
  await writeFile(file, JSON.stringify({ apiVersion: "v1", kind: "List", items }, undefined, 2));
  console.log(`
The cluster does not call this server yet.
Register the webhooks:        kubectl apply -f ${formatPath(file)}
Remove them before you stop:  kubectl delete -f ${formatPath(file)}`);
}

async function loadFile(path: string): Promise<ServerOptions> {
  const { loadConfigFile } = await import("@gatewright/server");
  return loadConfigFile(path, { importPlugin: (name) => import(name) });
}

function fail(error: unknown): never {
  console.error((error as Error).message);
  process.exit(1);
}
