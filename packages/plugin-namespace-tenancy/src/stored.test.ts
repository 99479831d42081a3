import { mock } from "node:test";
import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { expectStandby, listApplyManagers, readStoredObjects, useStoredCluster } from "@gatewright/test-helpers/stored";
import { admit, createPipeline, creates, reconcile, updates } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import namespaceTenancy from "./index.ts";

const ROLES = "rbac.authorization.k8s.io/v1/roles";
const ROLE_BINDINGS = "rbac.authorization.k8s.io/v1/rolebindings";
const LEASES = "coordination.k8s.io/v1/leases";

const OWNERS = "tenancy.gatewright.dev/owners";
const MEMBERS = "tenancy.gatewright.dev/members";
const STORED = "tenancy.gatewright.dev/stored";
const VERSION = "tenancy.gatewright.dev/version";
const TIME = "tenancy.gatewright.dev/time";

const tenancy = () => namespaceTenancy({ allowedNames: ["team-*"] });

/** Returns the ClusterRole of each user and group in a namespace, such as `alice: admin`. */
async function listAccess(cluster: ClusterConnection, namespace: string): Promise<string[]> {
  type RoleBinding = KubernetesObject & { roleRef: { name: string }; subjects: { name: string }[] };
  const { items } = await cluster.list(ROLE_BINDINGS, { namespace });
  return (items as RoleBinding[])
    .flatMap(({ roleRef, subjects }) => subjects.map(({ name }) => `${name}: ${roleRef.name}`))
    .toSorted();
}

/** Returns those of four users who may create a ConfigMap in a namespace. */
async function listWriters(cluster: ClusterConnection, namespace: string): Promise<string[]> {
  const configMap = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "settings", namespace } };
  const writers = [];
  for (const user of ["alice", "bob", "carol", "eve"]) {
    if ((await admit([tenancy()], creates(configMap, { user }), { cluster })).allowed) writers.push(user);
  }
  return writers;
}

/**
 * Expects that the plugin has written a stored object again, as the old replicas of a rollout must read it.
 *
 * @param changes - the annotations that differ from the stored ones
 */
async function expectRewritten(
  cluster: ClusterConnection,
  resource: string,
  stored: KubernetesObject | undefined,
  changes?: object,
): Promise<void> {
  const { metadata, ...content } = stored ?? expect.fail();
  const { name = "", namespace, labels, annotations } = metadata;
  const written = await cluster.get(resource, name, { namespace });
  expect(written).to.deep.include(content);
  expect(written?.metadata?.labels).to.deep.equal(labels);
  expect(written?.metadata?.annotations ?? {}).to.deep.equal({ ...annotations, ...changes });
}

