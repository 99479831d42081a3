import { definePlugin } from "@gatewright/core";
import { admit, createPipeline, creates, deletes, type Pipeline, PluginTester, updates } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { belongsTo, CREATOR, createCluster, MEMBERS, namespace, OWNERS } from "../../test/objects.ts";
import namespaceTenancy from "../index.ts";

const bob = { user: "bob" };
const carol = { user: "carol" };
const root = { user: "root", groups: ["system:masters"] };
const createdNamespace = (creator: string, owners: string[], members?: string[]) =>
  namespace("team-a", { ...belongsTo(owners, members), [CREATOR]: creator });
const owned = (owners: string[], members?: string[]) => namespace("team-a", belongsTo(owners, members));
const bare = namespace("team-a");
/** The API server omits an empty map of annotations. */
const unannotated = { ...bare, metadata: { name: "team-a" } };
const privileged = { "pod-security.kubernetes.io/enforce": "privileged" };
/** With this entry, the plugin's next server-side apply would remove a label. */
const forgedEntry = {
  manager: "gatewright-namespace-tenancy",
  operation: "Apply",
  apiVersion: "v1",
  fieldsV1: { "f:metadata": { "f:labels": { "f:pod-security.kubernetes.io/enforce": {} } } },
};
/** Returns a namespace of alice, in which the plugin has set these fields of the metadata. */
const withManaged = (fields: object) =>
  namespace("team-a", belongsTo(["alice"]), {
    managedFields: [{ ...forgedEntry, fieldsV1: { "f:metadata": fields } }],
  });
const generated = { apiVersion: "v1", kind: "Namespace", metadata: { generateName: "team-" } };
const expectOwnerAndCreator = (name: string) => (object: { metadata: { annotations?: Record<string, string> } }) => {
  const found = JSON.stringify(object.metadata.annotations);
  const desired = JSON.stringify({ [OWNERS]: JSON.stringify([name]), [CREATOR]: name });
  if (found !== desired) throw new Error(`${found} instead of ${desired}`);
};

describe("namespace-tenancy: namespaceSelectors of the server's webhooks", () => {
  const nameLabel = "kubernetes.io/metadata.name";
  const other = definePlugin({
    name: "other",
    validate: { on: { "v1/pods": ["CREATE"] }, handle() {} },
  });
  const select = (key: string, values: string[]) => ({
    matchExpressions: [{ key, operator: "NotIn" as const, values }],
  });
  const withLabels = (labels: Record<string, string>, name = "team-a") =>
    namespace(
      name,
      { ...belongsTo(["alice"]), [CREATOR]: "alice" },
      {
        labels: { [nameLabel]: name, ...labels },
      },
    );
  const withPipeline = async <T>(use: (pipeline: Pipeline) => Promise<T>) => {
    const cluster = createCluster();
    const plugins = [other()];
    const tenancy = { plugins: [namespaceTenancy({ allowedNames: ["*"] })], allowExclusions: true };
    const webhooks = {
      "tenancy.example.com": { ...tenancy, namespaceSelector: select(nameLabel, ["calico"]) },
      "a.example.com": { plugins, namespaceSelector: select("unsafe", ["true"]) },
      "b.example.com": { plugins, namespaceSelector: { matchLabels: { guarded: "true" } } },
    };
    const pipeline = await createPipeline({ webhooks, cluster, reconcile: false });
    const result = await use(pipeline);
    await pipeline.close();
    await cluster.close();
    return result;
  };
  const review = async (request: Parameters<typeof admit>[1]) => {
    const { allowed, status } = await withPipeline((pipeline) => admit(pipeline, request));
    return allowed ? "allowed" : status?.message;
  };

  it("lets only administrators change the labels that a selector uses", async () => {
    const guarded = withLabels({ guarded: "true" });
    expect(await review(updates(guarded, withLabels({})))).to.include("labels[guarded]");
    expect(await review(creates(withLabels({ unsafe: "true" })))).to.include("labels[unsafe]");
    expect(await review(updates(guarded, withLabels({}), root))).to.equal("allowed");
    const changed = withLabels({ guarded: "true", plan: "small" });
    expect(await review(updates(guarded, changed))).to.equal("allowed");
    expect(await review(creates(withLabels({ plan: "small" })))).to.equal("allowed");
  });

  it("reserves the names of excluded namespaces", async () => {
    const request = creates(withLabels({}, "calico"));
    // The API server does not send this request, which is why the plugin must not trust the owners of such a namespace.
    expect(await review(request)).to.equal("allowed");
    const outcome = await withPipeline(async ({ reviewers }) =>
      reviewers.get("/validate/tenancy.example.com")?.review(request),
    );
    expect(outcome?.denials[0]?.message).to.include("reserved");
  });
});

