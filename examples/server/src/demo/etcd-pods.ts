/** An etcd cluster whose members are local processes, and follow the Pods of a StatefulSet. */

import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { setTimeout as delay } from "node:timers/promises";
import type { KubernetesObject } from "@gatewright/core";
import {
  type Child,
  type ControlPlane,
  killOnParentExit,
  startChild,
  untilReady,
  waitUntil,
} from "@gatewright/testing/control-plane";

const NAMESPACE = "etcd";
const POD_NAMES = ["etcd-0", "etcd-1", "etcd-2"];
const START_TIMEOUT_MS = 120_000;
const POLL_INTERVAL_MS = 500;
const STOP_TIMEOUT_MS = 5_000;

const STATEFUL_SET = {
  metadata: { name: "etcd" },
  spec: {
    replicas: POD_NAMES.length,
    // Create all Pods at once, because no member becomes ready without a quorum.
    podManagementPolicy: "Parallel",
    selector: { matchLabels: { app: "etcd" } },
    template: {
      metadata: { labels: { app: "etcd" } },
      spec: { containers: [{ name: "etcd", image: "etcd:3" }] },
    },
  },
};

export interface EtcdMember {
  /** The name of its Pod. */
  readonly name: string;
  readonly clientUrl: string;
  /** A uint64 in decimal digits. */
  readonly id: string;
  readonly isLeader: boolean;
}

export interface EtcdPods {
  /** The client URLs, by the names of the Pods. */
  readonly clientUrls: Record<string, string>;
  /** Queries the status of all members. */
  listMembers(): Promise<EtcdMember[]>;
}

/**
 * Creates the StatefulSet `etcd` in the namespace `etcd`, and resolves when its Pods are ready.
 *
 * @param binary - the path to the etcd binary
 */
export async function startEtcdPods(plane: ControlPlane, binary: string): Promise<EtcdPods> {
  await plane.request("/api/v1/namespaces", { body: { metadata: { name: NAMESPACE } } });
  await plane.request(`/apis/apps/v1/namespaces/${NAMESPACE}/statefulsets`, { body: STATEFUL_SET });

  // The members listen on Unix sockets in `plane.dir`, so they need no free ports. etcd 3.4 accepts only socket names
  // that look like `host:port`. The limit on a socket's path may leave only six bytes for its name.
  const members = await Promise.all(
    POD_NAMES.map(async (name, index) => {
      const clientSocket = `c${String(index)}:0`;
      const clientUrl = await exposeSocket(join(plane.dir, clientSocket));
      return { name, clientSocket, clientUrl, peerUrl: `unix://p${String(index)}:0` };
    }),
  );
  const guard = killOnParentExit(plane.dir);
  const initialCluster = members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join();
  const startMember = async ({ name, clientSocket, clientUrl, peerUrl }: (typeof members)[number]): Promise<Child> => {
    const child = await startChild({
      name,
      file: binary,
      args: [
        `--name=${name}`,
        `--data-dir=${join(plane.dir, name)}`,
        `--listen-client-urls=unix://${clientSocket}`,
        `--advertise-client-urls=${clientUrl}`,
        `--listen-peer-urls=${peerUrl}`,
        `--initial-advertise-peer-urls=${peerUrl}`,
        `--initial-cluster=${initialCluster}`,
        // With the default of 1 s, a busy machine can elect another leader in the middle of the tour.
        "--election-timeout=5000",
      ],
      // The data is temporary, and a slow fsync would delay the heartbeats.
      env: { ETCD_UNSAFE_NO_FSYNC: "true" },
      cwd: plane.dir,
      logFile: join(plane.dir, "logs", `${name}.log`),
      guard,
    });
    const isHealthy = async (signal: AbortSignal) => (await fetch(`${clientUrl}/health`, { signal })).ok;
    await untilReady(child, isHealthy, START_TIMEOUT_MS);
    return child;
  };
  await Promise.all(members.map((member) => followPod(plane, member.name, () => startMember(member))));

  return {
    clientUrls: Object.fromEntries(members.map(({ name, clientUrl }) => [name, clientUrl])),
    listMembers: () => Promise.all(members.map(({ name, clientUrl }) => queryMember(name, clientUrl))),
  };
}

/** Forwards a free port to a Unix socket, and returns its URL. Like a Service's address, it outlives a member's restart. */
async function exposeSocket(path: string): Promise<string> {
  const server = createServer({ noDelay: true }, (client) => {
    // Errors need no handling: `pipeline` closes both connections, which the client notices.
    pipeline(client, connect(path), client, () => undefined);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${String((server.address() as AddressInfo).port)}`;
}

async function queryMember(name: string, clientUrl: string): Promise<EtcdMember> {
  const response = await fetch(`${clientUrl}/v3/maintenance/status`, { method: "POST", body: "{}" });
  const { leader, header } = (await response.json()) as { leader?: string; header: { member_id: string } };
  return { name, clientUrl, id: header.member_id, isLeader: leader === header.member_id };
}

/**
 * Does the work of a kubelet for one Pod: starts its process, reports that the Pod is ready, and stops the process when
 * the Pod is deleted. Then does the same for the next Pod with this name. Resolves when the first Pod is ready.
 */
async function followPod(plane: ControlPlane, name: string, start: () => Promise<Child>): Promise<void> {
  const path = `/api/v1/namespaces/${NAMESPACE}/pods/${name}`;
  const getUid = async () => ((await plane.request(path)).body as Partial<KubernetesObject>).metadata?.uid;
  const startPod = async (uid: string | undefined) => {
    if (uid === undefined) return undefined;
    const child = await start();
    // kubectl's READY column counts the containers that are both running and ready.
    const containerStatuses = [{ name: "etcd", ready: true, state: { running: {} } }];
    const status = { phase: "Running", conditions: [{ type: "Ready", status: "True" }], containerStatuses };
    await plane.request(`${path}/status`, { method: "PATCH", body: { metadata: { uid }, status } });
    return child;
  };

  await waitUntil(async () => (await getUid()) !== undefined, {
    what: `the Pod ${name}`,
    timeoutMs: START_TIMEOUT_MS,
  });
  let uid = await getUid();
  let child = await startPod(uid);
  const follow = async () => {
    for (;;) {
      await delay(POLL_INTERVAL_MS);
      const currentUid = await getUid();
      if (currentUid === uid) continue;
      await child?.stop(STOP_TIMEOUT_MS);
      uid = currentUid;
      child = await startPod(uid);
    }
  };
  follow().catch((error: unknown) => {
    console.error(`The demo no longer runs ${name}: ${(error as Error).message}`);
  });
}
