import { connects, creates, deletes, evicts, PluginTester, updates } from "@gatewright/testing";
import { belongsTo, configMap, createCluster, namespace, OWNERS, pod, roleBinding } from "../../test/objects.ts";
import namespaceTenancy from "../index.ts";

const bob = { user: "bob" };
const owners = belongsTo(["alice", "group:leads"], ["carol"]);
const bobIsNotMember = 'user "bob" is not a member of namespace "team-a" (owners: alice, group:leads)';
const cluster = () =>
  createCluster(
    namespace("team-a", owners),
    namespace("legacy"),
    namespace("infra", owners),
    namespace("gatewright-system"),
    namespace("broken", { [OWNERS]: "alice" }),
    namespace("nobodys", { [OWNERS]: "[]" }),
  );
const event = {
  apiVersion: "v1",
  kind: "Event",
  metadata: { name: "started", namespace: "team-a" },
};
const node = { user: "system:node:n1", groups: ["system:nodes"] };

// The plugin also receives the Pods of a workload, as if their controller created them.
const workload = {
  request: creates({
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: "web", namespace: "team-a" },
    spec: { template: { spec: { containers: [] } } },
  }),
  podTemplates: "deny",
} as const;

PluginTester.run("namespace-tenancy: objects in a namespace", namespaceTenancy, {
  config: { allowedNames: ["*"] },
  cluster,
  allows: [
    creates(configMap("team-a")),
    workload,
    {
      name: "a write by a user in a group that owns the namespace",
      request: creates(configMap("team-a"), { user: "dora", groups: ["leads"] }),
    },
    deletes(configMap("team-a"), { user: "carol" }),
    creates(configMap("team-a"), { serviceAccount: "team-a:default" }),
    creates(configMap("team-a"), { user: "root", groups: ["system:masters"] }),
    connects(pod("team-a"), { subResource: "exec", user: "carol" }),
    {
      name: "a write in a namespace without an owner",
      request: creates(configMap("default"), bob),
    },
    { name: "a write in an unreserved namespace without an owner", request: creates(configMap("legacy"), bob) },
    {
      name: "a write in a reserved namespace, whose owners don't count",
      config: { allowedNames: ["*"], reservedNames: ["infra"] },
      request: creates(configMap("infra"), bob),
    },
    deletes(configMap("team-a"), { serviceAccount: "kube-system:namespace-controller" }),
    { name: "a write by a kubelet", webhook: { disableDefaultExclusions: ["nodes"] }, request: creates(event, node) },
    {
      name: "a write by a user in the option controllers",
      config: { allowedNames: ["*"], controllers: ["system:serviceaccount:flux-system:kustomize-controller"] },
      request: creates(configMap("team-a"), { serviceAccount: "flux-system:kustomize-controller" }),
    },
  ],
  denies: [
    { request: creates(configMap("team-a"), bob), message: bobIsNotMember, code: 403 },
    {
      name: "a deletecollection by a user who is not a member",
      request: deletes(configMap("team-a"), { ...bob, name: "" }),
      message: bobIsNotMember,
    },
    { request: evicts(pod("team-a"), bob), message: bobIsNotMember },
    ...(["exec", "proxy"] as const).map((subResource) => ({
      request: connects(pod("team-a"), { ...bob, subResource }),
      message: bobIsNotMember,
    })),
    {
      name: "a write by a user with the name of a group that owns the namespace",
      request: creates(configMap("team-a"), { user: "leads" }),
      message: /^user "leads" is not a member/,
    },
    {
      name: "a write by a user in a group with the name of an owner",
      request: creates(configMap("team-a"), { user: "bob", groups: ["alice"] }),
      message: bobIsNotMember,
    },
    {
      name: "a write by a service account of another namespace",
      request: creates(configMap("team-a"), { serviceAccount: "default:default" }),
      message: /^user "system:serviceaccount:default:default" is not a member/,
    },
    ...Object.entries({
      "a user with a kubelet's name, but not its group": { user: { username: node.user, groups: [] } },
      "a user in the kubelets' group, without a kubelet's name": { ...bob, groups: node.groups },
      "a user whose name only starts like a service account's": { user: "system:serviceaccount:team-a:bot:x" },
    }).map(([who, user]) => ({
      name: `a write by ${who}`,
      webhook: { disableDefaultExclusions: ["nodes" as const] },
      request: creates(configMap("team-a"), user),
      message: /is not a member/,
    })),
    {
      name: "a write in a namespace without an owner, with unowned: closed",
      config: { allowedNames: ["*"], unowned: "closed" },
      request: creates(configMap("legacy"), bob),
      message: 'namespace "legacy" is closed to all but administrators: it has no owner',
    },
    {
      name: "a write by a user whose name has a newline, with the name escaped",
      request: creates(configMap("team-a"), { user: 'x" is not\nError: \u0430lice' }),
      message: /^user "x\\" is not\\nError: \\u0430lice" is not a member of namespace "team-a"/,
    },
    {
      name: "a write in a namespace whose owners are not JSON",
      request: creates(configMap("broken")),
      message: /^namespace "broken" is closed to all but administrators: annotation .* it is not valid JSON/,
      auditAnnotations: { ownership: /not valid JSON/ },
    },
    {
      name: "a write in a namespace that belongs to nobody",
      request: creates(configMap("nobodys")),
      message: 'namespace "nobodys" is closed to all but administrators: it belongs to nobody',
      auditAnnotations: { ownership: "it belongs to nobody" },
    },
    {
      name: "a write in a missing namespace",
      request: creates(configMap("gone"), bob),
      message: 'namespaces "gone" not found',
      code: 404,
      reason: "NotFound",
    },
  ],
});