PluginTester.run("namespace-tenancy: new namespaces", namespaceTenancy, {
  config: { allowedNames: ["*"] },
  cluster: () => createCluster(),
  patches: [
    { name: "a namespace without annotations", request: creates(bare), object: expectOwnerAndCreator("alice") },
    {
      name: "a namespace with the finalizer that the API server adds",
      request: creates({ ...bare, spec: { finalizers: ["kubernetes"] } }),
      object: expectOwnerAndCreator("alice"),
    },
    {
      name: "a namespace with generateName",
      request: creates(generated),
      object: expectOwnerAndCreator("alice"),
    },
    {
      name: "a namespace of a provisioner, for the user in the annotation openshift.io/requester",
      config: { allowedNames: ["*"], provisioners: ["openshift"] },
      request: creates(namespace("team-a", { "openshift.io/requester": "bob" }), {
        user: "openshift",
      }),
      object: ({ metadata }) =>
        expect(metadata.annotations).to.include({ [OWNERS]: '["bob"]', [CREATOR]: "openshift" }),
    },
    {
      name: "a namespace of a provisioner without a requester",
      config: { allowedNames: ["*"], provisioners: ["portal"] },
      request: creates(unannotated, { user: "portal" }),
      object: expectOwnerAndCreator("portal"),
    },
    {
      name: "a namespace of a controller that is also a provisioner, with a creator but no owner",
      config: { allowedNames: ["*"], provisioners: ["flux"], controllers: ["flux"] },
      request: creates(bare, { user: "flux" }),
      object: ({ metadata }) => expect(metadata.annotations).to.deep.equal({ [CREATOR]: "flux" }),
    },
    {
      name: "a namespace of a service account",
      request: creates(bare, { serviceAccount: "ci:deployer" }),
      object: expectOwnerAndCreator("system:serviceaccount:ci:deployer"),
    },
  ],
  allows: [
    { name: "a namespace with the user as the owner", request: creates(createdNamespace("alice", ["alice"])) },
    {
      name: "a namespace that belongs to a group of the user",
      request: creates(createdNamespace("alice", ["group:devs"]), { groups: ["devs"] }),
    },
    {
      name: "a namespace without an owner by an administrator, with a warning",
      request: creates(bare, root),
      warnings: [
        'namespace "team-a" has no owner, because an administrator created it; to add an owner: ' +
          `kubectl annotate namespace team-a '${OWNERS}=["<user>"]'`,
      ],
    },
    {
      name: "an invalid name by an administrator, which stays out of the warning's command",
      request: creates(namespace("x;touch pasted"), root),
      warnings: [/: kubectl annotate namespace NAME '/],
    },
    {
      name: "a namespace without an owner by a controller",
      request: creates(bare, { user: "system:kube-controller-manager" }),
    },
    {
      name: "a namespace with protected labels by a controller that owns it",
      config: { allowedNames: ["*"], controllers: ["flux"] },
      request: creates(namespace("team-a", belongsTo(["flux"]), { labels: privileged }), { user: "flux" }),
    },
    {
      name: "a namespace with 100 members",
      request: creates(
        createdNamespace(
          "alice",
          ["alice"],
          Array.from({ length: 100 }, () => "bob"),
        ),
      ),
    },
    {
      name: "a namespace with 8,192 characters of members",
      request: creates(createdNamespace("alice", ["alice"], ["x".repeat(8_188)])),
    },
    {
      name: "a namespace for other owners by a provisioner",
      config: { allowedNames: ["*"], provisioners: ["portal"] },
      request: creates(createdNamespace("portal", ["bob"]), { user: "portal" }),
    },
  ],
  denies: [
    {
      name: "a namespace for another owner",
      request: creates(owned(["bob"])),
      message: 'user "alice" may not create namespace "team-a" for other owners (bob)',
      field: `metadata.annotations[${OWNERS}]`,
    },
    {
      name: "a namespace for a group with the user's name",
      request: creates(owned(["group:alice"])),
      message: /\(group:alice\)/,
    },
    {
      name: "a namespace with another creator",
      request: creates(createdNamespace("bob", ["alice"])),
      message: /creator\] of namespace "team-a": only an administrator can/,
    },
    {
      name: "a namespace whose members are objects instead of names",
      request: creates(namespace("team-a", { ...belongsTo(["alice"]), [MEMBERS]: '[{"a":"b"}]' })),
      message: /it must be a list of names, such as/,
    },
    {
      name: "a namespace with more than 100 members",
      request: creates(
        createdNamespace(
          "alice",
          ["alice"],
          Array.from({ length: 101 }, () => "bob"),
        ),
      ),
      message: /it has 101 names, but at most 100 are allowed/,
    },
    {
      name: "a namespace with more than 8,192 characters of members",
      request: creates(createdNamespace("alice", ["alice"], ["x".repeat(8_192)])),
      message: /members is invalid: it has 8196 characters, but at most 8192 are allowed/,
    },
    {
      name: "a namespace for another owner by a controller that is not a provisioner",
      request: creates(namespace("team-a", belongsTo(["bob"])), { user: "system:kube-controller-manager" }),
      message: /may not create namespace "team-a" for other owners/,
    },
    {
      name: "a namespace with members but no owner by a controller",
      request: creates(namespace("team-a", { [MEMBERS]: '["bob"]' }), {
        user: "system:kube-controller-manager",
      }),
      message: /owners is invalid: it is missing/,
    },
    {
      name: "a namespace with a member whose name has a control character",
      request: creates(createdNamespace("alice", ["alice"], ["a\u007f"])),
      message: /members is invalid: ".*" is not a valid user or group/,
    },
    {
      name: "a namespace with a member whose name is empty",
      request: creates(createdNamespace("alice", ["alice"], [""])),
      message: /members is invalid: it must be a list of names/,
    },
    {
      name: "a namespace with a group whose name is empty",
      request: creates(createdNamespace("alice", ["alice"], ["group:"])),
      message: /members is invalid: "group:" is not a valid user or group/,
    },
    {
      name: "a namespace with an empty annotation for its owners",
      request: creates(namespace("team-a", { [OWNERS]: "" })),
      message: /annotation tenancy.gatewright.dev\/owners is missing/,
    },
    {
      name: "a namespace of a user without a name",
      request: creates(bare, { user: "" }),
      message: 'user "" cannot own a namespace',
    },
    {
      name: "a namespace of a user whose name begins with group:",
      request: creates(bare, { user: "group:devs" }),
      message: 'user "group:devs" cannot own a namespace',
    },
    {
      name: "a namespace of an anonymous user",
      request: creates(bare, { user: "system:anonymous" }),
      message: /system:anonymous cannot be an owner or a member/,
    },
    {
      name: "a namespace with an unknown label tenancy.gatewright.dev/x",
      request: creates(namespace("team-a", {}, { labels: { "tenancy.gatewright.dev/x": "y" } })),
      message: /metadata.labels\[tenancy.gatewright.dev\/x\] .* only an administrator can/,
    },
    {
      name: "a namespace with protected labels",
      request: creates(namespace("team-a", {}, { labels: { "pod-security.kubernetes.io/enforce": "privileged" } })),
      message: /may not change metadata.labels\[pod-security.kubernetes.io\/enforce\]/,
    },
    {
      name: "a namespace with finalizers",
      request: creates(namespace("team-a", {}, { finalizers: ["example.com/stay"] })),
      message: /may not change metadata.finalizers/,
    },
    {
      name: "a namespace with another finalizer in its spec",
      request: creates({ ...bare, spec: { finalizers: ["kubernetes", "example.com/stay"] } }),
      message: /may not change spec.finalizers/,
    },
  ],
});

