import { deepEqual, equal, match, ok, rejects } from "node:assert/strict";
import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { describe, it } from "mocha";
import { type ClusterTest, configMap, expectRejection, inCluster, writer } from "./cluster-contract.ts";

const CONFIG_MAPS = "v1/configmaps";
const FINALIZER = "gatewright.dev/test";
/** A resource whose status no controller of a test control plane writes. */
const INGRESSES = "networking.k8s.io/v1/ingresses";
const INGRESS_STATUS = { loadBalancer: { ingress: [{ hostname: "lb.example.com" }] } };

function ingress(namespace: string, finalizers?: string[]): KubernetesObject {
  return {
    apiVersion: "networking.k8s.io/v1",
    kind: "Ingress",
    metadata: { name: "a", namespace, ...(finalizers && { finalizers }) },
    spec: { rules: [{ host: "example.com" }] },
  };
}

/**
 * Declares tests for a `ClusterConnection`.
 * The connection to a real API server and the fake cluster must both pass these tests.
 * Each test gets its own connection and namespace.
 *
 * @param connect - creates a connection to a cluster in which the tests can write
 * @example
 * testClusterConnection("createFakeCluster()", () => createFakeCluster());
 */
export function testClusterConnection(
  title: string,
  connect: () => ClusterConnection | Promise<ClusterConnection>,
): void {
  describe(title, () => {
    for (const [name, test] of Object.entries({ ...readTests, ...writeTests, ...watchTests })) {
      it(name, () => inCluster(connect, test));
    }
  });
}

