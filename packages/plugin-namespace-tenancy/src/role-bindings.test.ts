import { mock } from "node:test";
import { setImmediate } from "node:timers/promises";
import type { ClusterConnection, KubernetesObject, Logger } from "@gatewright/core";
import { admit, createPipeline, creates, updates } from "@gatewright/testing";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import {
  belongsTo,
  CREATOR,
  configMap,
  createCluster,
  MEMBERS,
  namespace,
  OWNERS,
  roleBinding,
} from "../test/objects.ts";
import namespaceTenancy from "./index.ts";
import { listTenants } from "./ownership.ts";
import { APPROVAL_LABEL, ROLE_BINDINGS, ROLES } from "./reads.ts";
import { getSubjectName, type RoleBinding } from "./role-bindings.ts";

const fieldManager = "test";
const NAMESPACES = "v1/namespaces";

describe("namespace-tenancy: RoleBindings and approvals", () => {
  let cluster: ClusterConnection;
  beforeEach(() => {
    cluster = createCluster();
  });
  afterEach(() => cluster.close());

  const create = (resource: string, object: KubernetesObject) => cluster.create(resource, object, { fieldManager });
  const get = async (name: string) => (await cluster.get(NAMESPACES, name)) as KubernetesObject;
  /** Replaces the annotations of a namespace without a review. */
  const forge = (annotations: Record<string, string>, name = "team-a") =>
    cluster.update(NAMESPACES, namespace(name, annotations), { fieldManager });
  const send = (request: Parameters<typeof admit>[1], config = {}) =>
    admit(
      {
        "plugins.gatewright.dev": {
          plugins: [namespaceTenancy({ allowedNames: ["*"], administrators: ["root"], ...config })],
        },
      },
      request,
      { cluster },
    );
  /** Reviews a change of the annotations, and does not store it. */
  const review = async (user: string, annotations: object, name = "team-a", dryRun = false) => {
    const before = await get(name);
    const after = { ...before, metadata: { ...before.metadata, annotations } } as KubernetesObject;
    const request = updates(before, after, { user, dryRun });
    return send(request);
  };
  const change = async (annotations: Record<string, string>, name = "team-a") => {
    const { allowed, status } = await review("root", annotations, name);
    expect(allowed, status?.message).to.equal(true);
    await forge(annotations, name);
  };
  const createOwned = async (name: string, owners: string[], members: string[] = []) => {
    await create(NAMESPACES, namespace(name));
    await change(belongsTo(owners, members), name);
  };
  /** Keeps the cache of Roles current after the clock has jumped, as an API server's bookmarks would. */
  const refreshRoleWatch = async () => {
    const metadata = { name: "bookmark", namespace: cluster.namespace, labels: { [APPROVAL_LABEL]: "none" } };
    await create(ROLES, { apiVersion: "rbac.authorization.k8s.io/v1", kind: "Role", metadata });
    await cluster.delete(ROLES, metadata.name, { namespace: metadata.namespace });
    await setImmediate();
  };
  /** Reconciles all namespaces, and returns the fields and messages of all warnings. */
  const reconcile = async (config = {}, laterMs = 0) => {
    const warnings: Record<string, unknown>[] = [];
    const log: Logger = {
      debug() {},
      info() {},
      error() {},
      child: () => log,
      warn: (fields: unknown, message?: string) => warnings.push({ ...(fields as object), message }),
    };
    const webhooks = { "plugins.gatewright.dev": { plugins: [namespaceTenancy({ allowedNames: ["*"], ...config })] } };
    const pipeline = await createPipeline({ webhooks, cluster, reconcile: false, log });
    const now = performance.now.bind(performance);
    const clock = mock.method(performance, "now", () => now() + laterMs);
    try {
      if (laterMs > 0) await refreshRoleWatch();
      await pipeline.reconcile();
    } finally {
      clock.mock.restore();
      await pipeline.close();
    }
    return warnings;
  };
  async function readBindings(name = "team-a"): Promise<Record<string, string>> {
    const { items } = await cluster.list(ROLE_BINDINGS, { namespace: name });
    return Object.fromEntries(
      (items as unknown as RoleBinding[]).map(({ metadata, roleRef, subjects = [] }) => [
        metadata.name,
        `${roleRef.name}: ${subjects.map((subject) => getSubjectName(subject)).join()}`,
      ]),
    );
  }
  const getAnnotations = async (name = "team-a") => (await get(name)).metadata?.annotations;
  const listApprovals = async () => (await cluster.list(ROLES)).items;
  const ofAlice = { "gatewright-owners": "admin: alice" };

  it("keeps the RoleBindings in sync with the owners, members and configured ClusterRoles", async () => {
    await createOwned("team-a", ["alice", "group:d"], ["bob"]);
    await create(ROLE_BINDINGS, roleBinding("team-a", ["zoe"]));
    await reconcile();
    const others = { granted: "view: zoe" };
    const written = {
      "gatewright-members": "edit: bob",
      "gatewright-owners": "admin: alice,group:d",
    };
    expect(await readBindings()).to.deep.equal({ ...written, ...others });
    await change(belongsTo(["carol"]));
    await reconcile();
    expect(await readBindings()).to.deep.equal({ "gatewright-owners": "admin: carol", ...others });
    await reconcile({ clusterRoles: { owners: "tenant" } });
    expect(await readBindings()).to.deep.equal({ "gatewright-owners": "tenant: carol", ...others });
    await change({ [OWNERS]: "", [MEMBERS]: "" });
    await reconcile();
    expect(await readBindings()).to.deep.equal(others);
    expect(await listApprovals()).to.have.length(1);
    await cluster.delete(NAMESPACES, "team-a");
    await reconcile();
    expect(await listApprovals()).to.deep.equal([]);
  });

  it("reverts subjects that are too large to cache", async () => {
    await createOwned("team-a", ["alice"]);
    const padding = ["x".repeat(20_000)];
    await create(ROLE_BINDINGS, roleBinding("team-a", padding, { name: "gatewright-owners", role: "admin" }));
    await create(ROLE_BINDINGS, roleBinding("team-a", padding, { name: "gatewright-members", role: "edit" }));
    await reconcile();
    expect(await readBindings()).to.deep.equal(ofAlice);
  });

  it("reverts drift in the RoleBindings, and writes nothing if there is none", async () => {
    await createOwned("team-a", ["alice"], ["bob"]);
    await reconcile();
    const versions = async () =>
      [...(await cluster.list(ROLE_BINDINGS)).items, ...(await listApprovals())].map(
        ({ metadata }) => metadata?.resourceVersion,
      );
    const before = await versions();
    await reconcile();
    expect(await versions()).to.deep.equal(before);
    const expected = await readBindings();
    const foreign = roleBinding("team-a", ["eve"], { name: "gatewright-owners", role: "admin" });
    await cluster.update(ROLE_BINDINGS, foreign, { fieldManager });
    await cluster.delete(ROLE_BINDINGS, "gatewright-members", { namespace: "team-a" });
    await reconcile();
    expect(await readBindings()).to.deep.equal(expected);
  });

  it("restores annotations that were changed, removed or rolled back without a review", async () => {
    await createOwned("team-a", ["alice"], ["eve"]);
    await reconcile();
    await change(belongsTo(["alice"]));
    await reconcile();
    for (const forged of [belongsTo(["eve"]), {}, belongsTo(["alice"], ["eve"])]) {
      await forge(forged);
      expect((await send(creates(configMap("team-a"), { user: "eve" }))).allowed).to.equal(false);
      expect((await send(creates(configMap("team-a"), { user: "alice" }))).allowed).to.equal(true);
      expect((await reconcile()).map(({ message }) => message).join()).to.include("restored the owners");
      expect(await getAnnotations()).to.include(belongsTo(["alice"]));
      expect(await readBindings()).to.deep.equal(ofAlice);
    }
  });

  const ci = "system:serviceaccount:ci:deployer";
  type Lists = [owners: string[], members?: string[]];
  const REMOVALS: [what: string, approved: Lists, written: Lists, expected: Lists][] = [
    ["a member's removal", [["alice"], ["bob", "carol"]], [["alice"], ["carol"]], [["alice"], ["carol"]]],
    ["an owner's removal", [["alice", "bob"]], [["alice"]], [["alice"]]],
    ["a group's and an account's removal", [["alice", "group:d"], [ci]], [["alice"]], [["alice"]]],
    ["a demotion", [["alice", "bob"]], [["alice"], ["bob"]], [["alice"], ["bob"]]],
    [
      "a removal without its additions",
      [["alice"], ["bob"]],
      [
        ["eve", "alice"],
        ["eve", "alice"],
      ],
      [["alice"]],
    ],
    ["a removal without a promotion", [["alice"], ["bob", "carol"]], [["alice", "carol"]], [["alice"], ["carol"]]],
    ["a removal beside invalid members", [["alice", "bob"], [ci]], [["alice"], [""]], [["alice"], [ci]]],
    [
      "a removal beside a forbidden owner",
      [["alice", "bob"]],
      [["alice", "group:system:serviceaccounts:team-a"]],
      [["alice"]],
    ],
    ["no removal of all approved owners", [["alice"], ["bob"]], [["bob"]], [["alice"], ["bob"]]],
  ];
  for (const [what, approved, written, [owners, members = []]] of REMOVALS) {
    it(`keeps ${what}, if it wasn't reviewed`, async () => {
      await createOwned("team-a", ...approved);
      await reconcile();
      await forge({ ...belongsTo(...written), [CREATOR]: "eve" });
      const { allowed } = await send(creates(configMap("team-a"), { user: "bob" }));
      expect(allowed).to.equal(members.includes("bob"));
      const expected = {
        "gatewright-owners": `admin: ${owners.join()}`,
        ...(members.length > 0 && { "gatewright-members": `edit: ${members.join()}` }),
      };
      // Each round is another replica. The last one gets the former tenants again, now as an unreviewed addition.
      for (const annotations of [undefined, undefined, belongsTo(...approved)]) {
        if (annotations) await forge(annotations);
        await reconcile();
        expect(await readBindings()).to.deep.equal(expected);
        expect(listTenants(await get("team-a"))).to.deep.include({ owners, members });
        expect((await getAnnotations())?.[CREATOR] ?? "").to.equal("");
      }
    });
  }

  it("doesn't mistake a cached Namespace from before an addition for a removal", async () => {
    await createOwned("team-a", ["alice"]);
    const stale = await cluster.list(NAMESPACES);
    await change(belongsTo(["alice"], ["bob"]));
    await reconcile();
    const { list, watch } = cluster;
    const { resourceVersion } = await list(NAMESPACES);
    cluster.list = async (resource, options) => (resource === NAMESPACES ? stale : list(resource, options));
    cluster.watch = (resource, options) =>
      watch(resource, resource === NAMESPACES ? { ...options, resourceVersion } : options);
    expect((await send(creates(configMap("team-a"), { user: "bob" }))).allowed).to.equal(true);
  });

  it("logs an unreviewed removal once, and leaves its annotations as they were written", async () => {
    await createOwned("team-a", ["alice", "bob", "carol"]);
    await reconcile();
    const annotations = { [OWNERS]: '["carol", "alice"]' };
    await forge(annotations);
    expect(await reconcile()).to.containSubset([{ namespace: "team-a", formerOwners: '["alice","bob","carol"]' }]);
    expect(await reconcile()).to.deep.equal([]);
    expect(await getAnnotations()).to.deep.equal(annotations);
  });

  it("keeps the owners if undoing an unreviewed removal is allowed, but not stored", async () => {
    await createOwned("team-a", ["alice"], ["bob"]);
    await reconcile();
    await forge(belongsTo(["alice"]));
    expect((await review("alice", belongsTo(["alice"], ["bob"]))).allowed).to.equal(true);
    await reconcile();
    expect(await readBindings()).to.deep.equal(ofAlice);
    await change(belongsTo(["alice"], ["bob"]));
    await reconcile();
    expect(await readBindings()).to.deep.equal({ ...ofAlice, "gatewright-members": "edit: bob" });
  });

  it("removes unreviewed owners, and logs a command to reassign valid ones", async () => {
    await create(NAMESPACES, namespace("team-a", { ...belongsTo(["eve"]), [CREATOR]: "eve" }));
    await create(NAMESPACES, namespace("wrong", { [OWNERS]: "eve" }));
    const planted = { name: "gatewright-owners", kind: "Role", role: "admin" };
    await create(ROLE_BINDINGS, roleBinding("team-a", ["eve"], planted));
    const write = creates(configMap("team-a"), { user: "eve" });
    expect((await send(write, { unowned: "closed" })).allowed).to.equal(false);
    const warnings = await reconcile();
    expect(await getAnnotations()).to.deep.equal({ [OWNERS]: "", [CREATOR]: "" });
    expect(await readBindings()).to.deep.equal({});
    const find = (name: string) => warnings.find((warning) => warning["namespace"] === name);
    expect(find("team-a")?.["command"]).to.include("annotate namespace team-a");
    expect(find("wrong")).to.have.property("command", undefined);
  });

  it("denies a change that would approve forged annotations", async () => {
    await create(NAMESPACES, namespace("shared", belongsTo(["eve"])));
    await createOwned("team-a", ["alice"]);
    await reconcile().then(() => forge(belongsTo(["eve"]), "shared"));
    await forge(belongsTo(["eve"]));
    for (const { status } of [
      await review("eve", belongsTo(["eve", "mallory"]), "shared"),
      await review("root", belongsTo(["eve"], ["bob"]), "shared"),
      await review("alice", belongsTo(["eve"], ["bob"])),
    ]) {
      expect(status?.message).to.include("was changed without a review");
    }
    expect(await listApprovals()).to.have.length(1);
  });

  it("creates no approval for a dry run", async () => {
    await create(NAMESPACES, namespace("team-a"));
    await review("root", belongsTo(["eve"]), "team-a", true);
    expect(await listApprovals()).to.deep.equal([]);
  });

  it("grants no access for a pending approval, and deletes it after two minutes", async () => {
    await create(NAMESPACES, namespace("team-a"));
    await review("root", belongsTo(["eve"]));
    await send(creates(namespace("other"), { user: "eve" }));
    // The namespace has the approved name and annotations, but another uid.
    await create(NAMESPACES, namespace("other", { ...belongsTo(["eve"]), [CREATOR]: "eve" }));
    await reconcile();
    expect([await readBindings(), await readBindings("other")]).to.deep.equal([{}, {}]);
    expect(await listApprovals()).to.have.length(2);
    await reconcile({}, 121_000);
    expect(await listApprovals()).to.deep.equal([]);
  });

  it("deletes a pending approval after two minutes even if its writer's clock is ahead", async () => {
    mock.timers.enable({ apis: ["Date"], now: Date.now() + 3_600_000 });
    await send(creates(namespace("other"), { user: "eve" })).finally(() => mock.timers.reset());
    await reconcile({}, 110_000);
    expect(await listApprovals()).to.have.length(1);
    await reconcile({}, 121_000);
    expect(await listApprovals()).to.deep.equal([]);
  });

  it("rewrites a pending approval if the write is retried, which restarts its two minutes", async () => {
    await create(NAMESPACES, namespace("team-a"));
    await review("root", belongsTo(["eve"]));
    const [first] = await listApprovals();
    mock.timers.enable({ apis: ["Date"], now: Date.now() + 1_000 });
    await review("root", belongsTo(["eve"])).finally(() => mock.timers.reset());
    const [second] = await listApprovals();
    expect(second?.metadata?.name).to.equal(first?.metadata?.name);
    expect(second?.metadata?.annotations).not.to.deep.equal(first?.metadata?.annotations);
  });

  it("limits the number of pending approvals per user", async () => {
    const plugins = [namespaceTenancy({ allowedNames: ["*"] })];
    const webhooks = { "plugins.gatewright.dev": { plugins } };
    const pipeline = await createPipeline({ webhooks, cluster, reconcile: false });
    const attempt = (user: string) => admit(pipeline, creates(namespace("taken"), { user }));
    try {
      for (let count = 0; count < 110; count++) await attempt("eve");
      expect((await attempt("eve")).status?.message).to.include("too many earlier changes");
      expect((await attempt("alice")).allowed).to.equal(true);
    } finally {
      await pipeline.close();
    }
  });

  it("allows the first creations of a name that the cache still has, and records no approvals for further ones", async () => {
    const attempt = (name: string) => send(creates(namespace(name), { user: "eve" }));
    const codes = [];
    for (const name of ["a", "b", "c", "d", "e"]) {
      await create(NAMESPACES, namespace(name));
      codes.push((await attempt(name)).status?.code);
    }
    expect(codes).to.deep.equal([undefined, undefined, undefined, 409, 409]);
    expect(await listApprovals()).to.have.length(3);
    await cluster.delete(NAMESPACES, "e");
    expect((await attempt("e")).allowed).to.equal(true);
  });

  it("ignores a Role that lacks the approval rule", async () => {
    await createOwned("team-a", ["eve"]);
    const [approval] = (await listApprovals()) as [KubernetesObject];
    const withoutRule = { ...approval, rules: [] };
    await cluster.update(ROLES, withoutRule, { fieldManager });
    await reconcile();
    expect(await readBindings()).to.deep.equal({});
  });

  it("approves annotations that match the RoleBindings, after all approvals were deleted", async () => {
    await createOwned("team-a", ["alice"], ["bob"]);
    await reconcile();
    const [{ metadata }] = (await listApprovals()) as [KubernetesObject];
    await cluster.delete(ROLES, metadata?.name ?? "", { namespace: metadata?.namespace });
    await reconcile();
    await forge({});
    await reconcile();
    expect(await getAnnotations()).to.include({ [OWNERS]: '["alice"]', [MEMBERS]: '["bob"]' });
  });

  it("writes the RoleBindings even if restoring the annotations fails", async () => {
    await createOwned("full", ["alice"]);
    await reconcile();
    await forge(belongsTo(["eve"]), "full");
    await cluster.delete(ROLE_BINDINGS, "gatewright-owners", { namespace: "full" });
    const { apply } = cluster;
    cluster.apply = async (resource, object, options) => {
      if (object.metadata?.name === "full") {
        throw Object.assign(new Error("etcdserver: request is too large"), { status: 500 });
      }
      return apply(resource, object, options);
    };
    await reconcile().catch(() => {});
    expect(await readBindings("full")).to.deep.equal(ofAlice);
  });

  it("grants access only after the approval is marked as stored", async () => {
    await createOwned("team-a", ["alice"]);
    const { apply } = cluster;
    const events: string[] = [];
    cluster.apply = async (resource, object, options) => {
      events.push(`start ${object.kind}`);
      return apply(resource, object, options).finally(() => events.push(`end ${object.kind}`));
    };
    await reconcile();
    expect(events.slice(0, 3)).to.deep.equal(["start Role", "end Role", "start RoleBinding"]);
  });

  it("revokes the access of removed members even if writing the owners' RoleBinding fails", async () => {
    await createOwned("team-a", ["alice"], ["bob"]);
    await reconcile();
    await change(belongsTo(["carol"]));
    const { apply } = cluster;
    cluster.apply = async (resource, object, options) => {
      if (resource === ROLE_BINDINGS) throw new Error("refused");
      return apply(resource, object, options);
    };
    await reconcile().catch(() => {});
    // The RoleBinding for bob is gone, although alice could not be replaced by carol.
    expect(await readBindings()).to.deep.equal(ofAlice);
  });

  it("keeps the RoleBindings of a terminating namespace until only their own finalizer remains", async () => {
    await createOwned("team-a", ["alice"]);
    await reconcile();
    const ours = "tenancy.gatewright.dev/access";
    // The fake cluster deletes a namespace's contents at once, before the plugin could add its finalizer.
    const binding = (await cluster.get(ROLE_BINDINGS, "gatewright-owners", {
      namespace: "team-a",
    })) as KubernetesObject;
    const metadata = { ...binding.metadata, finalizers: [ours] };
    await cluster.update(ROLE_BINDINGS, { ...binding, metadata }, { fieldManager });
    await cluster.delete(NAMESPACES, "team-a");
    for (const [message, expected] of [
      ["example.com/held in 1 resource instances", ofAlice],
      [`${ours} in 2 resource instances`, ofAlice],
      [`${ours} in 1 resource instances, zone.example.com/held in 1 resource instances`, ofAlice],
      [`${ours} in 1 resource instances`, {}],
    ] as const) {
      const status = { conditions: [{ type: "NamespaceFinalizersRemaining", status: "True", message }] };
      const reported = { ...(await get("team-a")), status };
      await cluster.update(`${NAMESPACES}/status`, reported, { fieldManager });
      await reconcile();
      expect(await readBindings(), message).to.deep.equal(expected);
    }
  });

  it("grants nobody access to a reserved namespace", async () => {
    await createOwned("kube-public", ["eve"]);
    await reconcile();
    expect(await readBindings("kube-public")).to.deep.equal({});
  });
});