const change = (annotations: Record<string, string>, facts: object = {}, before = owned(["alice"], ["carol"])) =>
  updates(before, namespace("team-a", annotations), facts);
const nobodys = namespace("team-a", { [OWNERS]: "[]" });

const keepsOwners = [/^namespace "team-a" keeps its owners and members, although the update omits/];
const removesCarol = /can outlast this change: .* carol$/;

PluginTester.run("namespace-tenancy: existing namespaces", namespaceTenancy, {
  config: { allowedNames: ["*"] },
  cluster: () => createCluster(),
  patches: [
    {
      name: "an update without annotations: the owners and members stay",
      request: updates(createdNamespace("ann", ["alice"], ["carol"]), namespace("team-a", { a: "b" })),
      object: namespace("team-a", {
        a: "b",
        ...createdNamespace("ann", ["alice"], ["carol"]).metadata.annotations,
      }),
      warnings: keepsOwners,
    },
    {
      name: "an update with only members: the owners stay",
      request: change({ [MEMBERS]: '["bob"]' }),
      object: namespace("team-a", belongsTo(["alice"], ["bob"])),
      warnings: [...keepsOwners, removesCarol],
    },
    {
      name: "an update that omits an empty annotation for the owners: it stays, without a warning",
      request: updates(namespace("team-a", { [OWNERS]: "" }), bare),
      object: namespace("team-a", { [OWNERS]: "" }),
    },
    {
      name: "an update with only owners: the creator stays",
      request: updates(createdNamespace("ann", ["alice"], ["carol"]), owned(["alice"])),
      object: createdNamespace("ann", ["alice"]),
      warnings: [removesCarol],
    },
  ],
  allows: [
    {
      name: "another owner, added by the owner",
      request: change(belongsTo(["alice", "bob"], ["carol"])),
    },
    {
      name: "another member, added by the owner",
      request: change(belongsTo(["alice"], ["carol", "bob"])),
    },
    {
      name: "a change of labels by a member",
      request: updates(
        owned(["alice"], ["carol"]),
        namespace("team-a", belongsTo(["alice"], ["carol"]), { labels: { a: "b" } }),
        carol,
      ),
    },
    {
      name: "a change of labels of a namespace without annotations",
      config: { allowedNames: ["*"], provisioners: ["alice"] },
      request: updates(unannotated, { ...bare, metadata: { name: "team-a", labels: { a: "b" } } }),
    },
    {
      name: "another owner, although an administrator has made everybody a member",
      request: updates(
        owned(["alice"], ["group:system:authenticated"]),
        owned(["alice", "bob"], ["group:system:authenticated"]),
      ),
    },
    {
      name: "a protected label from a controller that provisioned the namespace",
      config: { allowedNames: ["*"], provisioners: ["flux"], controllers: ["flux"] },
      request: updates(
        createdNamespace("flux", ["bob"]),
        namespace("team-a", { ...belongsTo(["bob"]), [CREATOR]: "flux" }, { labels: privileged }),
        { user: "flux" },
      ),
    },
    {
      name: "an update that keeps the plugin's managed fields",
      request: updates(
        withManaged({ "f:annotations": { "f:a": {} } }),
        withManaged({ "f:annotations": { "f:a": {} } }),
      ),
    },
    {
      name: "an update that takes over one of the plugin's managed fields",
      request: updates(withManaged({ "f:annotations": { ".": {}, "f:a": {} } }), withManaged({ "f:annotations": {} })),
    },
    {
      name: "new managed fields of another manager",
      request: updates(
        owned(["alice"]),
        namespace("team-a", belongsTo(["alice"]), { managedFields: [{ ...forgedEntry, manager: "kubectl" }] }),
      ),
    },
    {
      name: "the deletion by an owner, with a warning that kubectl would wait forever",
      request: deletes(owned(["alice"])),
      warnings: [/^if kubectl hangs .* --wait=false/],
    },
    { name: "the deletion by an administrator", request: deletes(owned(["root"]), root), warnings: [] },
    {
      name: "a change of the owners by an administrator",
      request: change(belongsTo(["bob"]), root),
      warnings: [removesCarol],
    },
    {
      name: "a new owner by an administrator, if the namespace belongs to nobody",
      request: change(belongsTo(["alice"]), root, nobodys),
    },
    {
      name: "the removal of finalizers by the namespace controller",
      request: updates(
        { ...owned(["alice"]), spec: { finalizers: ["kubernetes"] } },
        { ...owned(["alice"]), spec: {} },
        { subResource: "finalize", serviceAccount: "kube-system:namespace-controller" },
      ),
    },
    {
      name: "a change by an administrator although the owners are not JSON, with a warning",
      request: updates(namespace("team-a", { [OWNERS]: "?" }), namespace("team-a", { [OWNERS]: "?", a: "b" }), root),
      warnings: [/^namespace "team-a" is closed to all but administrators: annotation/],
    },
    {
      name: "another member, added by the provisioner that created the namespace",
      config: { allowedNames: ["*"], provisioners: ["portal"] },
      request: updates(createdNamespace("portal", ["bob"]), createdNamespace("portal", ["bob"], ["dora"]), {
        user: "portal",
      }),
    },
    {
      name: "the deletion by the provisioner that created the namespace, although it's also a member",
      config: { allowedNames: ["*"], provisioners: ["portal"] },
      request: deletes(createdNamespace("portal", ["bob"], ["portal"]), { user: "portal" }),
    },
    {
      name: "the deletion by the provisioner that created the namespace",
      config: { allowedNames: ["*"], provisioners: ["portal"] },
      request: deletes(createdNamespace("portal", ["bob"]), { user: "portal" }),
    },
  ],
  denies: [
    ...["", "status"].map((subResource) => ({
      name: `a change of the owners by another user, ${subResource === "" ? "directly" : "through namespaces/status"}`,
      request: change(belongsTo(["bob"]), { ...bob, subResource }),
      message: 'user "bob" is not a member of namespace "team-a" (owners: alice)',
    })),
    {
      name: "a change of the owners by a member",
      request: change(belongsTo(["alice", "carol"]), carol),
      message:
        'user "carol" is a member of namespace "team-a", but only owners can change its owners and members (owners: alice)',
    },
    {
      name: "a change of the owners by a service account of the namespace",
      request: change(belongsTo(["alice", "bob"]), { serviceAccount: "team-a:default" }),
      message: /only owners can change/,
    },
    {
      name: "a change of the owners by a controller",
      request: change(belongsTo(["bob"]), { serviceAccount: "kube-system:namespace-controller" }),
      message: /only an administrator can/,
    },
    {
      name: "a change of the Namespace by a kubelet",
      webhook: { disableDefaultExclusions: ["nodes"] },
      request: change(belongsTo(["bob"]), { user: "system:node:n1", groups: ["system:nodes"] }),
      message: /is not a member/,
    },
    {
      name: "the removal of the last owner",
      request: change({ [OWNERS]: "[]" }),
      message: /cannot remove the last owner of/,
    },
    {
      name: "members that are not JSON",
      request: change({ ...belongsTo(["alice"]), [MEMBERS]: "bob" }),
      message: /cannot set the owners of namespace .*: .*members is invalid: it is not valid JSON/,
    },
    {
      name: "a service account of the namespace as an owner",
      request: change(belongsTo(["alice", "system:serviceaccount:team-a:default"])),
      message: /service accounts of the namespace cannot own it/,
    },
    {
      name: "the group system:authenticated as a member",
      request: change(belongsTo(["alice"], ["group:system:authenticated"])),
      message: "group:system:authenticated cannot be an owner or a member of a namespace",
    },
    {
      name: "a new owner of a namespace without owners",
      request: change(belongsTo(["bob"]), bob, bare),
      message: /\[tenancy.gatewright.dev\/owners\] of namespace "team-a": only an administrator can/,
    },
    {
      name: "the deletion of a namespace without an owner, with unowned: closed",
      config: { allowedNames: ["*"], unowned: "closed" },
      request: deletes(bare),
      message: 'namespace "team-a" is closed to all but administrators: it has no owner',
    },
    {
      name: "a new owner of a namespace that belongs to nobody",
      request: change(belongsTo(["alice"]), {}, nobodys),
      message: 'namespace "team-a" is closed to all but administrators: it belongs to nobody',
    },
    {
      name: "new owner references of the Namespace",
      request: updates(
        owned(["alice"]),
        namespace("team-a", belongsTo(["alice"]), { ownerReferences: [{ name: "x" }] }),
      ),
      message: /may not change metadata.ownerReferences of namespace "team-a"/,
    },
    {
      name: "the removal of the finalizer kubernetes by the owner",
      request: updates(
        { ...owned(["alice"]), spec: { finalizers: ["kubernetes"] } },
        { ...owned(["alice"]), spec: {} },
        { subResource: "finalize" },
      ),
      message: /may not change spec.finalizers/,
    },
    {
      name: "the removal of a protected label by the owner",
      request: updates(
        namespace("team-a", belongsTo(["alice"]), { labels: { "quota.gatewright.dev/plan": "s" } }),
        owned(["alice"]),
      ),
      message: /may not change metadata.labels\[quota.gatewright.dev\/plan\]/,
    },
    {
      name: "a protected label of a namespace without an owner",
      request: updates(bare, namespace("team-a", {}, { labels: privileged })),
      message: /may not change metadata.labels\[pod-security.kubernetes.io\/enforce\]/,
    },
    {
      name: "a change of the plugin's managed fields",
      request: updates(owned(["alice"]), namespace("team-a", belongsTo(["alice"]), { managedFields: [forgedEntry] })),
      message: /may not change metadata.managedFields/,
    },
    {
      name: "widening one of the plugin's managed fields to its parent",
      request: updates(withManaged({ "f:annotations": { "f:a": {} } }), withManaged({ "f:annotations": {} })),
      message: /may not change metadata.managedFields/,
    },
    {
      name: "another field beside the plugin's managed fields",
      request: updates(
        withManaged({ "f:labels": { "f:a": {} } }),
        withManaged({ "f:labels": { "f:a": {}, "f:b": {} } }),
      ),
      message: /may not change metadata.managedFields/,
    },
    {
      name: "the deletion of the Namespace by a member",
      request: deletes(owned(["alice"], ["carol"]), carol),
      message: /is a member of namespace "team-a", but only owners can delete it/,
    },
    {
      name: "another member, added by a provisioner that did not create the namespace",
      config: { allowedNames: ["*"], provisioners: ["portal", "shop"] },
      request: updates(createdNamespace("portal", ["bob"]), createdNamespace("portal", ["bob"], ["dora"]), {
        user: "shop",
      }),
      message: /^user "shop" is not a member/,
    },
    {
      name: "a change of the creator",
      request: updates(createdNamespace("alice", ["alice"]), createdNamespace("portal", ["alice"])),
      message: /creator\] of namespace "team-a": only an administrator can/,
    },
  ],
});