// alice created each namespace, and added bob and the group `developers` as members.
describe("namespace-tenancy's objects in format 1", () => {
  const openCluster = useStoredCluster();
  const objects = readStoredObjects("format-1/tenancy.json");
  const without = (kind: string) => objects.filter((object) => object.kind !== kind);
  // In this namespace, alice has then replaced the members by carol, and no reconciler has seen it yet.
  const changed = objects.find(({ metadata }) => metadata?.name === "team-pending") as KubernetesObject;
  const pending = objects.find(({ metadata }) => metadata?.annotations?.[STORED] === "false") as KubernetesObject;
  const ACCESS = ["alice: admin", "bob: edit", "developers: edit"];

  it("admit the owners and members, and nobody else", async () => {
    expect(await listWriters(openCluster(objects), "team-a")).to.deep.equal(["alice", "bob"]);
  });

  it("are left as they are", async () => {
    const cluster = openCluster(objects);
    const read = async () => [
      await cluster.get("v1/namespaces", "team-a"),
      (await cluster.list(ROLE_BINDINGS, { namespace: "team-a" })).items,
      (await cluster.list(ROLES, { labelSelector: "tenancy.gatewright.dev/approves=team-a" })).items,
    ];
    const before = await read();
    await reconcile(tenancy(), { cluster });
    expect(await read()).to.deep.equal(before);
  });

  it("restore deleted RoleBindings from the approval, as the same field manager", async () => {
    const cluster = openCluster(without("RoleBinding"));
    const apply = mock.method(cluster, "apply");
    await reconcile(tenancy(), { cluster });
    expect(await listAccess(cluster, "team-a")).to.deep.equal(ACCESS);
    const write = apply.mock.calls.find((call) => call.arguments[0] === ROLE_BINDINGS);
    const stored = objects.find(({ kind }) => kind === "RoleBinding");
    expect([write?.arguments[2].fieldManager]).to.deep.equal(listApplyManagers(stored));
    await expectRewritten(cluster, ROLE_BINDINGS, stored);
  });

  it("restore forged annotations from the approval", async () => {
    const cluster = openCluster(objects);
    const readAnnotations = async () => (await cluster.get("v1/namespaces", "team-a"))?.metadata?.annotations ?? {};
    const approved = await readAnnotations();
    const annotations = Object.fromEntries(Object.keys(approved).map((key) => [key, '["eve"]']));
    const forged = { apiVersion: "v1", kind: "Namespace", metadata: { name: "team-a", annotations } };
    await cluster.apply("v1/namespaces", forged, { fieldManager: "eve" });
    await reconcile(tenancy(), { cluster });
    expect(await readAnnotations()).to.deep.equal(approved);
    expect(await listAccess(cluster, "team-a")).to.deep.equal(ACCESS);
  });

  it("keep their tenants by the RoleBindings, if the approvals are lost", async () => {
    const cluster = openCluster(without("Role"));
    await reconcile(tenancy(), { cluster });
    expect(await listWriters(cluster, "team-a")).to.deep.equal(["alice", "bob"]);
  });

  it("get the same approval again, with the version of their Namespace", async () => {
    const cluster = openCluster(without("Role"));
    await reconcile(tenancy(), { cluster });
    const version = (await cluster.get("v1/namespaces", "team-a"))?.metadata?.resourceVersion;
    const stored = objects.find(({ kind }) => kind === "Role");
    await expectRewritten(cluster, ROLES, stored, { [VERSION]: version, [TIME]: new Date().toISOString() });
  });

  it("get the same pending approval for the same change", async () => {
    const annotations = { ...changed.metadata?.annotations, [MEMBERS]: '["bob","group:developers"]' };
    const before = { ...changed, metadata: { ...changed.metadata, annotations } };
    const cluster = openCluster([before, ...objects.filter((object) => object !== changed && object !== pending)]);
    const version = (await cluster.get("v1/namespaces", "team-pending"))?.metadata?.resourceVersion;
    const withVersion = (object: KubernetesObject) => ({
      ...object,
      metadata: { ...object.metadata, resourceVersion: version },
    });
    await admit([tenancy()], updates(withVersion(before), withVersion(changed), { user: "alice" }), { cluster });
    await expectRewritten(cluster, ROLES, pending, { [VERSION]: version, [TIME]: new Date().toISOString() });
  });

  it("complete a change whose approval is still pending", async () => {
    const cluster = openCluster(objects);
    await reconcile(tenancy(), { cluster });
    expect(await listAccess(cluster, "team-pending")).to.deep.equal(["alice: admin", "carol: edit"]);
    expect(await listWriters(cluster, "team-pending")).to.deep.equal(["alice", "carol"]);
    const approvals = await cluster.list(ROLES, { labelSelector: "tenancy.gatewright.dev/approves=team-pending" });
    expect(approvals.items).to.have.length(1);
  });

  it("keep a pending approval until its write is stored", async () => {
    // A fake cluster's resourceVersions start at 1,000, so move the write into its future.
    const annotations = { ...pending.metadata?.annotations, [VERSION]: "9999" };
    const later = { ...pending, metadata: { ...pending.metadata, name: "later", uid: "later", annotations } };
    const cluster = openCluster([...objects, later]);
    await reconcile(tenancy(), { cluster });
    expect(await cluster.get(ROLES, "later", { namespace: "gatewright-system" })).not.to.equal(undefined);
  });

  it("count toward a user's limit of pending approvals", async () => {
    const copies = Array.from({ length: 99 }, (_, index) => ({
      ...pending,
      metadata: { ...pending.metadata, name: `copy-${index}`, uid: `copy-${index}` },
    }));
    const cluster = openCluster([...objects, ...copies]);
    const annotations = { ...changed.metadata?.annotations, [MEMBERS]: "[]" };
    const request = updates(changed, { ...changed, metadata: { ...changed.metadata, annotations } }, { user: "alice" });
    expect((await admit([tenancy()], request, { cluster })).status?.message).to.include("too many earlier changes");
  });

  it("keep the tenants' access while a finalizer holds their namespace", async () => {
    const cluster = openCluster(objects);
    await reconcile(tenancy(), { cluster });
    expect(await listAccess(cluster, "team-terminating")).to.deep.equal(ACCESS);
  });

  it("are left to the old replica that holds the Lease", async () => {
    const cluster = openCluster(readStoredObjects("format-1/tenancy-lease.json"));
    const webhooks = { "tenancy.example.com": { plugins: [tenancy()] } };
    await expectStandby(cluster, () => createPipeline({ webhooks, cluster }));
  });
});

