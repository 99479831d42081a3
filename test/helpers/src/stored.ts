/** Opens the fixtures in `test/stored`, which hold what earlier versions wrote. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { mock } from "node:test";
import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { createFakeCluster } from "@gatewright/testing";
import { expect } from "chai";
import { afterEach } from "mocha";

const LEASES = "coordination.k8s.io/v1/leases";

/** The time between the creation of the newest object and the test. */
const AGE_MS = 300_000;

/** @param file - such as `format-1/snapshot.yaml` */
export const getStoredPath = (file: string): string => join(import.meta.dirname, "../../stored", file);

export const readStoredText = (file: string): string => readFileSync(getStoredPath(file), "utf8");

/** Reads fixtures that are JSON arrays of Kubernetes objects. */
export function readStoredObjects<T = KubernetesObject>(...files: readonly string[]): T[] {
  return files.flatMap((file) => JSON.parse(readStoredText(file)) as T[]);
}

/** Returns the field managers that have written an object by server-side apply. Only they can remove their fields. */
export function listApplyManagers(object: KubernetesObject | undefined): (string | undefined)[] {
  const entries = (object?.metadata?.managedFields ?? []) as readonly { manager?: string; operation?: string }[];
  return entries.filter(({ operation }) => operation === "Apply").map(({ manager }) => manager);
}

/**
 * Returns a function that creates a fake cluster with stored objects. Until the test ends, it also stops `Date` at five
 * minutes after the newest object's creation, so that no certificate ever expires.
 */
export function useStoredCluster(): (objects: readonly KubernetesObject[]) => ClusterConnection {
  afterEach(() => mock.reset());
  return (objects) => {
    const creationTimes = objects.map(({ metadata }) => Date.parse(metadata?.creationTimestamp ?? ""));
    mock.timers.enable({ apis: ["Date"], now: Math.max(...creationTimes) + AGE_MS });
    return createClusterWithUids(objects);
  };
}

/** Keeps the uids, which approvals, owner references and the guard's key refer to. A fake cluster assigns new ones. */
function createClusterWithUids(objects: readonly KubernetesObject[]): ClusterConnection {
  const namespaces = objects.filter(({ kind }) => kind === "Namespace").map(holdIfTerminating);
  const missingNamespaces = ["default", "gatewright-system"]
    .filter((name) => !namespaces.some(({ metadata }) => metadata?.name === name))
    .map((name) => ({ apiVersion: "v1", kind: "Namespace", metadata: { name, uid: crypto.randomUUID() } }));
  // This is the order in which the fake cluster creates them.
  const ordered = [...missingNamespaces, ...namespaces, ...objects.filter(({ kind }) => kind !== "Namespace")];
  const uids = ordered.map(({ metadata }) => metadata?.uid);
  const randomUuid = mock.method(crypto, "randomUUID", () => uids.shift());
  try {
    return createFakeCluster({ objects: ordered });
  } finally {
    randomUuid.mock.restore();
  }
}

/** Adds the finalizer that the API server keeps in a Namespace's `spec`, where a fake cluster doesn't look for it. */
function holdIfTerminating(namespace: KubernetesObject): KubernetesObject {
  const { metadata } = namespace;
  return metadata?.deletionTimestamp
    ? { ...namespace, metadata: { ...metadata, finalizers: ["kubernetes"] } }
    : namespace;
}

/** Starts a replica beside the holder of a stored Lease, and expects that it doesn't become a second leader. */
export async function expectStandby(
  cluster: ClusterConnection,
  start: () => Promise<{ close(): Promise<void> }>,
): Promise<void> {
  const { items: stored } = await cluster.list(LEASES);
  const attempt = Promise.withResolvers<string>();
  const get = cluster.get.bind(cluster);
  mock.method(cluster, "get", (...args: Parameters<typeof get>) => {
    // The fake cluster uses no I/O, so the attempt to take the Lease has ended by the next turn of the event loop.
    if (args[0] === LEASES) setImmediate(attempt.resolve, args[1]);
    return get(...args);
  });
  const replica = await start();
  try {
    expect(await attempt.promise).to.equal(stored[0]?.metadata?.name);
    expect((await cluster.list(LEASES)).items).to.deep.include.members(stored);
  } finally {
    await replica.close();
  }
}
