import { mock } from "node:test";
import { setImmediate } from "node:timers/promises";
import { type ClusterConnection, definePlugin, type ReviewContext } from "@gatewright/core";
import { createFakeCluster } from "@gatewright/simulator/cluster";
import { expect } from "chai";
import { describe, it } from "mocha";
import { admit } from "./admission/admit.ts";
import { reconcile } from "./admission/reconcile.ts";
import { creates, toDryRun } from "./admission/requests.ts";
import { PluginTester } from "./plugin-tester/plugin-tester.ts";
import { runCase } from "./plugin-tester/run-case.ts";

const on = { "v1/configmaps": ["CREATE"] } as const;

/** Denies the creation of objects in a frozen namespace, and otherwise writes a ConfigMap. */
const freezer = definePlugin({
  name: "freezer",
  config: {
    type: "object",
    additionalProperties: false,
    properties: { label: { type: "string", default: "frozen", minLength: 1 } },
  },
  reads: ({ label }) => ({
    "v1/namespaces": ({ metadata }) => ({ isFrozen: metadata.labels?.[label] !== undefined }),
  }),
  writes: { "v1/configmaps": ["create", "patch"] },
  validate: {
    on,
    sideEffects: "NoneOnDryRun",
    async handle({ namespace, dryRun }, { cluster, deny }) {
      const found = await cluster.get("v1/namespaces", namespace);
      if (found === undefined) deny("there is no such namespace", { reason: "NotFound" });
      else if (found.isFrozen) deny("it is frozen");
      else if (dryRun !== true) {
        const metadata = { name: "admitted", namespace };
        await cluster.apply("v1/configmaps", { apiVersion: "v1", kind: "ConfigMap", metadata });
      }
    },
  },
});

const namespace = (name: string, labels = {}) => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name, labels },
});
const configMap = (of: string) => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: "a", namespace: of },
});
const createCluster = () => createFakeCluster({ objects: [namespace("shop"), namespace("ice", { frozen: "" })] });

describe("PluginTester.run(plugin, { cluster })", () => {
  it("excludes the namespace of the cluster's server, even for a plugin without reads", async () => {
    const plugin = definePlugin({ name: "plain", validate: { on, handle() {} } });
    const cluster = () => createFakeCluster({ namespace: "hooks" });
    const run = (name: string) =>
      runCase(() => plugin(), { list: "allows", request: creates(configMap(name)), cluster });
    expect(await run("gatewright-system")).to.deep.equal([]);
    expect((await run("hooks"))[0]?.message).to.include('disableDefaultExclusions: ["own-namespace"]');
  });

  PluginTester.run(freezer, {
    cluster: createCluster,
    allows: [
      creates(configMap("shop")),
      {
        name: "a request with another configuration",
        request: creates(configMap("ice")),
        config: { label: "warm" },
      },
      {
        name: "a request with a per-case cluster",
        request: creates(configMap("ice")),
        cluster: () => createFakeCluster({ objects: [namespace("ice")] }),
      },
    ],
    denies: [
      { request: creates(configMap("ice")), message: "it is frozen" },
      {
        name: "a request with recordedReads, which replace the cluster",
        request: creates(configMap("shop")),
        recordedReads: [{ method: "get", args: ["v1/namespaces", "shop"], result: { isFrozen: true } }],
        message: "it is frozen",
      },
      { request: creates(configMap("else")), message: /no such/, reason: "NotFound" },
    ],
    acceptedFindings: { "no pair": "A frozen namespace denies every object." },
    rejectsConfig: [{ config: { label: "" }, message: "must not be empty", pointer: "/label" }],
  });
});