const readTests: Record<string, ClusterTest> = {
  "gets a whole object, or undefined if the object does not exist": async (cluster, namespace) => {
    await cluster.create(CONFIG_MAPS, configMap(namespace, "a", { key: "value" }), writer);
    const found = await cluster.get(CONFIG_MAPS, "a", { namespace });
    deepEqual((found as { data?: unknown }).data, { key: "value" });
    deepEqual([found?.apiVersion, found?.kind], ["v1", "ConfigMap"]);
    equal(await cluster.get(CONFIG_MAPS, "b", { namespace }), undefined);
    // These characters must be escaped in the URL. Otherwise, this call would find "a".
    equal(await cluster.get(CONFIG_MAPS, "a?b=c#d ä", { namespace }), undefined);
    equal(await cluster.get(CONFIG_MAPS, "a", { namespace: `${namespace}-not` }), undefined);
    equal((await cluster.get("v1/namespaces", namespace))?.metadata?.name, namespace);
  },
  "lists objects by namespace, labels or name, with apiVersion and kind": async (cluster, namespace) => {
    for (const [name, tier] of Object.entries({ a: "front", b: "back", c: "back" })) {
      const object = configMap(namespace, name, {}, { labels: { suite: namespace, tier } });
      await cluster.create(CONFIG_MAPS, object, writer);
    }
    const listNames = async (options: Parameters<ClusterConnection["list"]>[1]) => {
      const { items } = await cluster.list(CONFIG_MAPS, options);
      for (const item of items) deepEqual([item.apiVersion, item.kind], ["v1", "ConfigMap"]);
      return items.map(({ metadata }) => metadata?.name ?? "").sort();
    };
    const labelSelector = `suite=${namespace}`;
    deepEqual(await listNames({ namespace, labelSelector }), ["a", "b", "c"]);
    deepEqual(await listNames({ labelSelector: `${labelSelector},tier in (back)` }), ["b", "c"]);
    deepEqual(await listNames({ namespace, name: "a" }), ["a"]);
    deepEqual(await listNames({ namespace: `${namespace}-not` }), []);
  },
  "lists at most `limit` objects, after a transformation": async (cluster, namespace) => {
    for (const name of ["a", "b", "c"]) {
      await cluster.create(CONFIG_MAPS, configMap(namespace, name), writer);
    }
    const transform = ({ metadata, ...rest }: KubernetesObject): KubernetesObject => ({
      apiVersion: rest.apiVersion,
      kind: rest.kind,
      metadata: { name: `${metadata?.name}!` },
    });
    const { items, resourceVersion } = await cluster.list(CONFIG_MAPS, {
      namespace,
      transform,
      limit: 2,
    });
    const object = { apiVersion: "v1", kind: "ConfigMap" };
    deepEqual(
      items,
      ["a!", "b!"].map((name) => ({ ...object, metadata: { name } })),
    );
    ok(resourceVersion);
  },
  "continues a list with `limit`": async (cluster, namespace) => {
    for (const name of ["a", "b", "c"]) {
      await cluster.create(CONFIG_MAPS, configMap(namespace, name), writer);
    }
    const first = await cluster.list(CONFIG_MAPS, { namespace, limit: 2 });
    const next = await cluster.list(CONFIG_MAPS, { namespace, limit: 2, continue: first.continue });
    deepEqual([next.items.map(({ metadata }) => metadata?.name), next.continue], [["c"], undefined]);
  },
  "fails with 404 for a resource that the cluster does not have": async (cluster) => {
    const apiVersion = "not-served.gatewright.dev/v1";
    const resource = `${apiVersion}/widgets`;
    const object: KubernetesObject = { apiVersion, kind: "Widget", metadata: { name: "a" } };
    await expectRejection(cluster.get(resource, "a"), 404, "NotFound");
    await expectRejection(cluster.list(resource), 404, "NotFound");
    await expectRejection(cluster.create(resource, object, writer), 404, "NotFound");
    const { signal } = new AbortController();
    const options = { resourceVersion: "1", timeoutSeconds: 1, signal };
    await expectRejection(cluster.watch(resource, options), 404, "NotFound");
  },
  "fails for a missing namespace, and for a namespace of a cluster-scoped resource": async (cluster, namespace) => {
    const object = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a" } };
    const needsNamespace = /v1\/configmaps.*namespace/;
    await expectRejection(cluster.get(CONFIG_MAPS, "a"), 404, "NotFound", needsNamespace);
    await expectRejection(cluster.update(CONFIG_MAPS, object, writer), 404, "NotFound", needsNamespace);
    await expectRejection(cluster.create(CONFIG_MAPS, object, writer), 405, "MethodNotAllowed", needsNamespace);
    const getNodeInNamespace = cluster.get("v1/nodes", "a", { namespace });
    await expectRejection(getNodeInNamespace, 404, "NotFound", /v1\/nodes.*cluster-scoped/);
  },
  "lists the resources of an API version": async (cluster) => {
    const resources = await cluster.listResources("apps/v1");
    equal(resources.includes("deployments") && resources.includes("deployments/scale"), true);
    deepEqual(await cluster.listResources("example.com/v7"), []);
  },
  "lists the versions of an API group": async (cluster) => {
    deepEqual((await cluster.listVersions("autoscaling")).toSorted(), ["v1", "v2"]);
    deepEqual(await cluster.listVersions("missing.example.com"), []);
  },
  "returns the user name and the namespace of the connection": async (cluster) => {
    ok((await cluster.username()).length > 0);
    match(cluster.namespace, /^[a-z0-9][-a-z0-9]*$/);
  },
  "rejects an aborted call with the signal's reason": async (cluster, namespace) => {
    const reason = new Error("enough");
    const signal = AbortSignal.abort(reason);
    await rejects(cluster.list(CONFIG_MAPS, { namespace, signal }), reason);
    const object = configMap(namespace, "a");
    await rejects(cluster.create(CONFIG_MAPS, object, { ...writer, signal }), reason);
    equal(await cluster.get(CONFIG_MAPS, "a", { namespace }), undefined);
  },
};

