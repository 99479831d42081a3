// Reviews requests with the plugin, a real etcd, and Pods in a fake cluster.
import type { ClusterConnection, ConfigInput } from "@gatewright/core";
import type { EtcdCluster } from "@gatewright/test-helpers";
import { admit, createFakeCluster, deletes, evicts } from "@gatewright/testing";
import type { CONFIG } from "../src/config.ts";
import guard from "../src/index.ts";

/** In base64, as etcd's JSON gateway expects it. */
const RECORD_KEY = Buffer.from("/gatewright.dev/etcd-leader-guard/last-deletion").toString("base64");

export type ClusterInput = ConfigInput<typeof CONFIG>["clusters"][number];

/** Creates a ready Pod. The finalizer keeps a deleted Pod in the fake cluster, with a `deletionTimestamp`. */
export function createPod(name: string, metadata: object = {}, status: object = {}) {
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name, namespace: "etcd", finalizers: ["example.com/hold"], ...metadata },
    spec: { containers: [{ name: "etcd", image: "etcd" }] },
    status: { phase: "Running", conditions: [{ type: "Ready", status: "True" }], ...status },
  };
}

/** Creates a ready Pod of a StatefulSet, whose container has these ports. */
export function createStatefulPod(name: string, ports: readonly number[] = [2379, 2380], container: object = {}) {
  const pod = createPod(name, { labels: { "statefulset.kubernetes.io/pod-name": name } });
  const declared = ports.map((containerPort) => ({ containerPort }));
  return { ...pod, spec: { containers: [{ name: "main", image: "main", ports: declared, ...container }] } };
}

/** Creates a fake cluster with the namespace `etcd`, and a Pod for each name. */
export function createClusterWithPods(names: readonly string[], status: object = {}): ClusterConnection {
  const namespace = { apiVersion: "v1", kind: "Namespace", metadata: { name: "etcd" } };
  return createFakeCluster({
    objects: [namespace, ...names.map((name) => createPod(name, {}, status))],
  });
}

/** Returns the configuration for an etcd cluster, whose Pods are in the namespace `etcd`. */
export function getConfig(etcd: Pick<EtcdCluster, "members">, overrides: Partial<ClusterInput> = {}) {
  const members = Object.fromEntries(etcd.members.map(({ name, endpoint }) => [name, endpoint]));
  return { name: "main", namespace: "etcd", members, leader: "deny", ...overrides } as const;
}

/** Sends requests to the plugin. Each review runs in its own server, like on separate replicas. */
export interface Guard {
  deletes(pod: string, options?: Parameters<typeof deletes>[1]): ReturnType<typeof admit>;
  evicts(pod: string, options?: Parameters<typeof evicts>[1]): ReturnType<typeof admit>;
}

export function createGuard(
  etcd: Pick<EtcdCluster, "members">,
  cluster: ClusterConnection,
  overrides: Partial<ClusterInput> = {},
): Guard {
  const clusters = [getConfig(etcd, overrides)];
  const review = (request: ReturnType<typeof deletes>) => admit([guard({ clusters })], request, { cluster });
  return {
    deletes: (pod, options) => review(deletes(createPod(pod), options)),
    evicts: (pod, options) => review(evicts(createPod(pod), options)),
  };
}

/** Returns the uid of the Pod whose deletion was allowed last. */
export async function readRecordedUid(etcd: EtcdCluster): Promise<string | undefined> {
  const { kvs = [] } = await etcd.call("/v3/kv/range", { key: RECORD_KEY });
  return kvs[0] && JSON.parse(Buffer.from(kvs[0].value, "base64").toString()).uid;
}

export async function readRecordLease(etcd: EtcdCluster): Promise<{ ID?: string; grantedTTL?: string }> {
  const { kvs } = await etcd.call("/v3/kv/range", { key: RECORD_KEY });
  return etcd.call("/v3/lease/timetolive", { ID: kvs[0].lease });
}

/** Writes the record again without its lease, as tools do that copy or restore single keys. */
export async function copyRecord(etcd: EtcdCluster, changes: object = {}): Promise<void> {
  const { kvs } = await etcd.call("/v3/kv/range", { key: RECORD_KEY });
  const record = { ...JSON.parse(atob(kvs[0].value)), ...changes };
  await etcd.call("/v3/kv/put", { key: RECORD_KEY, value: btoa(JSON.stringify(record)) });
}

export async function deleteRecord(etcd: EtcdCluster): Promise<void> {
  await etcd.call("/v3/kv/deleterange", { key: RECORD_KEY });
}