describe("a cluster call without await", () => {
  type Context = ReviewContext<unknown, unknown, { "v1/namespaces": boolean }>;
  const reads = { "v1/namespaces": () => true };
  const request = creates(configMap("shop"));
  const validating = (handle: (context: Context) => Promise<void>) =>
    definePlugin({ name: "reader", reads, validate: { on, handle: (_, context) => handle(context) } });
  const getShop = ({ cluster }: Context) => cluster.get("v1/namespaces", "shop");
  const denyLater = (context: Context) => void getShop(context).then(() => context.deny("no"));
  const runDenial = (handle: (context: Context) => Promise<void>) =>
    runCase(() => validating(handle)(), { list: "denies", request, message: "no", cluster: createCluster });
  const denyInForEach = async (context: Context) => {
    // oxlint-disable-next-line typescript/no-misused-promises -- the bug under test
    ["shop"].forEach(async (name) => {
      if (await context.cluster.get("v1/namespaces", name)) context.deny("no");
    });
  };

  const bugs: Record<string, (context: Context) => Promise<void>> = {
    "in forEach": denyInForEach,
    "before an awaited one": async (context) => {
      denyLater(context);
      await context.cluster.list("v1/namespaces");
    },
    "before an awaited cache miss": async (context) => {
      denyLater(context);
      await context.cluster.get("v1/namespaces", "missing");
    },
    "after one that is awaited later": async (context) => {
      const list = context.cluster.list("v1/namespaces");
      denyLater(context);
      await list;
    },
    "to can, before an awaited read": async (context) => {
      void context.can({ verb: "get", resource: "v1/pods" }).then(() => context.deny("no"));
      await getShop(context);
      await getShop(context);
      await getShop(context);
    },
  };
  for (const [what, handle] of Object.entries(bugs)) {
    it(`is a finding ${what}`, async () => {
      expect((await runDenial(handle))[0]).to.include({
        key: "unawaited work",
        message: "deny() was called after the review had finished: await every promise",
      });
    });
  }

  it("is a finding before a warning or a mutation", async () => {
    const warner = validating(async (context) => void getShop(context).then(() => context.warn("late")));
    const mutator = definePlugin({
      name: "mutator",
      reads,
      mutate: {
        on,
        async handle({ object }, context) {
          void getShop(context).then(() => (object.data = { a: "b" }));
        },
      },
    });
    const problems = [
      await runCase(() => warner(), { list: "allows", request, warnings: ["late"], cluster: createCluster }),
      await runCase(() => mutator(), {
        list: "patches",
        request,
        patch: [{ op: "add", path: "/data", value: { a: "b" } }],
        cluster: createCluster,
      }),
    ];
    expect(problems.map(([problem]) => problem?.key)).to.deep.equal(["unawaited work", "unawaited work"]);
  });

  it("doesn't deny in admit() either", async () => {
    const denied = Promise.withResolvers<unknown>();
    const plugin = validating(async (context) => {
      void getShop(context)
        .then(() => context.deny("no"))
        .then(denied.resolve, denied.resolve);
    });
    expect(await admit([plugin()], request, { cluster: createCluster })).to.include({ allowed: true });
    expect(await denied.promise).to.include({ code: "GW_CONTEXT_ENDED" });
  });

  const correct = async (context: Context) => {
    void context.cluster.get("v1/namespaces", "missing").catch(() => {});
    await Promise.all([getShop(context).then(() => context.deny("no")), context.cluster.list("v1/namespaces")]);
    void getShop(context).catch(() => {});
  };

  it("is no finding as a caught prefetch, beside concurrent reads", async () => {
    expect(await runDenial(correct)).to.deep.equal([]);
  });

  it("is no finding if Promise.all rejects before another read's warning", async () => {
    const plugin = validating(async (context) => {
      const fail = () => Promise.reject(new Error("broken"));
      await Promise.all([getShop(context).then(fail), getShop(context).then(() => context.audit("a", "b"))]);
    });
    const problems = await runCase(() => plugin(), {
      list: "errors",
      request,
      message: /broken/,
      cluster: createCluster,
    });
    expect(problems.filter(({ key }) => key === "unawaited work")).to.deep.equal([]);
  });

  it("is told apart from correct code under fake timers", async () => {
    mock.timers.enable();
    try {
      expect(await runDenial(correct)).to.deep.equal([]);
      expect(await admit([validating(correct)()], request, { cluster: createCluster })).to.include({ allowed: false });
      expect((await runDenial(denyInForEach))[0]?.key).to.equal("unawaited work");
    } finally {
      mock.timers.reset();
    }
  });

  it("lets a test of admit() advance fake timers after one turn of the event loop", async () => {
    const plugin = validating(async (context) => {
      await getShop(context);
      await getShop(context);
      await new Promise((resolve) => setTimeout(resolve, 500));
      context.deny("no");
    });
    // The first call loads modules.
    await admit([validating(correct)()], request, { cluster: createCluster });
    mock.timers.enable({ apis: ["setTimeout"] });
    try {
      const result = admit([plugin()], request, { cluster: createCluster });
      await setImmediate();
      mock.timers.tick(500);
      expect(await Promise.race([result, setImmediate("still waiting")])).to.include({ allowed: false });
    } finally {
      mock.timers.reset();
    }
  });
});

