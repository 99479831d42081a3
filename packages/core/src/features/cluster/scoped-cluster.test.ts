import { expect } from "chai";
import { describe, it } from "mocha";
import { createRecordedCluster } from "../../../test/recorded-cluster.ts";
import { namespace } from "../../../test/scripted-cluster.ts";
import { GatewrightError } from "../../diagnostics/errors.ts";
import type { KubernetesObject } from "../../k8s/object.ts";
import type { HandlerScope, ObjectSelection, WriteVerb } from "../../plugin/cluster.ts";
import { createTransform } from "./cache/keep.ts";
import { createStore } from "./cache/store.ts";
import { createScopedCluster } from "./scoped-cluster.ts";

const NAMESPACES = "v1/namespaces";
const QUOTAS = "v1/resourcequotas";
const ALL_VERBS: WriteVerb[] = ["create", "update", "patch", "delete"];
const quota = {
  apiVersion: "v1",
  kind: "ResourceQuota",
  metadata: { name: "q", namespace: "a" },
} as const;

interface SetUpOptions {
  /** Overrides for the scope of the handler call. */
  scope?: Partial<HandlerScope>;
  readResource?: string;
  /** The objects of `readResource` that the plugin declares. */
  selection?: ObjectSelection;
  isCached?: boolean;
  isCacheCurrent?: boolean;
  writeResource?: string;
  writeVerbs?: WriteVerb[];
}

/** Creates the cluster client of the plugin "tenancy". Its cache contains the Namespace `a`. */
function setUp({
  scope: scopeOverrides = {},
  readResource = NAMESPACES,
  selection = {},
  isCached = true,
  isCacheCurrent = true,
  writeResource = QUOTAS,
  writeVerbs = ALL_VERBS,
}: SetUpOptions = {}) {
  const connection = createRecordedCluster();
  const keep = ({ metadata }: KubernetesObject) => metadata;
  const read = { resource: readResource, keep, selections: [selection], cache: isCached };
  const transform = createTransform(read);
  const store = createStore(transform);
  store.replace([namespace("a", "1")]);
  const cache = {
    ...store,
    resource: "v1/namespaces",
    selection,
    transform,
    isCurrent: () => isCacheCurrent,
    isStale: () => !isCacheCurrent,
    isReady: () => isCacheCurrent,
    isUnserved: () => false,
    wasForbidden: () => false,
    getOutage: () => undefined,
    isSynced: () => true,
    isInstalled: () => true,
    getServedKeys: async () => [],
    optional: false,
    synced: Promise.resolve(),
    getListCount: () => 1,
  };
  const access = {
    reads: new Map([[readResource, read]]),
    writes: new Map([[writeResource, new Set(writeVerbs)]]),
  };
  const backend = {
    connection,
    getCaches: () => (isCached ? [cache] : []),
    username: () => connection.username(),
  };
  const misused: Error[] = [];
  const signal = new AbortController().signal;
  const scope: HandlerScope = {
    dryRun: false,
    sideEffects: "NoneOnDryRun",
    assertActive() {},
    recordMisuse: (error) => (misused.push(error), error),
    signal,
    ...scopeOverrides,
  };
  const cluster = createScopedCluster("tenancy", access, backend)(scope);
  return { cluster, connection, misused, signal };
}

const expectRejection = (call: () => unknown, message: string, code = "GW_UNDECLARED_ACCESS") =>
  expect(call).to.throw(GatewrightError, message).with.property("code", code);