const writeTests: Record<string, ClusterTest> = {
  "creates an object with a uid and a timestamp, rejects a duplicate name, and supports generateName": async (
    cluster,
    namespace,
  ) => {
    const frozen = Object.freeze(configMap(namespace, "a", { key: "value" }));
    const { kind, metadata } = await cluster.create(CONFIG_MAPS, frozen, writer);
    equal(kind, "ConfigMap");
    match(metadata?.uid ?? "", /^[0-9a-f-]{36}$/);
    match(metadata?.creationTimestamp ?? "", /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/);
    await expectRejection(cluster.create(CONFIG_MAPS, frozen, writer), 409, "AlreadyExists");
    const unnamed = configMap(namespace, undefined, {}, { generateName: "some-" });
    const generated = await cluster.create(CONFIG_MAPS, unnamed, writer);
    match(generated.metadata?.name ?? "", /^some-[a-z0-9]{5}$/);
  },
  "creates no object in a namespace that is missing or being deleted": async (cluster, namespace) => {
    const inMissingNamespace = configMap(`${namespace}-not`, "a");
    await expectRejection(cluster.create(CONFIG_MAPS, inMissingNamespace, writer), 404, "NotFound");
    // The finalizer keeps the namespace in the phase Terminating.
    const withFinalizer = configMap(namespace, "held", {}, { finalizers: [FINALIZER] });
    await cluster.create(CONFIG_MAPS, withFinalizer, writer);
    await cluster.delete("v1/namespaces", namespace);
    const terminating = await cluster.get("v1/namespaces", namespace);
    match(JSON.stringify(terminating?.status), /"phase":"Terminating"/);
    await expectRejection(cluster.create(CONFIG_MAPS, configMap(namespace, "late"), writer), 403, "Forbidden");
    // Updates are still allowed. This one removes the finalizer.
    await cluster.update(CONFIG_MAPS, configMap(namespace, "held"), writer);
  },
  "updates an object, and fails with 409 if it has changed meanwhile, or with 404 if it is missing": async (
    cluster,
    namespace,
  ) => {
    const created = await cluster.create(CONFIG_MAPS, configMap(namespace, "a"), writer);
    const version = created.metadata?.resourceVersion;
    const unchanged = await cluster.update(CONFIG_MAPS, created, writer);
    equal(unchanged.metadata?.resourceVersion, version);
    const saved = await cluster.update(CONFIG_MAPS, { ...created, data: { key: "1" } } as never, writer);
    ok(saved.metadata?.resourceVersion !== version);
    equal(saved.metadata?.uid, created.metadata?.uid);
    const staleUpdate = cluster.update(CONFIG_MAPS, { ...created, data: { key: "2" } } as never, writer);
    await expectRejection(staleUpdate, 409, "Conflict");
    // An update without a resourceVersion replaces any version.
    await cluster.update(CONFIG_MAPS, configMap(namespace, "a", { key: "3" }), writer);
    const missing = configMap(namespace, "missing");
    await expectRejection(cluster.update(CONFIG_MAPS, missing, writer), 404, "NotFound");
  },
  "creates and changes an object by apply(), and removes fields that are no longer applied": async (
    cluster,
    namespace,
  ) => {
    const apply = async (data: Record<string, string>) => {
      const applied = await cluster.apply(CONFIG_MAPS, configMap(namespace, "a", data), writer);
      return (applied as { data?: Record<string, string> }).data;
    };
    deepEqual(await apply({ mine: "1", shared: "1" }), { mine: "1", shared: "1" });
    const found = (await cluster.get(CONFIG_MAPS, "a", { namespace })) as KubernetesObject;
    const theirs = { ...found, data: { mine: "1", shared: "2", theirs: "1" } };
    await cluster.update(CONFIG_MAPS, theirs, { fieldManager: "somebody-else" });
    deepEqual(await apply({ shared: "3" }), { shared: "3", theirs: "1" });
  },
  "returns the result of an apply() with dryRun, and stores nothing": async (cluster, namespace) => {
    const dryRun = { ...writer, dryRun: true };
    await cluster.apply(CONFIG_MAPS, configMap(namespace, "a", { old: "1" }), dryRun);
    deepEqual(await cluster.get(CONFIG_MAPS, "a", { namespace }), undefined);
    const stored = await cluster.apply(CONFIG_MAPS, configMap(namespace, "a", { old: "1" }), writer);
    const changed = configMap(namespace, "a", { new: "1" });
    deepEqual(((await cluster.apply(CONFIG_MAPS, changed, dryRun)) as { data?: object }).data, { new: "1" });
    deepEqual(await cluster.get(CONFIG_MAPS, "a", { namespace }), stored);
    deepEqual(((await cluster.apply(CONFIG_MAPS, changed, writer)) as { data?: object }).data, { new: "1" });
  },
  "checks the resourceVersion of an apply() only if the object exists": async (cluster, namespace) => {
    const object = configMap(namespace, "a", {}, { resourceVersion: "1" });
    await cluster.apply(CONFIG_MAPS, object, writer);
    await expectRejection(cluster.apply(CONFIG_MAPS, object, writer), 409, "Conflict");
  },
  "writes the first status only through the status subresource": async (cluster, namespace) => {
    const created = await cluster.create(INGRESSES, ingress(namespace), writer);
    const object = { ...ingress(namespace), status: INGRESS_STATUS };
    deepEqual((await cluster.update(INGRESSES, object, writer)).status, created.status);
    deepEqual((await cluster.apply(INGRESSES, object, writer)).status, created.status);
    deepEqual((await cluster.update(`${INGRESSES}/status`, object, writer)).status, INGRESS_STATUS);
  },
  "removes a finalizer that is no longer applied, after an apply() of the status": async (cluster, namespace) => {
    await cluster.apply(INGRESSES, ingress(namespace, [FINALIZER]), writer);
    await cluster.apply(`${INGRESSES}/status`, { ...ingress(namespace), status: INGRESS_STATUS }, writer);
    const { metadata, status } = await cluster.apply(INGRESSES, ingress(namespace), writer);
    deepEqual([metadata.finalizers, status], [undefined, INGRESS_STATUS]);
  },
  "keeps another client's finalizer if an apply() omits the list": async (cluster, namespace) => {
    await cluster.apply(INGRESSES, ingress(namespace, [FINALIZER]), writer);
    await cluster.apply(INGRESSES, ingress(namespace, ["example.com/theirs"]), { fieldManager: "somebody-else" });
    const { metadata } = await cluster.apply(INGRESSES, ingress(namespace), writer);
    deepEqual(metadata.finalizers, ["example.com/theirs"]);
  },
  "deletes an object, and fails if the object's uid or resourceVersion differs": async (cluster, namespace) => {
    const created = await cluster.create(CONFIG_MAPS, configMap(namespace, "a"), writer);
    const { uid, resourceVersion } = created.metadata ?? {};
    const remove = (options: object) => cluster.delete(CONFIG_MAPS, "a", { namespace, ...options });
    const otherUid = "00000000-0000-4000-8000-000000000000";
    await expectRejection(remove({ uid: otherUid }), 409, "Conflict");
    await cluster.update(CONFIG_MAPS, configMap(namespace, "a", { key: "new" }), writer);
    await expectRejection(remove({ resourceVersion }), 409, "Conflict");
    await remove({ uid });
    equal(await cluster.get(CONFIG_MAPS, "a", { namespace }), undefined);
    await expectRejection(remove({}), 404, "NotFound");
  },
  "deletes an object with finalizers when the finalizers are gone": async (cluster, namespace) => {
    const withFinalizer = configMap(namespace, "a", {}, { finalizers: [FINALIZER] });
    await cluster.create(CONFIG_MAPS, withFinalizer, writer);
    await cluster.delete(CONFIG_MAPS, "a", { namespace });
    const terminating = await cluster.get(CONFIG_MAPS, "a", { namespace });
    ok(terminating?.metadata?.deletionTimestamp);
    const metadata = { ...terminating.metadata, finalizers: [] };
    await cluster.update(CONFIG_MAPS, { ...terminating, metadata }, writer);
    equal(await cluster.get(CONFIG_MAPS, "a", { namespace }), undefined);
  },
};

