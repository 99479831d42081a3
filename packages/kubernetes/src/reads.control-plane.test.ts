import { setTimeout as delay } from "node:timers/promises";
import {
  type ClusterConnection,
  type DeepReadonly,
  definePlugin,
  type KubernetesObject,
  type ReadSelection,
} from "@gatewright/core";
import type { AnyCluster } from "@gatewright/core/cluster";
import { createPipeline } from "@gatewright/core/review";
import { waitForAuthorizer } from "@gatewright/test-helpers";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { admit, creates } from "@gatewright/testing";
import { type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { afterEach, before, describe, it } from "mocha";
import { connectCluster } from "./client/connect-cluster.ts";

const CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
const RBAC = "rbac.authorization.k8s.io";
const WIDGETS = "example.com/v1/widgets";
const inDefault = { namespace: "default" };
const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "web" }, spec: { containers: [] } };

describe("a plugin's reads option, with a real API server", () => {
  let plane: ControlPlane;
  const closers: (() => Promise<void>)[] = [];
  before(async () => {
    plane = await useControlPlane(import.meta.filename, {
      controllerManager: false,
      users: { nobody: [], getter: [], lister: [], cacher: [] },
    });
  });
  afterEach(async () => {
    for (const close of closers.splice(0)) await close();
  });

  async function create(path: string, body: object): Promise<void> {
    const { status, text } = await plane.request(path, { body });
    expect(status, text).to.equal(201);
  }

  const define = (plural: string, kind: string) =>
    create(CRDS, {
      metadata: { name: `${plural}.example.com` },
      spec: {
        group: "example.com",
        scope: "Namespaced",
        names: { plural, kind },
        versions: [{ name: "v1", served: true, storage: true, schema: { openAPIV3Schema: { type: "object" } } }],
      },
    });

  /** Starts a plugin that keeps the names of a resource's objects. `ask` calls a function in one of its reviews. */
  async function start(
    resource: string,
    options: Omit<ReadSelection<string, unknown>, "keep">,
    { user = "admin", wrap = (connection: ClusterConnection) => connection, withoutKeep = false } = {},
  ) {
    let handle: (cluster: AnyCluster) => Promise<void>;
    const keep = ({ metadata }: DeepReadonly<KubernetesObject>) => metadata?.name;
    const plugin = definePlugin({
      name: "reader",
      reads: { [resource]: withoutKeep ? { cache: false } : { keep, ...options } },
      validate: { on: { "v1/pods": ["CREATE"] }, handle: (_, { cluster }) => handle(cluster as AnyCluster) },
    });
    const pipeline = await createPipeline({
      cluster: async () => wrap(await connectCluster({ kubeconfig: plane.kubeconfigFor(user) })),
      webhooks: { "pods.example.com": { plugins: [plugin()] } },
    });
    closers.push(() => pipeline.close());
    const ask = async (read: (cluster: AnyCluster) => Promise<unknown>) => {
      let result: unknown = "the plugin was not called";
      handle = async (cluster) => void (result = await read(cluster).catch((error: unknown) => error));
      await admit(pipeline, creates(pod));
      return result;
    };
    return {
      pipeline,
      ask,
      get: (name: string, namespace = "default") => ask((cluster) => cluster.get(resource, name, { namespace })),
      list: () => ask((cluster) => cluster.list(resource)),
      untilReady: () => waitUntil(async () => (await pipeline.unready()).length === 0, { what: "the plugin" }),
    };
  }

  /** Returns how many requests for single ConfigMaps got a 404 from the API server. */
  async function countMisses(): Promise<number> {
    const { text } = await plane.request("/metrics");
    return Number(
      /^apiserver_request_total\{code="404".*resource="configmaps".*verb="GET".* (\d+)$/m.exec(text)?.[1] ?? 0,
    );
  }

  it("detects when an optional CRD is installed or removed, without an API call per review", async () => {
    let calls = 0;
    const wrap = (connection: ClusterConnection): ClusterConnection => ({
      ...connection,
      get: (...call) => (calls++, connection.get(...call)),
      list: (resource, options) => (
        (calls += Number(options?.plugin !== undefined)), connection.list(resource, options)
      ),
    });
    const { get, list, untilReady, pipeline } = await start(WIDGETS, { optional: true }, { wrap });
    const expectAbsentWithoutCalls = async () => {
      calls = 0;
      expect([await get("a"), await list(), calls, await pipeline.unready()]).to.deep.equal([undefined, [], 0, []]);
      return true;
    };
    await untilReady();
    await expectAbsentWithoutCalls();

    await define("widgets", "Widget");
    const widget = { apiVersion: "example.com/v1", kind: "Widget", metadata: { name: "a" } };
    const path = "/apis/example.com/v1/namespaces/default/widgets";
    await waitUntil(async () => (await plane.request(path, { body: widget })).status === 201, { what: "the CRD" });
    await waitUntil(async () => (await get("a")) === "a", { what: "the Widget" });
    expect(await list()).to.deep.equal(["a"]);

    await plane.request(`${CRDS}/widgets.example.com`, { method: "DELETE" });
    await waitUntil(expectAbsentWithoutCalls, { what: "the removal" });
  });

  it("does not mistake a missing permission for a missing resource", async () => {
    const { get, list, pipeline } = await start(WIDGETS, { optional: true }, { user: "nobody" });
    expect([await get("a"), await list()]).to.containSubset([{ status: 403 }, { status: 403 }]);
    expect(await pipeline.unready()).to.deep.equal([`reader (cannot watch ${WIDGETS})`]);
  });

  it("does not mistake a missing namespace for a missing resource", async () => {
    const { get } = await start("example.com/v1/gadgets", { optional: true, cache: false });
    expect(await get("a", "")).to.equal(undefined);
    await define("gadgets", "Gadget");
    const error = await waitUntil(() => get("a", ""), { what: "an error" });
    expect(error).to.include({ status: 404 });
  });

  it("caches a miss for an object in names until the object is created", async () => {
    const { get, untilReady } = await start("v1/configmaps", { names: ["settings"] });
    await untilReady();
    const missesBefore = await countMisses();
    for (let count = 0; count < 50; count++) expect(await get("settings")).to.equal(undefined);
    expect((await countMisses()) - missesBefore).to.equal(1);
    await create("/api/v1/namespaces/default/configmaps", { metadata: { name: "settings" } });
    await waitUntil(async () => (await get("settings")) === "settings", { what: "the ConfigMap" });
  });

  it("lists and watches names that contain the separators of a field selector", async () => {
    const [listed, watched] = ["cn=ops,ou=it", String.raw`corp\ops,metadata.name!=a`];
    const createRole = (name: string) => create(`/apis/${RBAC}/v1/clusterroles`, { metadata: { name } });
    await createRole(listed);
    const { list, untilReady } = await start(`${RBAC}/v1/clusterroles`, { names: [listed, watched] });
    expect(await list()).to.deep.equal([listed]);
    await untilReady();
    await createRole(watched);
    await waitUntil(async () => ((await list()) as string[]).length > 1, { what: "the watch event" });
    expect(await list()).to.have.members([listed, watched]);
  });

  it("falls back to the API server for an object that the watch has not delivered yet", async () => {
    const wrap = (connection: ClusterConnection): ClusterConnection => ({
      ...connection,
      watch: (resource, options) => connection.watch(resource, { ...options, labelSelector: "no-events" }),
    });
    const namespaces = await start("v1/namespaces", {}, { wrap });
    const named = await start("v1/configmaps", { names: ["settings"] }, { wrap });
    await Promise.all([namespaces.untilReady(), named.untilReady()]);
    expect([await namespaces.get("new", ""), await named.get("settings", "other")]).to.deep.equal([
      undefined,
      undefined,
    ]);
    await create("/api/v1/namespaces", { metadata: { name: "new" } });
    await create("/api/v1/namespaces/new/configmaps", { metadata: { name: "settings" } });
    expect([await namespaces.get("new", ""), await named.get("settings", "new")]).to.deep.equal(["new", "settings"]);
  });

  it("caches only the objects of the server's namespace with ownNamespace", async () => {
    for (const namespace of ["default", "kube-public"]) {
      await create(`/api/v1/namespaces/${namespace}/serviceaccounts`, { metadata: { name: `in-${namespace}` } });
    }
    const { ask, pipeline, untilReady } = await start("v1/serviceaccounts", { ownNamespace: true });
    await untilReady();
    expect(await ask((cluster) => cluster.list("v1/serviceaccounts"))).to.deep.equal(["in-default"]);
    expect(await ask((cluster) => cluster.get("v1/serviceaccounts", "in-default", inDefault))).to.equal("in-default");
    expect(pipeline.policyRules.flatMap(({ resources }) => resources)).to.not.include("serviceaccounts");
    const rules = [{ apiGroups: [""], resources: ["serviceaccounts"], verbs: ["get", "list", "watch"] }];
    expect([...pipeline.namespacedPolicyRules]).to.deep.equal([["", rules]]);
  });

  it("returns the whole object with cache: false and without keep", async () => {
    await create("/api/v1/namespaces/default/secrets", { metadata: { name: "whole" }, data: { key: "YQ==" } });
    const { get } = await start("v1/secrets", {}, { withoutKeep: true });
    const secret = await get("whole");
    expect(secret).to.deep.include({ kind: "Secret", type: "Opaque", data: { key: "YQ==" } });
    expect(secret).to.not.have.nested.property("metadata.managedFields");
    expect(await get("missing")).to.equal(undefined);
  });

  it("reads the current object with cache: false, with a Role for one name", async () => {
    const options = { cache: false, names: ["login"], namespaces: ["default"], labelSelector: "shared" };
    const { ask, pipeline } = await start("v1/secrets", options, { user: "getter" });
    const get = () => ask((cluster) => cluster.get("v1/secrets", "login", inDefault));
    expect(await pipeline.unready()).to.deep.equal([]);
    expect(pipeline.policyRules.flatMap(({ resources }) => resources)).to.not.include("secrets");
    const rules = [{ apiGroups: [""], resources: ["secrets"], verbs: ["get"], resourceNames: ["login"] }];
    expect([...pipeline.namespacedPolicyRules]).to.deep.equal([["default", rules]]);
    const metadata = { name: "getter" };
    await create(`/apis/${RBAC}/v1/namespaces/default/roles`, { metadata, rules });
    await create(`/apis/${RBAC}/v1/namespaces/default/rolebindings`, {
      metadata,
      roleRef: { apiGroup: RBAC, kind: "Role", name: "getter" },
      subjects: [{ kind: "User", name: "getter" }],
    });
    await waitUntil(async () => (await get()) === undefined, { what: "the Role" });
    const path = "/api/v1/namespaces/default/secrets";
    await create(path, { metadata: { name: "login", labels: { shared: "" } } });
    expect(await get()).to.equal("login");
    await plane.request(`${path}/login`, { method: "PUT", body: { metadata: { name: "login" } } });
    expect(await get()).to.equal(undefined);
  });

  it("caches the Secrets of several namespaces with only a Role in each", async () => {
    const namespaces = ["one", "two"];
    const { list, pipeline } = await start("v1/secrets", { namespaces }, { user: "cacher" });
    expect(pipeline.policyRules.flatMap(({ resources }) => resources)).to.not.include("secrets");
    for (const [namespace, rules] of pipeline.namespacedPolicyRules) {
      const metadata = { name: namespace };
      await create("/api/v1/namespaces", { metadata });
      await create(`/api/v1/namespaces/${namespace}/secrets`, { metadata });
      await create(`/apis/${RBAC}/v1/namespaces/${namespace}/roles`, { metadata, rules });
      await create(`/apis/${RBAC}/v1/namespaces/${namespace}/rolebindings`, {
        metadata,
        roleRef: { apiGroup: RBAC, kind: "Role", name: namespace },
        subjects: [{ kind: "User", name: "cacher" }],
      });
    }
    // Readiness doesn't wait for a Role in another namespace.
    await waitUntil(() => pipeline.listMissingRoles().length === 0, { what: "the Roles" });
    expect(await list()).to.deep.equal(namespaces);
  });

  it("is not ready until RBAC allows watch as well as list, even if the resource is optional", async () => {
    const resource = "example.com/v1/watchables";
    const grant = async (verb: string) => {
      const metadata = { name: `lister-${verb}` };
      const rules = [{ apiGroups: ["example.com"], resources: ["watchables"], verbs: [verb] }];
      await create(`/apis/${RBAC}/v1/clusterroles`, { metadata, rules });
      await create(`/apis/${RBAC}/v1/clusterrolebindings`, {
        metadata,
        roleRef: { apiGroup: RBAC, kind: "ClusterRole", name: metadata.name },
        subjects: [{ kind: "User", name: "lister" }],
      });
    };
    await define("watchables", "Watchable");
    await grant("list");
    await waitForAuthorizer(plane);
    const required = await start(resource, {}, { user: "lister" });
    const optional = await start(resource, { optional: true }, { user: "lister" });
    await waitUntil(async () => Array.isArray(await required.list()), { what: "the list permission" });

    const expected = `reader (cannot watch ${resource})`;
    for (const { pipeline } of [required, optional]) {
      await waitUntil(async () => (await pipeline.unready()).includes(expected), { what: "the denied watch" });
    }

    // An optional resource gets a grace period of 8 s at startup, so observe for longer than that.
    for (const until = performance.now() + 10_000; performance.now() < until; await delay(50)) {
      for (const { pipeline } of [required, optional]) {
        expect(await pipeline.unready()).to.deep.equal([expected]);
      }
    }

    await grant("watch");
    await required.untilReady();
    await optional.untilReady();
  });
});