describe("createScopedCluster(plugin, access, backend): (scope) => Cluster", () => {
  it("returns cached objects, the username and the namespace, even in a dry run", async () => {
    const { cluster, connection } = setUp({ scope: { dryRun: true } });
    const kept = { name: "a", resourceVersion: "1" };
    expect(await cluster.get(NAMESPACES, "a")).to.deep.equal(kept);
    expect(await cluster.list(NAMESPACES)).to.deep.equal([kept]);
    expect(connection.calls).to.deep.equal([]);
    expect(await cluster.username()).to.equal("gatewright");
    expect(cluster.namespace).to.equal("gatewright-system");
  });

  it("falls back to the API server on a cache miss", async () => {
    const { cluster, connection, signal } = setUp();
    connection.objects["b"] = namespace("b", "2");
    const found = await cluster.get("v1/namespaces", "b");
    // The function in `reads` does not get `managedFields`.
    expect(found).to.deep.equal({ name: "b", resourceVersion: "2" });
    expect(Object.isFrozen(found)).to.equal(true);
    expect(await cluster.get("v1/namespaces", "c")).to.equal(undefined);
    expect(connection.calls).to.deep.equal(["get v1/namespaces b", "get v1/namespaces c"]);
    expect(connection.last).to.include({ signal }).and.not.have.property("timeoutMs");
  });

  it("requests objects from the API server while the cache is not current", async () => {
    const { cluster, connection } = setUp({ isCacheCurrent: false });
    connection.objects["a"] = namespace("a", "9");
    expect(await cluster.get("v1/namespaces", "a")).to.include({ resourceVersion: "9" });
    const [listed] = await cluster.list("v1/namespaces");
    expect(Object.isFrozen(listed)).to.equal(true);
    expect(connection.calls).to.deep.equal(["get v1/namespaces a", "list v1/namespaces"]);
  });

  it("doesn't request an object whose namespace is too long to exist", async () => {
    const { cluster, connection } = setUp({ selection: { name: "b" } });
    expect(await cluster.get(NAMESPACES, "b", { namespace: "x".repeat(64) })).to.equal(undefined);
    expect(connection.calls).to.deep.equal([]);
  });

  it("caches a miss only for a read-only object in `names`, while the cache is current", async () => {
    const countCalls = async (options: SetUpOptions) => {
      const { cluster, connection } = setUp(options);
      for (let count = 0; count < 3; count++) await cluster.get(NAMESPACES, "b");
      return connection.calls.length;
    };
    const selection = { name: "b" };
    expect(await countCalls({ selection })).to.equal(1);
    expect(await countCalls({})).to.equal(3);
    expect(await countCalls({ selection, isCacheCurrent: false })).to.equal(3);
    expect(await countCalls({ selection, writeResource: NAMESPACES })).to.equal(3);
    expect(await countCalls({ selection, isCached: false })).to.equal(3);
  });

  it("allows only get of the declared names with cache: false, and passes the review's signal", async () => {
    const { cluster, connection, signal } = setUp({ isCached: false, selection: { name: "a" } });
    connection.objects["a"] = namespace("a", "9");
    expect(await cluster.get(NAMESPACES, "a")).to.include({ resourceVersion: "9" });
    expect(connection.last).to.include({ signal });
    expectRejection(() => cluster.list(NAMESPACES), "use get, or remove cache: false from reads");
    expectRejection(() => cluster.get(NAMESPACES, "b"), "add it to names in reads");
  });

  it("rejects a list with a labelSelector, which would return too many objects", () => {
    const { cluster } = setUp();
    expectRejection(
      () => cluster.list(NAMESPACES, { labelSelector: "team" } as never),
      "with the option labelSelector: select objects in reads, or filter the list",
    );
  });

  it("sends one request for 50 simultaneous lists while the cache is not current", async () => {
    const { cluster, connection } = setUp({ isCacheCurrent: false });
    connection.objects["a"] = namespace("a", "9");
    const lists = await Promise.all(Array.from({ length: 50 }, () => cluster.list("v1/namespaces")));
    expect(lists.flat()).to.have.length(50);
    await cluster.list("v1/namespaces");
    expect(connection.calls).to.have.length(2);
  });

  it("rejects reads outside of the declared selection, and names the missing declaration", () => {
    const selection = { namespace: "a", name: "x", labelSelector: "app=web" };
    const { cluster } = setUp({ selection, isCacheCurrent: false });
    const rejected = (what: string, list: string) => `plugin "tenancy" may not ${what}: add it to ${list} in reads`;
    const namespaceB = 'v1/namespaces with the namespace "b"';
    expectRejection(
      () => cluster.get(NAMESPACES, "x", { namespace: "b" }),
      rejected(`get ${namespaceB}`, "namespaces"),
    );
    expectRejection(
      () => cluster.get(NAMESPACES, "y", { namespace: "a" }),
      rejected('get v1/namespaces with the name "y"', "names"),
    );
    expectRejection(() => cluster.list(NAMESPACES, { namespace: "b" }), rejected(`list ${namespaceB}`, "namespaces"));
  });

  it("applies the declared selection to reads from the API server", async () => {
    const selection = { namespace: "a", name: "x", labelSelector: "app=web" };
    const { cluster, connection } = setUp({ selection, isCacheCurrent: false });
    // The object exists, but does not match the selector.
    connection.objects["x"] = namespace("x", "1");
    expect(await cluster.get(NAMESPACES, "x", { namespace: "a" })).to.equal(undefined);
    await cluster.list(NAMESPACES);
    expect(connection.last).to.include(selection);
  });

  it("rejects changes of objects whose names are not declared", async () => {
    const { cluster, connection } = setUp({ writeResource: NAMESPACES, selection: { name: "x" } });
    const message = 'with the name "y": add it to names in reads';
    const named = (name: string) => ({ ...namespace(name, "1"), metadata: { name } }) as never;
    expectRejection(() => cluster.update(NAMESPACES, named("y")), message);
    expectRejection(() => cluster.apply(NAMESPACES, named("y")), message);
    expectRejection(() => cluster.delete(NAMESPACES, "y"), message);
    await cluster.apply(NAMESPACES, named("x"));
    expect(connection.calls).to.deep.equal(["apply v1/namespaces"]);
  });

  it("sends no request for an invalid name", async () => {
    const { cluster, connection } = setUp({ isCacheCurrent: false });
    for (const name of ["", "..", "a/b"]) {
      expect(await cluster.get(NAMESPACES, name)).to.equal(undefined);
      const deleteError = await cluster.delete(QUOTAS, name).catch((error: unknown) => error);
      expect(deleteError).to.include({ status: 404, reason: "NotFound" });
    }
    expect(await cluster.get(NAMESPACES, "a", { namespace: ".." })).to.equal(undefined);
    expect(await cluster.list(NAMESPACES, { namespace: "../.." })).to.deep.equal([]);
    const named = { ...quota, metadata: { name: "../secrets", namespace: "a" } };
    const createError = await cluster.create(QUOTAS, named).catch((error: unknown) => error);
    expect(createError).to.include({ status: 422, reason: "Invalid" });
    expect(connection.calls).to.deep.equal([]);
  });

  it("writes with the field manager of the plugin, and returns the stored object", async () => {
    const { cluster, connection } = setUp();
    expect(await cluster.create(QUOTAS, quota)).to.deep.equal(quota);
    expect(connection.last.fieldManager).to.equal("gatewright-tenancy");
    expect(connection.last).not.to.have.property("timeoutMs");
    await cluster.update(QUOTAS, quota);
    await cluster.apply(QUOTAS, quota);
    await cluster.delete(QUOTAS, "q", { namespace: "a", uid: "u" });
    expect(connection.last).to.include({ namespace: "a", uid: "u" });
    const metadata = { generateName: "q-", namespace: "a" };
    await cluster.create(QUOTAS, { ...quota, metadata });
    expect(connection.calls.map((call) => call.split(" ")[0])).to.deep.equal([
      "create",
      "update",
      "apply",
      "delete",
      "create",
    ]);
  });

  it("limits writes to the namespaces in reads, and subresources to the names", async () => {
    const selection = { namespace: "a", name: "q" };
    const createWriter = (writeResource: string) => setUp({ writeResource, readResource: QUOTAS, selection }).cluster;
    const [cluster, status] = [createWriter(QUOTAS), createWriter(`${QUOTAS}/status`)];
    const elsewhere = { ...quota, metadata: { name: "q", namespace: "b" } };
    for (const call of [
      () => cluster.create(QUOTAS, elsewhere),
      () => cluster.update(QUOTAS, elsewhere),
      () => cluster.apply(QUOTAS, elsewhere),
      () => cluster.delete(QUOTAS, "q", { namespace: "b" }),
      () => status.update(`${QUOTAS}/status`, elsewhere),
    ]) {
      expectRejection(call, 'with the namespace "b": add it to namespaces in reads');
    }
    const renamed = { ...quota, metadata: { name: "other", namespace: "a" } };
    expectRejection(() => status.create(`${QUOTAS}/status`, renamed), 'with the name "other"');
    await status.create(`${QUOTAS}/status`, quota);
    await cluster.create(QUOTAS, renamed);
    await cluster.apply(QUOTAS, quota);
  });

  it("suggests a cache of one namespace for an undeclared list of Secrets", () => {
    expectRejection(() => setUp().cluster.list("v1/secrets"), 'namespaces: ["NAMESPACE"] } } to the plugin');
  });

  it("rejects undeclared calls, and names the missing declaration", () => {
    const { cluster, connection, misused } = setUp({ writeVerbs: ["create"] });
    expectRejection(
      () => cluster.get("v1/secrets", "s", { namespace: "a" }),
      'plugin "tenancy" may not get v1/secrets: add reads: { "v1/secrets": { cache: false } } to the plugin',
    );
    const missing = (resource: string, ...verbs: string[]) =>
      `writes: { "${resource}": [${verbs.map((verb) => `"${verb}"`).join(", ")}] }`;
    expectRejection(() => cluster.delete(NAMESPACES, "a"), missing(NAMESPACES, "delete"));
    expectRejection(() => cluster.update(QUOTAS, quota), missing(QUOTAS, "create", "update"));
    expectRejection(() => cluster.apply(QUOTAS, quota), missing(QUOTAS, "create", "patch"));
    expectRejection(() => cluster.list("configmaps"), 'may not list "configmaps": use "v1/configmaps"');
    expect(misused).to.have.length(5);
    expect(connection.calls).to.deep.equal([]);
  });

  it("rejects writes in a dry run, writes with sideEffects None, and late calls", () => {
    const dry = setUp({ scope: { dryRun: true } });
    expectRejection(() => dry.cluster.create(QUOTAS, quota), "in a dry run", "GW_DRY_RUN_WRITE");
    expect(dry.misused).to.have.length(1);
    const none = setUp({ scope: { sideEffects: "None" } });
    expectRejection(() => none.cluster.delete(QUOTAS, "q"), 'add sideEffects: "NoneOnDryRun"');
    const ended = setUp({
      scope: {
        assertActive: (verb) => {
          throw new GatewrightError("GW_CONTEXT_ENDED", `late ${verb}`);
        },
      },
    });
    expectRejection(() => ended.cluster.get(NAMESPACES, "a"), "late cluster.get", "GW_CONTEXT_ENDED");
    for (const { connection } of [dry, none, ended]) expect(connection.calls).to.deep.equal([]);
  });

  it("rejects all calls of a plugin without reads and writes", () => {
    const nothing = { reads: new Map(), writes: new Map() };
    const scope = { assertActive() {}, recordMisuse: (error: Error) => error };
    const cluster = createScopedCluster("idle", nothing, undefined)(scope as never);
    expectRejection(() => cluster.username(), "the plugin must declare reads or writes");
    expectRejection(() => cluster.namespace, "the plugin must declare reads or writes");
    expectRejection(() => cluster.get("v1/pods", "a", { namespace: "a" }), 'add reads: { "v1/pods": ');
  });
});
