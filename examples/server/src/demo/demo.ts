import { readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Server } from "@gatewright/core";
import { shellQuote } from "@gatewright/core/diagnostics";
import { webhookConfigurations } from "@gatewright/kubernetes";
import {
  ControlPlaneUnavailable,
  findControlPlane,
  registerServer,
  startControlPlane,
} from "@gatewright/testing/control-plane";
import type { Settings } from "../webhooks.ts";
import { type Arguments, parseArguments } from "./arguments.ts";
import { startEtcdPods } from "./etcd-pods.ts";
import { prepareLeaseNamespace } from "./lease-namespace.ts";
import { MISSING_CONTROLLERS_NOTICE, standInForControllers } from "./missing-controllers.ts";
import { assertPortIsFree } from "./ports.ts";
import { sendSamples } from "./samples.ts";
import { formatPath } from "./shell.ts";
import { takeTour } from "./tour.ts";

/** The environment that the example server runs in. */
export interface Demo {
  /** Options of `connectCluster`. Undefined without a cluster. */
  readonly cluster: Arguments["cluster"];
  /** Lets the server reconcile with a kubeconfig. Set only if no other server runs the plugins in that cluster. */
  readonly leaderElection?: { readonly namespace: string };
  readonly etcd?: Settings["etcd"];
  /** The address on which the server listens. */
  readonly host: string;
  readonly port: number;
  /** The names by which callers reach the server. */
  readonly certificateHosts: string[];
  /** Demonstrates the plugins. */
  show(server: Server, inspectorUrl: string): Promise<void>;
}

const LOCAL_HOSTS = ["localhost", "127.0.0.1", "::1"];

/** Starts the demo that the arguments of `npm start` select. On an error, prints its message and exits. */
export async function startDemo(): Promise<Demo> {
  try {
    const args = parseArguments();
    await assertPortIsFree(args.port);
    if (args.noCluster) return startWithSamples(args);
    if (args.cluster) {
      return { ...startWithSamples(args), leaderElection: { namespace: await prepareLeaseNamespace(args.cluster) } };
    }
    return await startWithTour(args).catch((error: unknown) => {
      if (!(error instanceof ControlPlaneUnavailable)) throw error;
      console.log(`Only run-as-nonroot runs. ${error.message}`);
      return startWithSamples(args);
    });
  } catch (error) {
    return exitWithError(error);
  }
}

/** Starts an API server, and an etcd cluster for etcd-leader-guard. Both stop when this process exits. */
async function startWithTour({ port }: Arguments): Promise<Demo> {
  const binaries = await findControlPlane({ log: console.log });
  console.log("Starting an API server, and an etcd cluster with three members");
  const hasControllers = binaries.kubeControllerManager !== undefined;
  const plane = await startControlPlane({ binaries, controllerManager: hasControllers });
  if (!hasControllers) standInForControllers(plane);
  const etcd = await startEtcdPods(plane, binaries.etcd);
  return {
    cluster: { kubeconfig: plane.kubeconfig },
    leaderElection: { namespace: "default" },
    etcd: { name: "demo", namespace: "etcd", members: etcd.clientUrls },
    host: "127.0.0.1",
    port,
    certificateHosts: LOCAL_HOSTS,
    async show(server, inspectorUrl) {
      // Exit explicitly, because the loops that poll the etcd Pods keep the event loop alive.
      for (const signal of ["SIGINT", "SIGTERM"]) {
        // Keep listening, because npm can deliver one Ctrl-C twice.
        process.on(signal, () => void server.close().then(() => process.exit()));
      }
      try {
        await registerServer(plane, server);
        console.log(`\nKubernetes ${plane.version} calls Gatewright at ${server.url}`);
        console.log("No kubelet runs, so Pods start no containers. The etcd members are local processes.");
        if (!hasControllers) console.log(MISSING_CONTROLLERS_NOTICE);
        await takeTour(plane, etcd);
      } catch (error) {
        exitWithError(error);
      }
      const path = `${shellQuote(dirname(binaries.kubectl))}:"$PATH"`;
      console.log(`
Try it yourself:  export KUBECONFIG=${shellQuote(plane.kubeconfig)} PATH=${path}
                  kubectl run mine --image=nginx:1.29 --output=yaml | grep runAs
                  kubectl delete namespace team-a --as=bob
Each review:      ${inspectorUrl}
The code:         examples/server/src/webhooks.ts
Press Ctrl-C to stop.`);
    },
  };
}

/** Starts no other process. The demo sends sample requests directly to the server. */
function startWithSamples({ port, cluster, host }: Arguments): Demo {
  return {
    cluster,
    // Listen on all interfaces for the user's cluster, whose API server connects from another machine.
    host: cluster ? "0.0.0.0" : "127.0.0.1",
    port,
    certificateHosts: cluster ? [...LOCAL_HOSTS, host] : LOCAL_HOSTS,
    async show(server, inspectorUrl) {
      const { url, endpoints, caFile, metricsPort } = server;
      console.log(`\nGatewright listens on ${url}`);
      for (const { path, plugins } of endpoints) console.log(`  ${path}: ${plugins.join(", ")}`);
      if (caFile !== undefined) console.log(`  CA file: ${formatPath(caFile)}`);
      if (metricsPort) console.log(`  metrics: http://127.0.0.1:${String(metricsPort)}/metrics`);
      console.log(`  each review: ${inspectorUrl}`);
      await sendSamples(server).catch(exitWithError);
      if (cluster) await showRegistration(server, host).catch(exitWithError);
      console.log("\nPress Ctrl-C to stop.");
    },
  };
}

/** Writes the webhook configurations to a file, and prints the commands that apply and remove them. */
async function showRegistration({ endpoints, port, caFile = "" }: Server, host: string): Promise<void> {
  const items = webhookConfigurations(endpoints, {
    name: "gatewright-example",
    namespace: "gatewright-system",
    clientConfig: { url: `https://${host}:${String(port)}` },
    caBundle: await readFile(caFile, "utf8"),
  });
  const file = join(dirname(caFile), "webhooks.json");
  await writeFile(file, JSON.stringify({ apiVersion: "v1", kind: "List", items }, undefined, 2));
  console.log(`
The cluster does not call this server yet.
Register the webhooks:        kubectl apply -f ${formatPath(file)}
Remove them before you stop:  kubectl delete -f ${formatPath(file)}
The quotas stay until you delete them: see "Cleaning up" in examples/server/README.md`);
}

function exitWithError(error: unknown): never {
  console.error((error as Error).message);
  process.exit(1);
}
