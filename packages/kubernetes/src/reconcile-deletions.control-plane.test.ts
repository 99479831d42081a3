import { setTimeout as delay } from "node:timers/promises";
import {
  type ClusterConnection,
  type ClusterError,
  definePlugin,
  type KubernetesObject,
  type ObjectKey,
} from "@gatewright/core";
import type { AnyCluster } from "@gatewright/core/cluster";
import { createPipeline } from "@gatewright/core/review";
import { reconcile } from "@gatewright/testing";
import { type ControlPlane, startControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, afterEach, before, beforeEach, describe, it } from "mocha";
import { connectCluster } from "./client/connect-cluster.ts";

/** Longer than a cache counts as current without its watch. */
const CACHE_EXPIRY_MS = 2_100;

describe("a reconciler whose object isn't in the cache, on a real API server", () => {
  let plane: ControlPlane;
  let testCount = 0;
  /** The name of each test's namespace, roles and plugin. */
  let id: string;
  let group: string;
  /** The handler's calls, such as `orders` or `orders is gone`. */
  let calls: string[];
  let failedGets: number;
  /** While true, the cache of Databases receives nothing, as if it hadn't reconnected yet. */
  let isBehind: boolean;
  /** Runs before the server sees the error of a read. */
  let onFailedGet: (() => Promise<void>) | undefined;
  let close: (() => Promise<void>) | undefined;

  before(async () => {
    plane = await startControlPlane();
    await kubectl("create role own --verb=* --resource=leases,secrets");
    await kubectl("create rolebinding own --role=own --user=alice");
  });
  after(() => plane.stop());
  beforeEach(async () => {
    id = `test-${++testCount}`;
    group = `${id}.example.com`;
    calls = [];
    failedGets = 0;
    onFailedGet = undefined;
    isBehind = false;
    await create("/api/v1/namespaces", { metadata: { name: id } });
  });
  afterEach(async () => {
    isBehind = false;
    await close?.();
  });

  async function kubectl(command: string): Promise<void> {
    const { exitCode, stderr } = await plane.kubectl(command.split(" "));
    expect(exitCode, stderr).to.equal(0);
  }

  async function create(path: string, body: object): Promise<void> {
    const { status, text } = await plane.request(path, { body });
    expect(status, text).to.equal(201);
  }

  const getPath = () => `/apis/${group}/v1/namespaces/${id}/databases`;
  const untilStatus = (status: number) =>
    waitUntil(async () => (await plane.request(getPath(), { user: "alice" })).status === status, {
      what: `the status ${status}`,
    });

  const schema = { openAPIV3Schema: { type: "object" } };
  const toVersions = (served: string[]) =>
    ["v1", "v2"].map((name) => ({ name, served: served.includes(name), storage: name === "v2", schema }));

  async function serve(...served: string[]): Promise<void> {
    const path = `/apis/apiextensions.k8s.io/v1/customresourcedefinitions/databases.${group}`;
    await plane.request(path, { method: "PATCH", body: { spec: { versions: toVersions(served) } } });
    await untilStatus(served.includes("v1") ? 200 : 404);
  }

  async function installCrd(): Promise<void> {
    const versions = toVersions(["v1", "v2"]);
    await create("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", {
      metadata: { name: `databases.${group}` },
      spec: { group, scope: "Namespaced", names: { kind: "Database", plural: "databases" }, versions },
    });
    await waitUntil(async () => (await plane.request(getPath())).status === 200, { what: "the CRD" });
  }

  async function grant(verbs: string[], kind = "ClusterRole"): Promise<void> {
    const path = `/apis/rbac.authorization.k8s.io/v1/${kind === "Role" ? `namespaces/${id}/role` : "clusterrole"}`;
    const metadata = { name: [id, ...verbs].join("-") };
    await create(`${path}s`, { metadata, rules: [{ apiGroups: [group], resources: ["databases"], verbs }] });
    const subjects = [{ kind: "User", name: "alice" }];
    await create(`${path}bindings`, { metadata, roleRef: { kind, name: metadata.name }, subjects });
  }

  const createDatabase = () =>
    create(getPath(), { apiVersion: `${group}/v1`, kind: "Database", metadata: { name: "orders" } });
  const createSecret = () =>
    create("/api/v1/namespaces/default/secrets", { metadata: { generateName: "orders-", labels: { id } } });

  async function nextCall(): Promise<string | undefined> {
    await waitUntil(() => calls.length > 0, { what: "a call of the handler" });
    return calls.shift();
  }

  function delayDatabases(connection: ClusterConnection): ClusterConnection {
    const catchUp = async (resource: string) => {
      while (isBehind && resource.endsWith("/databases")) await delay(10);
    };
    async function* delayEvents<Event>(resource: string, events: AsyncIterable<Event>) {
      for await (const event of events) yield await catchUp(resource).then(() => event);
    }
    return {
      ...connection,
      get: (resource, name, options) =>
        connection.get(resource, name, options).catch(async (error: unknown) => {
          if (name !== "orders") throw error;
          failedGets++;
          await onFailedGet?.();
          throw error;
        }),
      async list(resource, options) {
        const isForCache = options?.plugin === undefined;
        if (isForCache) await catchUp(resource);
        return connection.list(resource, options);
      },
      watch: async (resource, options) => delayEvents(resource, await connection.watch(resource, options)),
    };
  }

  /** Starts a reconciler of Databases that maps each Secret to `key`, and waits until it leads. */
  async function startServer(read: object = {}, key: ObjectKey = { name: "orders", namespace: id }): Promise<void> {
    const resource = `${group}/v1/databases` as "example.com/v1/databases";
    const plugin = definePlugin({
      name: id,
      reads: {
        [resource]: { keep: () => true, ...read },
        "v1/secrets": { keep: () => true, namespaces: ["default"], labelSelector: `id=${id}` },
      },
      reconcile: {
        resource,
        watches: { "v1/secrets": () => key },
        async handle({ name, object }, { cluster }) {
          // A plugin's own read of an object in `names` is remembered as a miss.
          if ("names" in read && name === "orders") await cluster.get(resource, name, { namespace: id });
          calls.push(object === undefined ? `${name} is gone` : name);
        },
      },
    });
    const pipeline = await createPipeline({
      cluster: async () => delayDatabases(await connectCluster({ kubeconfig: plane.kubeconfigFor("alice") })),
      leaderElection: { namespace: "default" },
      webhooks: { "a.example.com": { plugins: [plugin()] } },
    });
    close = () => pipeline.close();
    const lease = `/apis/coordination.k8s.io/v1/namespaces/default/leases/gatewright-${id}`;
    await waitUntil(async () => (await plane.request(lease)).status === 200, { what: "the Lease" });
  }

  /** Restarts the API server, and keeps the cache of Databases from reconnecting. */
  async function disconnectDatabases(): Promise<void> {
    isBehind = true;
    await plane.apiServer.stop();
    await Promise.all([plane.apiServer.start(), delay(CACHE_EXPIRY_MS)]);
    await untilStatus(200);
  }

  const READ = ["get", "list", "watch"];

  it("gets a parent whose child arrives first, after the API server restarts", async () => {
    await grant(READ);
    await installCrd();
    await startServer();
    await disconnectDatabases();
    await createDatabase();
    await createSecret();
    expect(await nextCall()).to.equal("orders");
  });

  it("cleans up after a parent that never reached the cache", async () => {
    await grant(READ);
    await installCrd();
    await startServer();
    isBehind = true;
    await createDatabase();
    await createSecret();
    expect(await nextCall()).to.equal("orders");
    await plane.request(`${getPath()}/orders`, { method: "DELETE" });
    await waitUntil(() => calls.includes("orders is gone"), { what: "the cleanup" });
  });

  it("gets a restored parent in `names` that was missing before", async () => {
    await grant(READ);
    await installCrd();
    await startServer({ names: ["orders"] });
    await createSecret();
    expect(await nextCall()).to.equal("orders is gone");
    isBehind = true;
    await createDatabase();
    await createSecret();
    expect(await nextCall()).to.equal("orders");
  });

  it("gets a parent that was restored together with its optional CRD", async () => {
    await grant(READ);
    await startServer({ optional: true });
    isBehind = true;
    await installCrd();
    await createDatabase();
    await createSecret();
    expect(await nextCall()).to.equal("orders");
  });

  it("retries a 403 on a cluster-wide read, instead of reporting a deletion", async () => {
    await grant(["list", "watch"]);
    await installCrd();
    await startServer();
    await createSecret();
    await waitUntil(() => failedGets > 1 || calls.length > 0, { what: "a retry" });
    expect(calls).to.deep.equal([]);
    await grant(["get"]);
    expect(await nextCall()).to.equal("orders is gone");
  });

  it("retries a 403 on a namespaced read while the cache is disconnected", async () => {
    await grant(["list", "watch"], "Role");
    await installCrd();
    await startServer({ namespaces: [id] });
    await disconnectDatabases();
    await createDatabase();
    await createSecret();
    await waitUntil(() => failedGets > 1 || calls.length > 0, { what: "a retry" });
    expect(calls).to.deep.equal([]);
    await grant(["get"], "Role");
    expect(await nextCall()).to.equal("orders");
  });

  it("gets a parent that reaches the cache during a read that fails with 403", async () => {
    await grant(["list", "watch"], "Role");
    await installCrd();
    let isCached = false;
    await startServer({ namespaces: [id], keep: () => (isCached = true) });
    onFailedGet = async () => {
      await createDatabase();
      await waitUntil(() => isCached, { what: "the parent in the cache" });
    };
    await createSecret();
    expect(await nextCall()).to.equal("orders");
  });

  it("follows an ignored parent that opts in and out while the cache is disconnected", async () => {
    await grant(READ);
    await installCrd();
    await createDatabase();
    await startServer({ keep: ({ metadata }: KubernetesObject) => metadata?.labels?.["managed"] });
    await disconnectDatabases();
    const setLabel = (managed: string | null) =>
      plane.request(`${getPath()}/orders`, { method: "PATCH", body: { metadata: { labels: { managed } } } });
    await setLabel("yes");
    await createSecret();
    expect(await nextCall()).to.equal("orders");
    await setLabel(null);
    await waitUntil(() => calls.includes("orders is gone"), { what: "the cleanup" });
  });

  it("doesn't read an ignored parent while the cache is current", async () => {
    await grant(["list", "watch"]);
    await installCrd();
    await createDatabase();
    await startServer({ keep: () => undefined });
    await createSecret();
    expect(await nextCall()).to.equal("orders is gone");
    expect(failedGets).to.equal(0);
  });

  for (const deleted of ["CRD", "namespace with the server's Role"]) {
    it(`cleans up after the ${deleted} is deleted`, async () => {
      await grant(READ, "Role");
      await installCrd();
      await createDatabase();
      await startServer({ namespaces: [id] });
      expect(await nextCall()).to.equal("orders");
      // Hold the deletion back until reads fail.
      isBehind = true;
      await kubectl(deleted === "CRD" ? `delete crd databases.${group}` : `delete namespace ${id}`);
      await untilStatus(deleted === "CRD" ? 404 : 403);
      isBehind = false;
      expect(await nextCall()).to.equal("orders is gone");
    });
  }

  it("retries while only another version is served, and gets the parent after a rollback", async () => {
    await grant(READ);
    await installCrd();
    await startServer();
    isBehind = true;
    await createDatabase();
    await serve("v2");
    await createSecret();
    await waitUntil(() => failedGets > 2 || calls.length > 0, { what: "a retry" });
    expect(calls).to.deep.equal([]);
    // The rollback comes between a 404 and its check.
    onFailedGet = () => serve("v1");
    expect(await nextCall()).to.equal("orders");
  });

  it("retries while an optional resource has only another version, until its CRD is deleted", async () => {
    await grant(READ);
    await installCrd();
    await createDatabase();
    await startServer({ optional: true });
    expect(await nextCall()).to.equal("orders");
    await serve("v2");
    await waitUntil(() => failedGets > 2 || calls.length > 0, { what: "a retry" });
    expect(calls).to.deep.equal([]);
    await kubectl(`delete crd databases.${group}`);
    expect(await nextCall()).to.equal("orders is gone");
  });

  /** Returns the results of a reconciler's own calls for the Database in `v1`, or the statuses of their errors. */
  async function callInReconciler(otherReads: object = {}): Promise<Record<string, unknown>> {
    const resource = `${group}/v1/databases`;
    const results: Record<string, unknown> = {};
    const orders = { apiVersion: `${group}/v1`, kind: "Database", metadata: { name: "orders", namespace: id } };
    const plugin = definePlugin({
      name: id,
      reads: {
        "v1/namespaces": { keep: () => true, names: [id] },
        [resource]: { keep: () => true, optional: true },
        ...otherReads,
      },
      writes: { [resource]: ["update", "delete"] },
      reconcile: {
        resource: "v1/namespaces",
        async handle(_, context) {
          const cluster = context.cluster as AnyCluster;
          const toStatus = (error: unknown) => (error as ClusterError).status;
          results["get"] = await cluster.get(resource, "orders", { namespace: id }).catch(toStatus);
          results["list"] = await cluster.list(resource).catch(toStatus);
          results["update"] = await cluster.update(resource, orders).catch(toStatus);
          results["delete"] = await cluster.delete(resource, "orders", { namespace: id }).catch(toStatus);
        },
      },
    });
    const cluster = await connectCluster({ kubeconfig: plane.kubeconfig });
    try {
      await reconcile(plugin(), { cluster });
    } finally {
      await cluster.close();
    }
    return results;
  }

  it("rejects the handler's own calls for a version that is gone, unless the plugin reads a served one", async () => {
    const missing = { get: undefined, list: [], update: 404, delete: 404 };
    await grant(READ);
    expect(await callInReconciler(), "without the CRD").to.deep.equal(missing);
    await installCrd();
    expect(await callInReconciler(), "without the object").to.deep.equal(missing);
    await createDatabase();
    await serve("v2");
    await waitUntil(async () => (await plane.request(`/apis/${group}/v1`)).status === 404, { what: "discovery" });
    expect(await callInReconciler()).to.deep.equal({ get: 503, list: 503, update: 503, delete: 503 });
    expect(await callInReconciler({ [`${group}/v2/databases`]: () => true })).to.deep.equal(missing);
  });

  for (const read of [{}, { optional: true }, { names: ["orders"] }, { namespaces: ["default"] }]) {
    it(`handles the key { name: "all" } with the read ${JSON.stringify(read)}`, async () => {
      await grant(READ);
      await installCrd();
      await startServer(read, { name: "all" });
      await createSecret();
      expect(await nextCall()).to.equal("all is gone");
    });
  }

  it("doesn't get an object outside of its labelSelector", async () => {
    await grant(READ);
    await installCrd();
    await createDatabase();
    await startServer({ labelSelector: "managed" });
    await createSecret();
    expect(await nextCall()).to.equal("orders is gone");
  });
});