describe("namespace-tenancy: removing owners and members", () => {
  const before = owned(["alice", "carol"], ["bob", "group:developers"]);
  async function review(after: ReturnType<typeof owned>, options: Parameters<typeof updates>[2] = {}) {
    const cluster = createCluster();
    try {
      const { allowed, warnings } = await admit(
        [namespaceTenancy({ allowedNames: ["*"] })],
        updates(before, after, options),
        {
          cluster,
        },
      );
      return { allowed, warnings };
    } finally {
      await cluster.close();
    }
  }

  for (const [action, after, names, options] of [
    ["removes an owner", owned(["alice"], ["bob", "group:developers"]), "carol", {}],
    ["makes an owner a member", owned(["alice"], ["bob", "group:developers", "carol"]), "carol", {}],
    ["replaces the members", owned(["alice", "carol"], ["dan"]), "bob, group:developers", {}],
    [
      "is an administrator who removes everybody",
      namespace("team-a", { [OWNERS]: "" }),
      "alice, carol, bob, group:developers",
      root,
    ],
  ] as const) {
    it(`says what to check if a user ${action}`, async () => {
      const warning =
        'access to namespace "team-a" can outlast this change: check the RoleBindings, service account tokens and ' +
        `workloads that were created by or for ${names}`;
      expect(await review(after, options)).to.deep.equal({ allowed: true, warnings: [warning] });
    });
  }

  it("doesn't warn if a member becomes an owner, or if a member is added", async () => {
    const after = owned(["carol", "bob", "alice"], ["group:developers", "dan"]);
    expect(await review(after)).to.deep.equal({ allowed: true, warnings: [] });
  });

  it("doesn't warn if the removal is denied", async () => {
    expect(await review(owned(["alice"], ["bob"]), bob)).to.deep.equal({ allowed: false, warnings: [] });
  });
});
