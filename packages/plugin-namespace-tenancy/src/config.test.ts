import { creates, PluginTester } from "@gatewright/testing";
import { configMap } from "../test/objects.ts";
import namespaceTenancy from "./index.ts";

PluginTester.run("namespace-tenancy: configuration", namespaceTenancy, {
  config: { allowedNames: ["*"] },
  allows: [creates(configMap("default"))],
  denies: [
    {
      request: creates(configMap("default")),
      config: { allowedNames: ["*"], unowned: "closed" },
      message: 'namespace "default" is closed to all but administrators: it has no owner',
    },
  ],
  acceptedFindings: { "no pair": "A closed namespace denies every object." },
  rejectsConfig: [
    {
      config: { allowedNames: ["*"], administrators: ["system:serviceaccounts:ops"] },
      message:
        '/administrators/0: "system:serviceaccounts:ops" is not a valid user: this is a group: write group:<name>',
    },
    {
      config: { allowedNames: ["*"], controllers: ["system:serviceaccount:flux-system:*"] },
      message: /^\/controllers\/0: .* patterns are not supported/,
    },
    {
      config: { allowedNames: ["*"], controllers: ["flux-system/flux", "system:serviceaccount:flux"] },
      message:
        '/controllers/0: "flux-system/flux" is not a valid user: write a service account as system:serviceaccount:<namespace>:<name>\n' +
        '/controllers/1: "system:serviceaccount:flux" is not a valid user: write a service account as system:serviceaccount:<namespace>:<name>',
    },
    { config: { allowedNames: ["*"], controllers: ["group:devs"] }, message: /list the users of the group/ },
    ...[
      "system:masters",
      "kubeadm:cluster-admins",
      "group:",
      "group: ops",
      "Group:ops",
      "alice ",
      "group:system:serviceaccount:ci:deployer",
      "group:system:serviceaccounts:ci:deployer",
      "system:serviceaccount:CI:deployer",
      "serviceaccount:ci:deployer",
    ].map((name) => ({
      config: { allowedNames: ["*"], provisioners: [name] },
      message: /^\/provisioners\/0: .* is not a valid user/,
    })),
    ...["pod-security.kubernetes.io", "plan=gold", "a/b/", "/", "example.com/plan-", "plan "].map((key) => ({
      config: { allowedNames: ["*"], protectedKeys: [key] },
      message: /^\/protectedKeys\/0: .* is not a valid label/,
    })),
    { config: { allowedNames: ["*"], reservedNames: ["istio-"] }, message: /end a prefix with \*/ },
    {
      config: { allowedNames: ["*"], clusterRoles: { owners: "clusterrole/admin" } },
      message: /is not a valid ClusterRole/,
    },
    { config: { allowedNames: ["*"], clusterRoles: { members: "*" } }, message: /is not a valid ClusterRole/ },
    { config: { allowedNames: ["*"], clusterRoles: { grantable: ["view "] } }, message: /is not a valid ClusterRole/ },
    { config: { allowedNames: ["*"], unowned: "Open" }, message: /open/, pointer: "/unowned" },
    { config: { allowedNames: ["*"], maxNamespacesPerOwner: 0 }, message: /1/, pointer: "/maxNamespacesPerOwner" },
    { config: { allowedNames: ["*"], administrator: [] }, message: /administrators/ },
  ],
});