// argo created team-a for alice with the member bob. She added the owner carol and the member dave.
describe("namespace-tenancy's records of deleted names in format 1", () => {
  const openCluster = useStoredCluster();
  const records = readStoredObjects("format-1/tenancy-names.json");
  const consent = { "gatewright.dev/reuse-name": "9b9ac120-a7aa-4a3a-8fad-e3aa8ee4f151" };
  const toTenants = (owner: string, ...members: string[]) => ({
    [OWNERS]: JSON.stringify([owner]),
    [MEMBERS]: JSON.stringify(members),
  });

  it("are written again for the same history", async () => {
    const plugin = namespaceTenancy({ allowedNames: ["team-*"], administrators: ["root"], provisioners: ["argo"] });
    const { creationTimestamp } = records[0]?.metadata ?? {};
    const metadata = { name: "team-a", uid: consent["gatewright.dev/reuse-name"], creationTimestamp };
    const cluster = openCluster([{ apiVersion: "v1", kind: "Namespace", metadata }]);
    const first = { ...toTenants("alice", "bob"), "tenancy.gatewright.dev/creator": "argo" };
    for (const annotations of [first, { ...first, [OWNERS]: '["alice","carol"]', [MEMBERS]: '["bob","dave"]' }]) {
      const before = (await cluster.get("v1/namespaces", "team-a")) ?? expect.fail();
      const after = { ...before, metadata: { ...before.metadata, annotations } };
      await admit([plugin], updates(before, after, { user: "root" }), { cluster });
      await cluster.update("v1/namespaces", after, { fieldManager: "test" });
      await reconcile(plugin, { cluster });
    }
    await expectRewritten(cluster, LEASES, records[0]);
  });

  for (const [user, name, annotations, expected] of [
    ["alice", "team-a", {}, "allowed"],
    ["carol", "team-a", {}, 'such as "argo"'],
    ["carol", "team-a", consent, "allowed"],
    ["bob", "team-a", consent, "ask an administrator"],
    ["argo", "team-a", toTenants("alice", "bob", "dave"), "allowed"],
    ["argo", "team-a", toTenants("alice"), "others have used this name"],
    ["argo", "team-a", { ...toTenants("eve"), ...consent }, "allowed"],
    ["alice", "team-platform", {}, "ask an administrator"],
    ["root", "team-platform", {}, "allowed"],
  ] as const) {
    it(`answer ${user}'s ${name} with ${JSON.stringify(annotations)}: ${expected}`, async () => {
      const plugin = namespaceTenancy({ allowedNames: ["team-*"], administrators: ["root"], provisioners: ["argo"] });
      const namespace = { apiVersion: "v1", kind: "Namespace", metadata: { name, annotations } };
      const cluster = openCluster(records);
      const { allowed, status } = await admit([plugin], creates(namespace, { user }), { cluster });
      expect(allowed ? "allowed" : status?.message).to.include(expected);
    });
  }
});