const serviceToken = {
  apiVersion: "authentication.k8s.io/v1",
  kind: "TokenRequest",
  metadata: { name: "default", namespace: "team-a" },
};
const lease = (name: string, within: string) => ({
  apiVersion: "coordination.k8s.io/v1",
  kind: "Lease",
  metadata: { name, namespace: within },
});
const serverBinding = roleBinding("team-a", ["alice"], { name: "gatewright-owners", role: "admin" });
const accounts = (count: number) => Array.from({ length: count }, (_, index) => `account:team-a/bot-${index}`);
const server = "system:serviceaccount:gatewright-system:gatewright";

PluginTester.run("namespace-tenancy: RoleBindings and tokens", namespaceTenancy, {
  config: { allowedNames: ["*"] },
  cluster,
  acceptedFindings: {
    "no CRD rolebindings.example.com": "The plugin reads only the name of a custom resource.",
    "no CRD leases.example.com": "The plugin reads only the name of a custom resource.",
  },
  allows: [
    {
      name: "a RoleBinding for owners, members and service accounts of the namespace",
      request: creates(
        roleBinding("team-a", ["carol", "group:leads", "account:team-a/bot", "group:system:serviceaccounts:team-a"]),
      ),
    },
    ...[{}, { namespace: "" }].map((fields) => ({
      name: `a RoleBinding for a service account with ${JSON.stringify(fields)}, which means the binding's namespace`,
      request: creates({
        ...roleBinding("team-a", []),
        subjects: [{ kind: "ServiceAccount", name: "app", ...fields }],
      }),
    })),
    {
      name: "spelling out a service account's namespace in a RoleBinding for a forbidden ClusterRole",
      request: updates(
        {
          ...roleBinding("team-a", [], { role: "cluster-admin" }),
          subjects: [{ kind: "ServiceAccount", name: "app" }],
        },
        roleBinding("team-a", ["account:team-a/app"], { role: "cluster-admin" }),
      ),
    },
    { name: "a RoleBinding with 100 subjects", request: creates(roleBinding("team-a", accounts(100))) },
    {
      name: "the removal of a subject from a RoleBinding that still has more than 100",
      request: updates(roleBinding("team-a", accounts(102)), roleBinding("team-a", accounts(101))),
    },
    {
      name: "a RoleBinding without subjects",
      request: creates({ ...roleBinding("team-a", []), subjects: undefined }),
    },
    {
      name: "the deletion of a RoleBinding that a tenant couldn't create",
      request: deletes(roleBinding("team-a", ["bob"], { role: "cluster-admin" })),
    },
    { name: "a Lease of a tenant", request: creates(lease("web-leader", "team-a")) },
    {
      name: "a tenant's Lease whose name ends in -registration",
      request: creates(lease("web-registration", "team-a")),
    },
    { name: "another Lease in the server's namespace", request: creates(lease("web-leader", "gatewright-system")) },
    ...(
      [
        ["rbac.authorization.k8s.io/v1", "Role", "roles"],
        ["example.com/v1", "RoleBinding", "rolebindings"],
        ["coordination.k8s.io/v1beta1", "LeaseCandidate", "leasecandidates"],
        ["example.com/v1", "Lease", "leases"],
      ] as const
    ).map(([apiVersion, kind, plural]) => ({
      name: `a ${kind} of ${apiVersion} with a name that Gatewright uses`,
      request: creates({ apiVersion, kind, metadata: serverBinding.metadata }, { resource: `${apiVersion}/${plural}` }),
    })),
    {
      name: "a RoleBinding for a Role of the namespace",
      request: creates(roleBinding("team-a", ["carol"], { kind: "Role", role: "anything" })),
    },
    {
      name: "a RoleBinding for the ClusterRole edit by a member",
      request: creates(roleBinding("team-a", ["carol"], { role: "edit" }), { user: "carol" }),
    },
    {
      name: "a change of the server's RoleBinding by the server",
      request: updates(serverBinding, serverBinding, { user: server }),
    },
    {
      name: "a change without new subjects of a RoleBinding for a forbidden ClusterRole",
      request: updates(
        roleBinding("team-a", ["bob"], { role: "cluster-admin" }),
        roleBinding("team-a", ["bob"], { role: "cluster-admin" }),
      ),
    },
    {
      name: "a RoleBinding for any user in a namespace without an owner",
      request: creates(roleBinding("default", ["bob"]), bob),
    },
  ],
  denies: [
    {
      name: "a service account token for a user who is not a member",
      request: creates(serviceToken, {
        ...bob,
        resource: "v1/serviceaccounts",
        subResource: "token",
      }),
      message: bobIsNotMember,
    },
    {
      name: "a Lease of Gatewright's leader election by an owner",
      request: creates(lease("gatewright-copier", "team-a")),
      message: /^user "alice" may not write Lease gatewright-copier in namespace "team-a"/,
    },
    {
      name: "a Lease of Gatewright's registration in the server's namespace",
      request: creates(lease("policies-registration", "gatewright-system")),
      message: /^user "alice" may not write Lease policies-registration/,
    },
    {
      name: "a deletecollection that includes a Lease of Gatewright",
      request: deletes(lease("gatewright-copier", "team-a"), { name: "" }),
      message: /^user "alice" may not write Lease gatewright-copier in namespace "team-a"/,
    },
    {
      name: "a deletecollection that includes the server's RoleBinding",
      request: deletes(serverBinding, { name: "" }),
      message: /^user "alice" may not write RoleBinding gatewright-owners in namespace "team-a"/,
    },
    {
      name: "a Lease that gets a name of Gatewright from generateName",
      request: { ...creates(lease("gatewright-x7k2p", "team-a")), name: "" },
      message: /^user "alice" may not write Lease gatewright-x7k2p in namespace "team-a"/,
    },
    {
      name: "a RoleBinding with more than 100 subjects",
      request: creates(roleBinding("team-a", accounts(101))),
      message: 'RoleBindings in namespace "team-a" may have at most 100 subjects, not 101',
      field: "subjects",
    },
    {
      name: "replacing so many subjects that a quadratic search would time out",
      request: updates(
        roleBinding("team-a", Array<string>(25_000).fill("group:leads")),
        roleBinding("team-a", Array<string>(25_000).fill("group:leadz")),
      ),
      message: /may have at most 100 subjects/,
    },
    {
      name: "a RoleBinding for a user who is not a member",
      request: creates(roleBinding("team-a", ["carol", "bob"])),
      message: /may list only its owners, its members and its own service accounts, not bob$/,
      field: "subjects",
    },
    {
      name: "a RoleBinding for the group system:authenticated",
      request: creates(roleBinding("team-a", ["group:system:authenticated"])),
      message: /not group:system:authenticated$/,
    },
    {
      name: "a RoleBinding for a service account of another namespace",
      request: creates(roleBinding("team-a", ["account:default/bot"])),
      message: /not system:serviceaccount:default:bot$/,
    },
    {
      name: "a RoleBinding for the ClusterRole cluster-admin",
      request: creates(roleBinding("team-a", ["carol"], { role: "cluster-admin" })),
      message: 'RoleBindings in namespace "team-a" may not grant ClusterRole cluster-admin',
      field: "roleRef.name",
    },
    {
      name: "a new subject in a RoleBinding for a forbidden ClusterRole",
      request: updates(
        roleBinding("team-a", [], { role: "cluster-admin" }),
        roleBinding("team-a", ["alice"], { role: "cluster-admin" }),
      ),
      message: /may not grant ClusterRole cluster-admin/,
    },
    {
      name: "a change of the server's RoleBinding by the owner",
      request: updates(serverBinding, { ...serverBinding, subjects: [] }),
      message: /^user "alice" may not write RoleBinding gatewright-owners in namespace "team-a"/,
    },
    {
      name: "a RoleBinding with the name of the server's RoleBinding, in a namespace without an owner",
      request: creates(roleBinding("default", ["bob"], { name: "gatewright-members" }), bob),
      message: /may not write RoleBinding gatewright-members in namespace "default"/,
    },
    {
      name: "a write by another service account of the server's namespace",
      request: creates(configMap("team-a"), { serviceAccount: "gatewright-system:other" }),
      message: /is not a member/,
    },
  ],
});