describe("admit(webhooks, request, { cluster })", () => {
  const written = (cluster: ClusterConnection) => cluster.get("v1/configmaps", "admitted", { namespace: "shop" });

  it("leaves the given connection open, so that a test can read the written objects", async () => {
    const cluster = createCluster();
    const request = creates(configMap("shop"));
    expect((await admit([freezer()], toDryRun(request), { cluster })).allowed).to.equal(true);
    expect(await written(cluster)).to.equal(undefined);
    expect((await admit([freezer()], request, { cluster })).allowed).to.equal(true);
    expect((await written(cluster))?.kind).to.equal("ConfigMap");
  });
});

describe("createFakeCluster({ can })", () => {
  const action = {
    verb: "update",
    resource: "apps/v1/deployments/scale",
    namespace: "shop",
    name: "web",
  };
  const asking = definePlugin({
    name: "asking",
    validate: {
      on,
      async handle(_request, { can, deny }) {
        if (!(await can(action))) deny("you may not");
      },
    },
  });
  const isAllowed = async (groups: string[], cluster = createFakeCluster()) =>
    (await admit([asking()], creates(configMap("shop"), { user: "jane", groups }), { cluster })).allowed;

  it("allows only system:masters by default", async () => {
    expect([await isAllowed(["system:masters"]), await isAllowed(["developers"])]).to.deep.equal([true, false]);
  });

  it("passes the user and the action of context.can to the option", async () => {
    const calls: unknown[] = [];
    const cluster = createFakeCluster({
      can: ({ username }, asked) => calls.push([username, asked]) > 0,
    });
    expect(await isAllowed([], cluster)).to.equal(true);
    expect(calls).to.deep.equal([["jane", action]]);
  });

  it("passes a path, and the subject in `as` with its groups", async () => {
    const calls: unknown[] = [];
    const cluster = createFakeCluster({ can: (...call) => calls.push(call) > 0 });
    const metrics = { verb: "get", path: "/metrics" };
    const plugin = definePlugin({
      name: "asking",
      validate: {
        on,
        async handle(_request, { can }) {
          await can({ ...metrics, as: { serviceAccount: "web", namespace: "shop" } });
          await can({ ...metrics, as: { username: "system:anonymous" } });
        },
      },
    });
    await admit([plugin()], creates(configMap("shop")), { cluster });
    const groups = ["system:serviceaccounts", "system:serviceaccounts:shop", "system:authenticated"];
    expect(JSON.parse(JSON.stringify(calls))).to.deep.equal([
      [{ username: "system:serviceaccount:shop:web", groups }, metrics],
      [{ username: "system:anonymous", groups: ["system:unauthenticated"] }, metrics],
    ]);
  });
});

describe("an optional resource in a fake cluster", () => {
  const WIDGETS = "example.com/v1/widgets";
  const seen: unknown[] = [];
  const counter = definePlugin({
    name: "counter",
    reads: { [WIDGETS]: { keep: ({ metadata }) => metadata?.name, optional: true } },
    validate: {
      on,
      async handle(_request, { cluster, warn }) {
        warn(`${(await cluster.list(WIDGETS)).length} ${await cluster.get(WIDGETS, "a", { namespace: "default" })}`);
      },
    },
    reconcile: { resource: WIDGETS, handle: ({ object }) => void seen.push(object) },
  });
  const installed = () =>
    createFakeCluster({
      customResources: { [WIDGETS]: { kind: "Widget" } },
      objects: [{ ...configMap("default"), apiVersion: "example.com/v1", kind: "Widget" }],
    });
  const request = creates(configMap("default"));

  PluginTester.run(counter, {
    allows: [
      { name: "without customResources", request, warnings: [/0 undefined/] },
      { name: "with customResources", request, cluster: installed, warnings: [/1 a/] },
    ],
  });

  it("is reconciled only if it is installed", async () => {
    await reconcile(counter());
    await reconcile(counter(), { cluster: installed });
    expect(seen).to.deep.equal(["a"]);
  });
});