/** Returns the first `count` events of a watch, such as `ADDED web`, without bookmarks. */
async function collectEvents(
  cluster: ClusterConnection,
  count: number,
  selection: Partial<Parameters<ClusterConnection["watch"]>[1]>,
): Promise<string[]> {
  const controller = new AbortController();
  const options = { resourceVersion: "", timeoutSeconds: 60, signal: controller.signal, ...selection };
  const seen: string[] = [];
  for await (const { type, object } of await cluster.watch(CONFIG_MAPS, options)) {
    if (type === "BOOKMARK") continue;
    seen.push(`${type} ${object.metadata?.name}`);
    if (seen.length === count) break;
  }
  controller.abort();
  return seen;
}

const watchTests: Record<string, ClusterTest> = {
  "watches changes in order from any resourceVersion, and filters them by name": async (cluster, namespace) => {
    await cluster.create(CONFIG_MAPS, configMap(namespace, "before"), writer);
    const { resourceVersion } = await cluster.list(CONFIG_MAPS);
    const seen = collectEvents(cluster, 3, { namespace, resourceVersion });
    const a = await cluster.create(CONFIG_MAPS, configMap(namespace, "a"), writer);
    await cluster.update(CONFIG_MAPS, configMap(namespace, "a", { b: "c" }), writer);
    await cluster.delete(CONFIG_MAPS, "before", { namespace });
    deepEqual(await seen, ["ADDED a", "MODIFIED a", "DELETED before"]);
    const later = { namespace, resourceVersion: a.metadata?.resourceVersion ?? "" };
    deepEqual(await collectEvents(cluster, 2, later), ["MODIFIED a", "DELETED before"]);
    deepEqual(await collectEvents(cluster, 1, { ...later, name: "before" }), ["DELETED before"]);
  },
  "watches objects by their labels, including when the labels change": async (cluster, namespace) => {
    const labelled = (name: string, labels: Record<string, string>) => configMap(namespace, name, {}, { labels });
    await cluster.create(CONFIG_MAPS, labelled("a", { team: namespace }), writer);
    const { resourceVersion } = await cluster.list(CONFIG_MAPS);
    await cluster.update(CONFIG_MAPS, labelled("a", {}), writer);
    await cluster.create(CONFIG_MAPS, labelled("b", {}), writer);
    await cluster.update(CONFIG_MAPS, labelled("b", { team: namespace }), writer);
    await cluster.delete(CONFIG_MAPS, "b", { namespace });
    const selection = { labelSelector: `team=${namespace}`, resourceVersion };
    deepEqual(await collectEvents(cluster, 3, selection), ["DELETED a", "ADDED b", "DELETED b"]);
  },
  "fails to watch with 410 if the resourceVersion is too old": async (cluster) => {
    await expectRejection(collectEvents(cluster, 1, { resourceVersion: "1" }), 410, "Expired");
  },
  "stops a watch when its signal aborts or the connection closes": async (cluster) => {
    const { resourceVersion } = await cluster.list(CONFIG_MAPS);
    const reason = new Error("enough");
    const controller = new AbortController();
    const aborted = rejects(collectEvents(cluster, 1, { resourceVersion, signal: controller.signal }), reason);
    const closed = expectRejection(collectEvents(cluster, 1, { resourceVersion }), 0, "Unreachable");
    controller.abort(reason);
    await aborted;
    // Aborting a watch leaves the connection usable.
    await cluster.list(CONFIG_MAPS);
    await cluster.close();
    await closed;
    await expectRejection(cluster.list(CONFIG_MAPS), 0, "Unreachable");
  },
};
