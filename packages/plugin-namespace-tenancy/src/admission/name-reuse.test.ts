import { type ClusterConnection, ClusterError, type KubernetesObject } from "@gatewright/core";
import {
  admit,
  createFakeCluster,
  createPipeline,
  creates,
  deletes,
  type Pipeline,
  reconcile,
  updates,
} from "@gatewright/testing";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { belongsTo, MEMBERS, namespace, OWNERS } from "../../test/objects.ts";
import namespaceTenancy from "../index.ts";
import { LEASES, ROLE_BINDINGS } from "../reads.ts";
import type { RoleBinding } from "../role-bindings.ts";

const NAMESPACES = "v1/namespaces";
const CONSENT = "gatewright.dev/reuse-name";
const ASK = "ask an administrator";
const options = { fieldManager: "test" };
const plugin = namespaceTenancy({
  allowedNames: ["team-*"],
  administrators: ["root"],
  provisioners: ["argo", "flux"],
  controllers: ["operator"],
});

describe("reusing the name of a namespace", () => {
  let store: ClusterConnection;
  let cluster: ClusterConnection;
  let pipeline: Pipeline;
  let leaseStatus: number | undefined;
  let isReconciling: boolean;
  /** Accepts the tenants of the namespace that was deleted last. */
  let consent: Record<string, string>;

  beforeEach(async () => {
    leaseStatus = undefined;
    isReconciling = true;
    store = createFakeCluster({});
    const get: ClusterConnection["get"] = (resource, name, ...args) =>
      resource === LEASES && name.includes(".team-") && leaseStatus !== undefined
        ? Promise.reject(new ClusterError("no Leases", { status: leaseStatus, reason: "Forbidden" }))
        : store.get(resource, name, ...args);
    cluster = { ...store, get };
    pipeline = await createPipeline({
      webhooks: { "tenancy.example.com": { plugins: [plugin] } },
      cluster,
      reconcile: false,
    });
  });
  afterEach(async () => {
    await pipeline.close();
    await store.close();
  });

  const settle = async () => isReconciling && (await reconcile(plugin, { cluster }));
  const read = async (name: string) => (await store.get(NAMESPACES, name)) as KubernetesObject;
  const as = (username: string) => ({
    user: { username, groups: ["everyone", ...(["alice", "bob"].includes(username) ? ["platform"] : [])] },
  });

  /** Creates a namespace if the plugin allows it. Returns the denial, or "". */
  async function create(user: string, annotations = {}, name = "team-a"): Promise<string> {
    const { allowed, status, object } = await admit(pipeline, creates(namespace(name, annotations), as(user)));
    if (!allowed) return status?.message ?? "denied";
    const stored = await store.create(NAMESPACES, object as KubernetesObject, options);
    // The fake cluster assigns another uid than the one that was reviewed, so approve that one too.
    const blank = { ...stored, metadata: { ...stored.metadata, annotations: {} } };
    await admit(pipeline, updates(blank, stored, as("root")));
    await settle();
    return "";
  }

  async function annotate(user: string, annotations: Record<string, string>): Promise<void> {
    const before = await read("team-a");
    const metadata = { ...before.metadata, annotations: { ...before.metadata?.annotations, ...annotations } };
    const { allowed, status } = await admit(pipeline, updates(before, { ...before, metadata }, as(user)));
    expect(allowed, status?.message).to.equal(true);
    await store.update(NAMESPACES, { ...before, metadata }, options);
    await settle();
  }

  async function remove(name = "team-a"): Promise<void> {
    const stored = await read(name);
    consent = { [CONSENT]: stored.metadata?.uid ?? "" };
    expect((await admit(pipeline, deletes(stored, as("root")))).allowed).to.equal(true);
    await store.delete(NAMESPACES, name, {});
    await settle();
  }

  for (const [user, annotations] of [
    ["alice", {}],
    ["alice", belongsTo(["group:platform"])],
    ["system:serviceaccount:ci:deployer", {}],
    ["argo", belongsTo(["alice"], ["argo"])],
    ["root", belongsTo(["alice", "bob"])],
    ["root", {}],
    ["operator", {}],
  ] as const) {
    it(`keeps a name for ${user} with ${JSON.stringify(annotations)}, and from a stranger`, async () => {
      for (let round = 0; round < 3; round++) {
        expect(await create(user, annotations)).to.equal("");
        expect(await create("eve")).to.include('namespaces "team-a" already exists');
        await remove();
        const denial = await create("eve", consent);
        expect(denial).to.include(ASK).and.not.include(consent[CONSENT]).and.not.include(user.replace("root", "?"));
      }
    });
  }

  it("lets each first owner recreate a name, after any change of the other tenants", async () => {
    await create("argo", belongsTo(["alice", "group:platform"], ["carol"]));
    await annotate("alice", { [MEMBERS]: '["dave"]' });
    await remove();
    expect(await create("dave", consent)).to.include(ASK);
    expect(await create("bob", belongsTo(["group:platform"]))).to.equal("");
  });

  it("keeps a tenant's name from administrators, controllers and provisioners, until they consent", async () => {
    await create("alice");
    await remove();
    for (const user of ["root", "operator"]) expect(await create(user)).to.include(`${CONSENT}: "${consent[CONSENT]}"`);
    expect(await create("argo", { ...belongsTo(["bob"]), ...consent })).to.include(ASK);
    expect(await create("root", { ...belongsTo(["bob"]), ...consent })).to.equal("");
    await remove();
    expect(await create("alice", consent)).to.include(ASK);
    expect(await create("bob")).to.equal("");
  });

  it("keeps an administrator's name outside allowedNames from a provisioner's tenants", async () => {
    await create("root", {}, "monitoring");
    await remove("monitoring");
    expect(await create("argo", belongsTo(["bob"]), "monitoring")).to.include(ASK);
  });

  it("asks an owner whom another one added to consent, once", async () => {
    await create("eve");
    await annotate("eve", belongsTo(["eve", "bob"]));
    await remove();
    expect(await create("bob")).to.include('former tenants, such as "eve"');
    expect(await create("argo", belongsTo(["bob"]))).to.include(CONSENT);
    expect(await create("bob", consent)).to.equal("");
    await remove();
    expect(await create("bob")).to.equal("");
  });

  it("doesn't treat a stranger as an owner because they share a group with the former one", async () => {
    await create("eve", belongsTo(["eve", "group:everyone"]));
    await remove();
    expect(await create("bob")).to.include('former tenants, such as "eve"');
  });

  it("lets a creator who still owns a namespace through a group recreate it, with or without the group", async () => {
    await create("alice", belongsTo(["group:platform"]));
    await remove();
    expect(await create("alice")).to.equal("");
    await annotate("alice", belongsTo(["group:platform"]));
    await remove();
    expect(await create("alice", belongsTo(["group:platform"]))).to.equal("");
  });

  for (const owners of ['["bob"]', ""]) {
    it(`keeps a name from its creator after its owners have become '${owners}'`, async () => {
      await create("alice");
      await annotate("root", { [OWNERS]: owners });
      await remove();
      expect(await create("alice", consent)).to.include(ASK);
    });
  }

  it("counts the owners that an administrator assigns to an unowned namespace as its first", async () => {
    await create("root");
    await annotate("root", belongsTo(["alice"]));
    await remove();
    expect(await create("alice")).to.equal("");
  });

  it("lets a provisioner reuse a name for the same tenants in any role, but not for a shared owner", async () => {
    await create("argo", belongsTo(["eve", "group:platform"], ["carol"]));
    await annotate("eve", { [MEMBERS]: '["carol","dave"]' });
    await remove();
    for (const owners of [["bob"], ["bob", "eve", "carol"], ["eve"]]) {
      expect(await create("argo", belongsTo([...owners, "group:platform"])), owners.join()).to.include(CONSENT);
    }
    expect(await create("flux", { ...belongsTo(["bob"]), ...consent })).to.include(ASK);
    expect(await create("flux", belongsTo(["carol", "group:platform"], ["eve"]))).to.equal("");
  });

  it("ignores a consent that doesn't name the last Namespace", async () => {
    await create("alice");
    await remove();
    const earlier = consent;
    await create("alice");
    await remove();
    for (const value of ["true", "", earlier[CONSENT]]) {
      expect(await create("root", { [CONSENT]: value })).to.include("others have used this name");
    }
  });

  it("records a namespace that is deleted while no replica reconciles", async () => {
    isReconciling = false;
    await create("root");
    await remove();
    expect(await create("eve")).to.include(ASK);
  });

  it("records the first owner before a change, while no replica reconciles", async () => {
    isReconciling = false;
    await create("eve");
    await annotate("eve", belongsTo(["eve", "group:everyone"]));
    await remove();
    expect(await create("bob", belongsTo(["group:everyone"]))).to.include(CONSENT);
  });

  it("doesn't count an owner as first who was added before the name had a record", async () => {
    await create("eve");
    await annotate("eve", belongsTo(["eve", "bob"]));
    await store.delete(LEASES, "gatewright-name.team-a", { namespace: "gatewright-system" });
    await remove();
    expect(await create("bob")).to.include(CONSENT);
    expect(await create("eve")).to.equal("");
  });

  it("counts all owners as first if a provisioner has listed itself too", async () => {
    await create("argo", belongsTo(["argo", "alice"]));
    await remove();
    expect(await create("alice")).to.equal("");
  });

  it("lets a tenant add the service account of a deleted namespace only if no stranger can recreate it", async () => {
    const withAccount = { [MEMBERS]: '["system:serviceaccount:team-ci:deployer"]' };
    await create("eve", {}, "team-ci");
    await create("alice", withAccount);
    await remove("team-ci");
    expect(await create("bob", withAccount, "team-b")).to.include("others can create it again");
    expect(await create("eve", withAccount, "team-e")).to.equal("");
    expect(await create("argo", { ...belongsTo(["bob"]), ...withAccount }, "team-b")).to.equal("");
    // An account that is already listed stays, and its namespace can come back.
    await annotate("alice", belongsTo(["alice", "carol"]));
    expect(await create("eve", {}, "team-ci")).to.equal("");
  });

  it("takes no name for a request that isn't stored", async () => {
    const forged = namespace("team-a", belongsTo(["eve"]), { uid: "1", creationTimestamp: "2027-01-01T00:00:00Z" });
    await admit(pipeline, creates(namespace("team-a"), as("eve")));
    await admit(pipeline, deletes(forged, as("root")));
    await settle();
    expect(await create("alice")).to.equal("");
    await admit(pipeline, deletes(forged, as("root")));
    isReconciling = false;
    await store.delete(NAMESPACES, "team-a", {});
    expect(await create("alice")).to.equal("");
  });

  it("keeps the namespace of a listed service account from users who would gain access through it", async () => {
    const owners = ["alice", "group:system:serviceaccounts:team-cd"];
    const members = '["bob","system:serviceaccount:team-ci:deployer","system:serviceaccount:\\u0074eam-qa:a"]';
    await create("root", { ...belongsTo(owners), [MEMBERS]: members });
    const denial = 'would have more access to namespace "team-a"';
    for (const name of ["team-ci", "team-cd", "team-qa"]) expect(await create("eve", {}, name)).to.include(denial);
    expect(await create("argo", { "openshift.io/requester": "eve" }, "team-ci")).to.include(denial);
    expect(await create("bob", {}, "team-cd")).to.include(denial);
    expect(await create("eve", {}, "team-c")).to.equal("");
    expect(await create("bob", {}, "team-ci")).to.equal("");
    expect(await create("alice", {}, "team-cd")).to.equal("");
    expect(await create("argo", belongsTo(["carol"]), "team-qa")).to.equal("");
  });

  describe("without access to the records", () => {
    const listSubjects = async () =>
      ((await store.list(ROLE_BINDINGS)).items as unknown as RoleBinding[]).flatMap(({ subjects }) =>
        subjects?.map(({ name }) => name),
      );
    const expectFailure = (promise: Promise<unknown>) => promise.then(() => expect.fail("no error"), String);

    it("names the remedy, and still allows deletions", async () => {
      await create("alice");
      leaseStatus = 403;
      expect(await create("bob", {}, "team-b")).to.include("regenerate and apply its manifests");
      isReconciling = false;
      await remove();
    });

    it("gives nobody access to a new namespace", async () => {
      isReconciling = false;
      await create("alice");
      leaseStatus = 500;
      expect(await expectFailure(reconcile(plugin, { cluster }))).to.include("no Leases");
      expect(await listSubjects()).to.deep.equal([]);
    });

    it("still revokes a member's access", async () => {
      await create("alice", belongsTo(["alice"], ["bob"]));
      leaseStatus = 403;
      expect(await expectFailure(annotate("alice", { [MEMBERS]: "[]" }))).to.include("no Leases");
      expect(await listSubjects()).to.deep.equal(["alice"]);
    });
  });
});
