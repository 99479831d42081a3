import { createFakeCluster, creates, deletes, PluginTester, updates } from "@gatewright/testing";
import { belongsTo, namespace } from "../../test/objects.ts";
import namespaceTenancy from "../index.ts";

const alice = belongsTo(["alice"]);
const root = { user: "root", groups: ["system:masters"] };
const config = {
  allowedNames: ["*"],
  administrators: [
    "group:system:masters",
    "system:serviceaccount:ops:break-glass",
    "group:system:serviceaccounts:operations",
  ],
  provisioners: ["system:serviceaccount:portal:provisioner", "provisioner"],
  controllers: ["system:serviceaccount:flux-system:kustomize-controller", "no-account"],
  reservedNames: ["infra", "shared-*"],
};
const reserved = (name: string) =>
  `user "alice" may not create namespace "${name}": its name is reserved for administrators`;

const clusterAs = (username: string) => createFakeCluster({ username, objects: [namespace("kube-system")] });

PluginTester.run("namespace-tenancy: reserved names", namespaceTenancy, {
  config: { allowedNames: ["*"] },
  cluster: () => clusterAs("system:serviceaccount:gatewright-home:gatewright"),
  patches: [
    ...["infra-team", "no-account", "kubeflow", "openshifters", "my-kube", "shop", "dev", "svc-a", "telecom"].map(
      (name) => ({
        config,
        request: creates(namespace(name)),
        object: () => {},
      }),
    ),
    {
      name: "the name of any namespace if the server is not a service account",
      cluster: () => clusterAs("gatewright"),
      request: creates(namespace("gatewright-home")),
      object: () => {},
    },
    {
      name: "an ordinary name if the server can't look up its username",
      cluster: () => ({ ...clusterAs("gatewright"), username: () => Promise.reject(new Error("unavailable")) }),
      request: creates(namespace("team-a")),
      object: () => {},
    },
  ],
  allows: [
    ...Object.entries({
      infra: /^the owners and members of namespace "infra" are ignored, because it matches reservedNames/,
      portal: /"system:serviceaccount:portal:provisioner" is in provisioners/,
      operations: /"group:system:serviceaccounts:operations" is in administrators/,
      "kube-x": /system namespace/,
      "gatewright-home": /server's namespace/,
    }).flatMap(([name, warning]) =>
      [creates(namespace(name, alice), root), updates(namespace(name), namespace(name, alice), root)].map(
        (request) => ({ config, request, warnings: [warning] }),
      ),
    ),
    {
      name: "an administrator's unrelated change of a reserved namespace with owners, without a warning",
      config,
      request: updates(namespace("infra", alice), namespace("infra", { ...alice, team: "a" }), root),
    },
    {
      name: "an administrator's update that omits the ignored owners of a reserved namespace",
      config,
      request: updates(namespace("infra", alice), namespace("infra"), root),
      warnings: [/can outlast this change/],
    },
    {
      name: "a reserved namespace without an owner by a controller",
      config,
      request: creates(namespace("shared-cache"), {
        serviceAccount: "flux-system:kustomize-controller",
      }),
    },
    {
      name: "a change of labels of a reserved namespace by a user with RBAC permissions",
      config,
      request: updates(namespace("infra", alice), namespace("infra", alice, { labels: { a: "b" } })),
    },
  ],
  denies: [
    ...["openshift", "openshift-logging", "kubernetes", "kubernetes-dashboard", "kube"].map((name) => ({
      request: creates(namespace(name)),
      message: reserved(name),
    })),
    ...["svc", "internal", "com", "net", "org", "io"].map((name) => ({
      request: creates(namespace(name)),
      message: reserved(name),
    })),
    {
      name: "a namespace named after a DNS suffix, by a provisioner",
      config,
      request: creates(namespace("svc", alice), { user: "provisioner" }),
      message: /its name is reserved/,
    },
    ...["default", "kube-alice", "gatewright-home", "flux-system", "operations", "portal", "infra", "shared-cache"].map(
      (name) => ({ config, request: creates(namespace(name)), message: reserved(name) }),
    ),
    {
      name: "the deletion of a reserved namespace by a user with RBAC permissions",
      config,
      request: deletes(namespace("gatewright-home"), { user: "mallory" }),
      message: /^user "mallory" may not delete namespace "gatewright-home": its name is reserved/,
    },
    {
      name: "the deletion of the server's namespace if the server runs outside of the cluster",
      cluster: () => ({ ...clusterAs("admin"), namespace: "gatewright-outside" }),
      request: deletes(namespace("gatewright-outside"), { user: "mallory" }),
      message: /its name is reserved/,
    },
    {
      name: "an owner reference in a reserved namespace, because the garbage collector could delete the namespace",
      config,
      request: updates(
        namespace("gatewright-home"),
        namespace("gatewright-home", {}, { ownerReferences: [{ uid: "gone" }] }),
        { user: "mallory" },
      ),
      message: /may not change metadata.ownerReferences of namespace "gatewright-home"/,
    },
    {
      name: "a reserved namespace for other owners by a provisioner",
      config,
      request: creates(namespace("flux-system", alice), { user: "provisioner" }),
      message: /^user "provisioner" may not create namespace "flux-system"/,
    },
    {
      name: "a new owner of a reserved namespace",
      config,
      request: updates(namespace("infra", alice), namespace("infra", belongsTo(["alice", "bob"]))),
      message: /only an administrator can/,
    },
  ],
  rejectsConfig: [
    {
      config: { allowedNames: ["*"], reservedNames: ["*-system"] },
      message: /must match pattern/,
      pointer: "/reservedNames/0",
    },
  ],
});
