import type { ClusterConnection, KubernetesObject, Logger } from "@gatewright/core";
import { createPipeline, silentLogger } from "@gatewright/core/internal";
import { reconcile } from "@gatewright/testing";
import { mock } from "node:test";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import {
  belongsTo,
  createCluster,
  MEMBERS,
  namespace,
  OWNERS,
  roleBinding,
} from "../test/objects.ts";
import namespaceTenancy from "./index.ts";
import { CHECKED, CONFIGURATIONS, ENFORCED_SINCE, ROLE_BINDINGS } from "./reads.ts";
import { type RoleBinding, toName } from "./role-bindings.ts";

const fieldManager = "test";
const CREATOR = "tenancy.gatewright.dev/creator";

describe("RoleBindings of namespace-tenancy", () => {
  let cluster: ClusterConnection;
  beforeEach(() => {
    cluster = createCluster();
  });
  afterEach(() => cluster.close());

  const create = (resource: string, object: KubernetesObject) =>
    cluster.create(resource, object, { fieldManager });
  const change = (annotations: Record<string, string>, name = "team-a") =>
    cluster.update("v1/namespaces", namespace(name, annotations), { fieldManager });
  /** Registers the webhooks, two seconds ago. */
  const register = async () => {
    const metadata = { name: "gatewright" };
    const kind = "ValidatingWebhookConfiguration";
    const webhooks = [{ name: "plugins.gatewright.dev" }];
    const apiVersion = "admissionregistration.k8s.io/v1";
    mock.timers.enable({ apis: ["Date"], now: Date.now() - 2_000 });
    await create(CONFIGURATIONS, { apiVersion, kind, metadata, webhooks } as KubernetesObject);
    mock.timers.reset();
  };
  /** Reconciles all namespaces, ten seconds later, and returns the fields and messages of all warnings. */
  const run = async (config = {}) => {
    const { now } = Date;
    const warnings: Record<string, unknown>[] = [];
    const logWith = (bound: object): Logger => ({
      ...silentLogger,
      child: (fields) => logWith({ ...bound, ...fields }),
      warn: (fields: unknown, message?: string) =>
        warnings.push({ ...bound, ...(fields as object), message }),
    });
    const webhooks = { "plugins.gatewright.dev": { plugins: [namespaceTenancy(config)] } };
    const options = { webhooks, cluster, reconcile: false, log: logWith({}) };
    const pipeline = await createPipeline(options);
    Date.now = () => now() + 10_000;
    try {
      await pipeline.reconcile();
    } finally {
      Date.now = now;
      await pipeline.close();
    }
    return warnings;
  };
  async function bindings(name = "team-a"): Promise<Record<string, string>> {
    const { items } = await cluster.list(ROLE_BINDINGS, { namespace: name });
    return Object.fromEntries(
      (items as unknown as RoleBinding[]).map(({ metadata, roleRef, subjects = [] }) => [
        metadata.name,
        `${roleRef.name}: ${subjects.map(toName).join()}`,
      ]),
    );
  }
  const annotations = async (name: string) =>
    (await cluster.get("v1/namespaces", name))?.metadata?.annotations;

  it("give owners and members their ClusterRoles, and follow the annotations", async () => {
    await register();
    await create("v1/namespaces", namespace("team-a", belongsTo(["alice", "group:d"], ["bob"])));
    await create(ROLE_BINDINGS, roleBinding("team-a", ["zoe"]));
    await run();
    const others = { granted: "view: zoe" };
    const written = {
      "gatewright-members": "edit: bob",
      "gatewright-owners": "admin: alice,group:d",
    };
    expect(await bindings()).to.deep.equal({ ...written, ...others });
    await change(belongsTo(["carol"]));
    await run();
    expect(await bindings()).to.deep.equal({ "gatewright-owners": "admin: carol", ...others });
    await run({ clusterRoles: { owners: "tenant" } });
    expect(await bindings()).to.deep.equal({ "gatewright-owners": "tenant: carol", ...others });
    await change({});
    await run();
    expect(await bindings()).to.deep.equal(others);
  });

  it("are restored after changes by other clients, and otherwise not written again", async () => {
    await register();
    await create("v1/namespaces", namespace("team-a", belongsTo(["alice"], ["bob"])));
    await run();
    const versions = async () =>
      (await cluster.list(ROLE_BINDINGS)).items.map(({ metadata }) => metadata?.resourceVersion);
    const before = await versions();
    await run();
    expect(await versions()).to.deep.equal(before);
    const expected = await bindings();
    const foreign = roleBinding("team-a", ["eve"], { name: "gatewright-owners", role: "admin" });
    await cluster.update(ROLE_BINDINGS, foreign, { fieldManager });
    await cluster.delete(ROLE_BINDINGS, "gatewright-members", { namespace: "team-a" });
    await run();
    expect(await bindings()).to.deep.equal(expected);
  });

  it("are not written before all API servers call the registered webhooks", async () => {
    await create("v1/namespaces", namespace("team-a", belongsTo(["eve"])));
    await run();
    expect(await bindings()).to.deep.equal({});
    await register();
    await reconcile(namespaceTenancy(), { cluster });
    expect(await bindings()).to.deep.equal({});
  });

  it("restore the owners after a time without registered webhooks", async () => {
    const old = { creationTimestamp: "2026-01-01T00:00:00Z" };
    const forged = { name: "gatewright-owners", role: "system:basic-user" };
    const withOldRole = { name: "gatewright-owners", kind: "Role", role: "admin" };
    cluster = createCluster(
      // While the webhooks were not registered, eve has changed or created these namespaces.
      namespace("team-a", { ...belongsTo(["eve"]), [CREATOR]: "eve" }, old),
      namespace("claimed", belongsTo(["eve"], ["mallory"]), old),
      namespace("with-a-role", belongsTo(["eve"]), old),
      namespace("unowned", {}, old),
      roleBinding("team-a", ["alice"], { name: "gatewright-owners", role: "admin" }),
      roleBinding("team-a", ["bob"], { name: "gatewright-members", role: "edit" }),
      roleBinding("claimed", ["eve"], forged),
      roleBinding("with-a-role", ["eve"], withOldRole),
    );
    await register();
    await create("v1/namespaces", namespace("new", belongsTo(["eve"])));
    await run();

    expect(await annotations("team-a")).to.deep.equal({
      ...belongsTo(["alice"], ["bob"]),
      [CREATOR]: "",
    });
    expect(await bindings()).to.deep.equal({
      ...{ "gatewright-members": "edit: bob", "gatewright-owners": "admin: alice" },
    });
    // These namespaces have no owner until an administrator adds one.
    expect(await annotations("claimed")).to.deep.equal({ [OWNERS]: "", [MEMBERS]: "" });
    expect(await bindings("claimed")).to.deep.equal({});
    expect((await annotations("with-a-role"))?.[OWNERS]).to.equal("");
    expect(await annotations("unowned")).to.deep.equal({});
    expect(await bindings("new")).to.deep.equal({ "gatewright-owners": "admin: eve" });
    const registered = await cluster.get(CONFIGURATIONS, "gatewright");
    expect(registered?.metadata?.annotations?.[CHECKED]).to.include(registered?.metadata?.uid);
  });

  it("restore a creator only if he is an owner or a provisioner", async () => {
    const noted = { "of-eve": "dave", handed: "alice", "of-portal": "portal", "of-group": "dave" };
    const owners = { "of-group": ["group:devs"], handed: ["alice", "bob"] } as Record<
      string,
      string[]
    >;
    const annotated = Object.entries(noted).map(([name, creator]) => {
      const subjects = owners[name] ?? ["group:devs", "eve"];
      const binding = roleBinding(name, subjects, { name: "gatewright-owners", role: "admin" });
      const annotations = { [CREATOR]: creator };
      return [
        namespace(name, { ...belongsTo(subjects), ...annotations }),
        { ...binding, metadata: { ...binding.metadata, annotations } },
      ];
    });
    cluster = createCluster(...annotated.flat());
    await register();
    await run({ provisioners: ["portal"] });
    const found = Object.keys(noted).map(async (name) => (await annotations(name))?.[CREATOR]);
    expect(await Promise.all(found)).to.deep.equal(["eve", "alice", "portal", ""]);
  });

  it("log which namespaces lose their owners or have owner references, with a command only for valid owners", async () => {
    const old = { creationTimestamp: "2026-01-01T00:00:00Z" };
    const ownerReferences = [{ apiVersion: "example.com/v1", kind: "Later", name: "a", uid: "1" }];
    cluster = createCluster(
      namespace("first", {}, { ...old, ownerReferences }),
      namespace("valid", belongsTo(["eve"]), old),
      namespace("wrong", { [OWNERS]: "eve" }, old),
    );
    await register();
    const warnings = await run();
    // `object` is the namespace that the server reconciles, and not the one in the message.
    expect(warnings.filter(({ object }) => object !== undefined)).to.deep.equal([]);
    const find = (name: string) => warnings.find(({ namespace }) => namespace === name);
    const hint = "run the command";
    expect(find("valid")?.["command"]).to.include("annotate namespace valid");
    expect(find("valid")?.["message"]).to.include(hint);
    expect(find("wrong")).to.have.property("command", undefined);
    expect(find("wrong")?.["message"]).to.not.include(hint);
    expect(warnings.map(({ namespaces }) => namespaces)).to.deep.include(["first"]);
  });

  it("are written only from annotations that users could not write before the plugin was enforced", async () => {
    const created = "2026-01-01T00:00:00Z";
    const kind = "ValidatingWebhookConfiguration";
    const apiVersion = "admissionregistration.k8s.io/v1";
    const metadata = { name: "gatewright", creationTimestamp: created };
    const webhooks = [{ name: "plugins.gatewright.dev" }];
    const forged = { ...belongsTo(["eve's"]), [CREATOR]: "eve" };
    cluster = createCluster(
      { apiVersion, kind, metadata, webhooks } as KubernetesObject,
      namespace("old", forged, { creationTimestamp: "2026-02-01T00:00:00Z" }),
      namespace("new", belongsTo(["alice"]), { creationTimestamp: "2026-03-02T00:00:00Z" }),
    );
    const setTimes = (times: object) =>
      cluster.apply(
        CONFIGURATIONS,
        {
          ...{ apiVersion, kind },
          metadata: {
            name: "gatewright",
            annotations: { [ENFORCED_SINCE]: JSON.stringify(times) },
          },
        },
        { fieldManager },
      );
    await setTimes({ "plugins.gatewright.dev/other": created });
    await run();
    expect([await bindings("old"), await bindings("new")]).to.deep.equal([{}, {}]);
    expect(await annotations("old")).to.deep.equal(forged);

    await setTimes({ "plugins.gatewright.dev/namespace-tenancy": "2026-03-01T00:00:00Z" });
    await run();
    expect(await bindings("old")).to.deep.equal({});
    expect(await annotations("old")).to.deep.equal({ [OWNERS]: "", [CREATOR]: "" });
    expect(await bindings("new")).to.deep.equal({ "gatewright-owners": "admin: alice" });

    // The plugin was removed and added again, and eve has used the time between.
    await change({ ...belongsTo(["eve"]), [CREATOR]: "eve" }, "new");
    await setTimes({ "plugins.gatewright.dev/namespace-tenancy": "2026-04-01T00:00:00Z" });
    await run();
    expect((await annotations("new"))?.[OWNERS]).to.equal('["alice"]');
    expect(await bindings("new")).to.deep.equal({ "gatewright-owners": "admin: alice" });
  });

  it("are not written from the annotations of a namespace that the registered webhook still excludes", async () => {
    const created = { creationTimestamp: "2026-02-01T00:00:00Z" };
    cluster = createCluster(namespace("calico", belongsTo(["alice"]), created));
    const registerSince = (since: string, values: string[]) => {
      const excluded = { key: "kubernetes.io/metadata.name", operator: "NotIn", values };
      const times = JSON.stringify({ "plugins.gatewright.dev/namespace-tenancy": since });
      const configuration = {
        apiVersion: "admissionregistration.k8s.io/v1",
        kind: "ValidatingWebhookConfiguration",
        metadata: { name: "gatewright", annotations: { [ENFORCED_SINCE]: times } },
        webhooks: [
          { name: "plugins.gatewright.dev", namespaceSelector: { matchExpressions: [excluded] } },
        ],
      };
      return cluster.apply(CONFIGURATIONS, configuration, { fieldManager });
    };
    await registerSince("2026-03-01T00:00:00Z", ["calico", "istio"]);
    await run();
    // The new version of the server has no exclusion, and registers its webhooks after the rollout.
    await change(belongsTo(["eve"]), "calico");
    await run();
    expect(await bindings("calico")).to.deep.equal({});

    await registerSince(new Date(Date.now() + 2_000).toISOString(), ["istio"]);
    await run();
    expect(await bindings("calico")).to.deep.equal({});
    expect(await annotations("calico")).to.deep.equal({ [OWNERS]: "" });
  });

  it("are written although the API server refuses to restore the owners of another namespace", async () => {
    const old = { creationTimestamp: "2026-01-01T00:00:00Z" };
    const names = ["full", "team-a"];
    cluster = createCluster(
      ...names.map((name) => namespace(name, belongsTo(["eve"]), old)),
      ...names.map((name) =>
        roleBinding(name, ["alice"], { name: "gatewright-owners", role: "admin" }),
      ),
    );
    const { apply } = cluster;
    cluster.apply = async (resource, object, options) => {
      if (object.metadata?.name === "full") {
        throw Object.assign(new Error("etcdserver: request is too large"), { status: 500 });
      }
      return apply(resource, object, options);
    };
    await register();
    await create("v1/namespaces", namespace("new", belongsTo(["alice"])));
    await run();
    expect(await bindings("full")).to.deep.equal({ "gatewright-owners": "admin: alice" });
    expect((await annotations("team-a"))?.[OWNERS]).to.equal('["alice"]');
    expect(await bindings("new")).to.deep.equal({ "gatewright-owners": "admin: alice" });
  });

  it("of removed members are deleted even if the API server refuses the RoleBinding of the owners", async () => {
    await register();
    await create("v1/namespaces", namespace("team-a", belongsTo(["alice"], ["bob"])));
    await run();
    await change(belongsTo(["carol"]));
    const { apply } = cluster;
    cluster.apply = async (resource, object, options) => {
      if (resource === ROLE_BINDINGS) throw new Error("refused");
      return apply(resource, object, options);
    };
    await run().catch(() => {});
    expect(await bindings()).to.deep.equal({ "gatewright-owners": "admin: alice" });
  });

  it("give nobody access to a reserved namespace", async () => {
    await register();
    await create("v1/namespaces", namespace("kube-public", belongsTo(["eve"])));
    await run();
    expect(await bindings("kube-public")).to.deep.equal({});
  });
});
