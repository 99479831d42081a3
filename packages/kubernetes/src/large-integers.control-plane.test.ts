import { type ClusterConnection, clone, definePlugin, type KubernetesObject } from "@gatewright/core";
import type { AnyCluster } from "@gatewright/core/cluster";
import { createPipeline } from "@gatewright/core/review";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { reconcile } from "@gatewright/testing";
import { type ControlPlane, startTestServer, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, beforeEach, describe, it } from "mocha";
import { connectCluster } from "./client/connect-cluster.ts";

const API_VERSION = "integers.example.com/v1";
const ORDERS = `${API_VERSION}/orders`;
/** JavaScript rounds all three to 1234567890123456800. */
const [A, B, C] = ["1234567890123456789", "1234567890123456790", "1234567890123456800"];

interface Order extends KubernetesObject {
  spec: { id?: number; ids?: number[]; items?: { id: number }[]; done?: boolean };
}

describe("integers beyond 2^53 that a plugin reads and writes, with a real API server", () => {
  let plane: ControlPlane;
  let connection: ClusterConnection;
  let testCount = 0;
  let namespace: string;
  const getPath = () => `/apis/${API_VERSION}/namespaces/${namespace}/orders`;

  before(async () => {
    plane = await useControlPlane(import.meta.filename, { controllerManager: false });
    const schema = { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } };
    const spec = {
      group: "integers.example.com",
      scope: "Namespaced",
      names: { kind: "Order", plural: "orders" },
      versions: [{ name: "v1", served: true, storage: true, schema }],
    };
    const body = { metadata: { name: "orders.integers.example.com" }, spec };
    await plane.request("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", { body });
    await plane.kubectl(["wait", "--for=condition=Established", `crd/${body.metadata.name}`]);
    connection = await connectCluster({ kubeconfig: plane.kubeconfig });
  });
  after(() => connection.close());
  beforeEach(async () => {
    namespace = `integers-${++testCount}`;
    await plane.request("/api/v1/namespaces", { body: { metadata: { name: namespace } } });
  });

  async function store(name: string, spec: string): Promise<void> {
    const body = `{"apiVersion":"${API_VERSION}","kind":"Order","metadata":{"name":"${name}"},"spec":${spec}}`;
    const { status, text } = await plane.request(getPath(), { body });
    expect(status, text).to.equal(201);
  }

  async function getSpec(name: string): Promise<string | undefined> {
    return /"spec":(.*)\}$/m.exec((await plane.request(`${getPath()}/${name}`)).text)?.[1];
  }

  const toOrder = (name: string, spec: Order["spec"]) => ({
    apiVersion: API_VERSION,
    kind: "Order",
    metadata: { name, namespace },
    spec,
  });

  /** Defines a plugin that calls `handle` once for each Order with one of the names. */
  function defineReconciler(
    names: string[],
    handle: (order: Order, cluster: AnyCluster) => Promise<unknown>,
    keep = (order: Order): unknown => order,
  ) {
    const pending = new Set(names);
    return definePlugin({
      name: namespace,
      reads: { [ORDERS]: { keep: (order: unknown) => keep(order as Order), namespaces: [namespace] } },
      writes: { [ORDERS]: ["create", "update", "patch"] },
      reconcile: {
        resource: ORDERS,
        async handle({ name, object }, { cluster }) {
          if (pending.delete(name)) await handle(object as Order, cluster);
        },
      },
    })();
  }
  const run = (...args: Parameters<typeof defineReconciler>) =>
    reconcile(defineReconciler(...args), { cluster: connection });

  it("updates copies of listed objects whose integers round to the same number", async () => {
    const specs = { a: `"id":${A}`, b: `"id":${B}`, c: `"ids":[-${B},9223372036854775807,1e+21,"${C}]"]` };
    for (const [name, spec] of Object.entries(specs)) await store(name, `{${spec}}`);
    await run(Object.keys(specs), (order, cluster) => {
      const copy = clone(order);
      copy.spec.done = true;
      return cluster.update(ORDERS, copy);
    });
    for (const [name, spec] of Object.entries(specs)) expect(await getSpec(name)).to.equal(`{"done":true,${spec}}`);
  });

  it("doesn't give a list item the integer of its removed neighbour, in an object from a watch", async () => {
    const plugin = defineReconciler(["a"], (order, cluster) => {
      const { ids = [], items = [] } = order.spec;
      return cluster.update(ORDERS, { ...order, spec: { ids, items: items.slice(1) } });
    });
    const webhooks = { "a.example.com": { plugins: [plugin] } };
    const pipeline = await createPipeline({ cluster: connection, leaderElection: { namespace }, webhooks });
    try {
      await waitUntil(async () => (await pipeline.unready()).length === 0, { what: "the watch" });
      const spec = `{"ids":[${A},${B},${C}],"items":[{"id":${A}},{"id":${B}}]}`;
      await store("a", spec);
      await waitUntil(async () => (await getSpec("a")) !== spec, { what: "the update" });
      expect(await getSpec("a")).to.equal(`{"ids":[${A},${B},${C}],"items":[{"id":${B}}]}`);
    } finally {
      await pipeline.close();
    }
  });

  it("reads integers that round to the same number as equal, and writes them back exactly", async () => {
    const spec = `{"id":${A},"ids":[${B},${C}]}`;
    await store("a", spec);
    await run(["a"], async (order, cluster) => {
      expect(order.spec).to.deep.equal(JSON.parse(spec));
      const metadata = { ...order.metadata, finalizers: ["example.com/a"] };
      const updated = (await cluster.update(ORDERS, { ...order, metadata })) as Order;
      await cluster.create(ORDERS, toOrder("b", updated.spec));
    });
    expect([await getSpec("a"), await getSpec("b")]).to.deep.equal([spec, spec]);
  });

  it("rejects such integers in a list that the handler or the function in reads has changed", async () => {
    await store("a", `{"ids":[${A},${B}]}`);
    const errors: unknown[] = [];
    const create = (cluster: AnyCluster, spec: Order["spec"]) =>
      cluster.create(ORDERS, toOrder("b", spec)).catch((error: unknown) => errors.push(error));
    await run(["a"], ({ spec }, cluster) => create(cluster, { ids: spec.ids?.slice(1) ?? [] }));
    const removeFirst = (order: Order) => {
      order.spec.ids?.shift();
      return order;
    };
    await run(["a"], ({ spec }, cluster) => create(cluster, spec), removeFirst);
    expect(errors).to.have.length(2);
    for (const error of errors) expect(error).to.include({ status: 422 });
  });

  it("writes an integer of an admission request exactly, and never as one that the hook has read", async () => {
    await store("a", `{"id":${A}}`);
    let error: unknown;
    const plugin = definePlugin({
      name: "records",
      reads: { [ORDERS]: { cache: false } },
      writes: { [ORDERS]: ["create"] },
      validate: {
        on: { [ORDERS]: ["CREATE"] },
        sideEffects: "NoneOnDryRun",
        async handle({ name, object }, context) {
          if (name !== "request") return;
          const cluster = context.cluster as AnyCluster;
          const { spec } = object as Order;
          await cluster.create(ORDERS, toOrder("before", { ...spec }));
          await cluster.get(ORDERS, "a", { namespace });
          error = await cluster.create(ORDERS, toOrder("after", { ...spec })).catch((caught: unknown) => caught);
        },
      },
    });
    const webhooks = { "a.example.com": { plugins: [plugin()] } };
    const server = await startTestServer(plane, { webhooks });
    try {
      await store("request", `{"id":${B}}`);
    } finally {
      await server.close();
    }
    expect(await getSpec("before")).to.equal(`{"id":${B}}`);
    expect(error).to.include({ status: 422 });
  });

  it("copies integers from a get, a write's result and an earlier call to other objects", async () => {
    await store("a", "{}");
    await store("b", "{}");
    let remembered = 0;
    await run(["a", "b"], async (order, cluster) => {
      if (order.metadata?.name === "b") return cluster.create(ORDERS, toOrder("later", { id: remembered }));
      await store("source", `{"id":${A}}`);
      const { spec } = (await cluster.get(ORDERS, "source", { namespace })) as Order;
      remembered = spec.id ?? 0;
      await cluster.create(ORDERS, toOrder("created", { ...spec }));
      await store("applied", `{"ids":[9007199254740993]}`);
      const applied = await cluster.apply(ORDERS, toOrder("applied", { ...spec }));
      return cluster.update(ORDERS, clone({ ...applied, spec: { ...(applied as Order).spec, done: true } }));
    });
    expect(await getSpec("created")).to.equal(`{"id":${A}}`);
    expect(await getSpec("applied")).to.equal(`{"done":true,"id":${A},"ids":[9007199254740993]}`);
    expect(await getSpec("later")).to.equal(`{"id":${A}}`);
  });

  it("rejects a number that can stand for two integers, unless it's still in its object", async () => {
    await store("a", `{"id":${A}}`);
    await store("b", `{"id":${B}}`);
    let error: unknown;
    await run(["a"], async ({ spec }, cluster) => {
      await cluster.list(ORDERS);
      await cluster.create(ORDERS, toOrder("whole", spec));
      error = await cluster.create(ORDERS, toOrder("copied", { ...spec })).catch((caught: unknown) => caught);
    });
    expect(await getSpec("whole")).to.equal(`{"id":${A}}`);
    expect(error)
      .to.include({ status: 422 })
      .and.to.match(/several integers that JavaScript rounds to/);
  });

  it("writes a large number that the plugin has computed", async () => {
    await store("a", `{"id":${A}}`);
    await run(["a"], ({ spec }, cluster) => cluster.create(ORDERS, toOrder("b", { ...spec, ids: [1e18] })));
    expect(await getSpec("b")).to.equal(`{"id":${A},"ids":[1000000000000000000]}`);
  });

  it("keeps the integers of an object that a connection reads and updates", async () => {
    await store("a", `{"items":[{"id":${A}}]}`);
    const order = (await connection.get(ORDERS, "a", { namespace })) as Order;
    await connection.update(ORDERS, { ...order, spec: { ...order.spec, done: true } }, { fieldManager: "test" });
    expect(await getSpec("a")).to.equal(`{"done":true,"items":[{"id":${A}}]}`);
  });
});
