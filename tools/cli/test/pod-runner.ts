// Stands in for the kubelet and kube-proxy of one namespace. Each Pod becomes a real server in this process.

import { once } from "node:events";
import { readFile, writeFile } from "node:fs/promises";
import { type AddressInfo, connect, createServer as createTcpServer, type Socket } from "node:net";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { setTimeout as delay } from "node:timers/promises";
import { createServer, type Server } from "@gatewright/core";
import { silentLogger } from "@gatewright/core/diagnostics";
import { connectCluster } from "@gatewright/kubernetes";
import { loadConfigFile } from "@gatewright/server";
import { hashSources, inspectConfigFile } from "@gatewright/server/config";
import type { ControlPlane } from "@gatewright/testing/control-plane";
import type { V1Pod } from "@kubernetes/client-node";
import { parse } from "yaml";
import { configLoaders } from "../src/arguments/config-loaders.ts";
import { getOwnAddress } from "./replicas.ts";

export const NAMESPACE = "gatewright-system";
export const PODS = `/api/v1/namespaces/${NAMESPACE}/pods`;

export interface PodRunner {
  /** Leads to the newest replica, for `registration.url`. */
  readonly url: string;
  /** The configuration modules in the images. A Pod with another image and no ConfigMap can't be pulled. */
  readonly images: Map<string, string>;
  /** While set, new Pods don't start. */
  isPaused: boolean;
  /** Makes the API server's calls fail until the next replica starts. */
  breakReplicas(): void;
  /** Routes the Service to the newest replica. The API server needs `--enable-aggregator-routing`. */
  routeService(): Promise<void>;
  close(): Promise<void>;
}

/** @param createFolder - writes files to a new folder */
export async function startPodRunner(
  plane: ControlPlane,
  createFolder: (files: Record<string, string>) => Promise<string>,
): Promise<PodRunner> {
  const kubeconfig = await writeKubeconfig(plane);
  const replicas = new Map<string, Server>();
  const sockets = new Set<Socket>();
  let newest: Server | undefined;
  const route = (replica: Server | undefined) => {
    newest = replica;
    for (const socket of sockets) socket.destroy();
  };
  const proxy = createTcpServer((socket) => {
    if (newest === undefined) return void socket.destroy();
    sockets.add(socket);
    pipeline(socket, connect(newest.port, "127.0.0.1"), socket, () => sockets.delete(socket));
  });
  // Neither the manifests nor an EndpointSlice accept a loopback address.
  await once(proxy.listen(0, getOwnAddress() ?? "127.0.0.1"), "listening");
  const { address, port } = proxy.address() as AddressInfo;

  const findConfig = async ({ spec }: V1Pod) => {
    const name = spec?.volumes?.find((volume) => volume.name === "config")?.configMap?.name;
    if (name === undefined) return runner.images.get(spec?.containers[0]?.image ?? "");
    const { data } = (await plane.request(`/api/v1/namespaces/${NAMESPACE}/configmaps/${name}`)).body;
    return join(await createFolder(data), "gatewright.yaml");
  };
  const setStatus = (name: string, status: object) =>
    plane.request(`${PODS}/${name}/status`, { method: "PATCH", body: { status } });
  const startPod = async (pod: V1Pod, name: string) => {
    const config = await findConfig(pod);
    if (config === undefined) {
      const state = { waiting: { reason: "ImagePullBackOff", message: "no such image" } };
      const container = { name: "gatewright", image: "a", imageID: "", ready: false, restartCount: 0, state };
      return void (await setStatus(name, { containerStatuses: [container] }));
    }
    const replica = await startReplica(config, kubeconfig);
    replicas.set(name, replica);
    route(replica);
    const conditions = [{ type: "Ready", status: "True", lastTransitionTime: new Date().toISOString() }];
    await setStatus(name, { phase: "Running", conditions });
  };
  const sync = async () => {
    const pods = new Map<string, V1Pod>();
    for (const pod of (await plane.request(PODS)).body.items) {
      if (pod.metadata.deletionTimestamp === undefined) pods.set(pod.metadata.name, pod);
    }
    for (const [name, replica] of replicas) if (!pods.has(name) && replicas.delete(name)) await replica.close();
    for (const [name, pod] of pods) if (!replicas.has(name) && !runner.isPaused) await startPod(pod, name);
  };

  let isClosed = false;
  const runner: PodRunner = {
    url: `https://${address}:${port}`,
    images: new Map(),
    isPaused: false,
    breakReplicas: () => route(undefined),
    async routeService() {
      const metadata = { name: "proxy", labels: { "kubernetes.io/service-name": "gatewright" } };
      const endpoints = [{ addresses: [address], conditions: { ready: true } }];
      const body = { metadata, addressType: "IPv4", endpoints, ports: [{ name: "https", port }] };
      await plane.request(`/apis/discovery.k8s.io/v1/namespaces/${NAMESPACE}/endpointslices`, { body });
    },
    async close() {
      isClosed = true;
      await running;
      for (const replica of replicas.values()) await replica.close();
      route(undefined);
      await once(proxy.close(), "close");
    },
  };
  const running = (async () => {
    for (; !isClosed; await delay(200)) await sync();
  })();
  return runner;
}

/** Writes a kubeconfig with the server's namespace, which a server outside a Pod takes from its context. */
async function writeKubeconfig(plane: ControlPlane): Promise<string> {
  const kubeconfig = parse(await readFile(plane.kubeconfig, "utf8")) as { contexts: { context: object }[] };
  for (const entry of kubeconfig.contexts) entry.context = { ...entry.context, namespace: NAMESPACE };
  const path = join(plane.dir, "replica.kubeconfig");
  await writeFile(path, JSON.stringify(kubeconfig));
  return path;
}

/** Does what `gatewright-server` does, but on a free port, and without a grace period. */
async function startReplica(config: string, kubeconfig: string): Promise<Server> {
  const { registration, metrics: _metrics, ...options } = await loadConfigFile(config, configLoaders);
  const sources = await hashSources(await inspectConfigFile(config, configLoaders));
  return createServer({
    ...options,
    host: "127.0.0.1",
    port: 0,
    log: silentLogger,
    shutdown: { gracePeriodSeconds: 0 },
    cluster: () => connectCluster({ kubeconfig }),
    ...(registration && {
      registration: Object.assign(
        (given: Parameters<typeof registration>[0]) => registration({ ...given, sources }),
        registration,
      ),
    }),
  });
}
