import { expect } from "chai";
import { describe, it } from "mocha";
import { parse } from "yaml";
import { belongsTo, namespace } from "../../test/objects.ts";
import { type ClusterObjects, findClusterWriters } from "./find-cluster-writers.ts";
import { formatClusterWriters } from "./format-cluster-writers.ts";

const role = (name: string, ...rules: [apiGroup: string, resources: string, verbs: string][]) => ({
  metadata: { name },
  rules: rules.map(([apiGroup, resources, verbs]) => ({
    apiGroups: [apiGroup],
    resources: resources.split(" "),
    verbs: verbs.split(" "),
  })),
});
const bind = (name: string, to: string, ...subjects: string[]) => ({
  metadata: { name },
  roleRef: { kind: "ClusterRole", name: to },
  subjects: subjects.map((text) => {
    const [kind = "", rest = ""] = text.split(/ (.*)/s);
    const [within, account] = rest.split("/");
    return account === undefined ? { kind, name: rest } : { kind, name: account, namespace: within as string };
  }),
});
const account = (text: string) => {
  const [within = "", name = ""] = text.split("/");
  return { metadata: { name, namespace: within } };
};

const cluster: ClusterObjects = {
  clusterRoles: [
    role("cluster-admin", ["*", "*", "*"], ["", "pods", "get"]),
    role("edit", ["", "pods secrets", "create delete"]),
    role("certificates", ["", "secrets events", "get create update"], ["", "pods", "get"]),
    role("ingress-shim", ["cert-manager.io", "certificates/status", "update"]),
    role("auth-delegator", ["authentication.k8s.io", "tokenreviews", "create"]),
    role("node-proxier", ["", "events", "create patch"], ["", "nodes", "get"]),
    role("reader", ["*", "*", "get list watch"]),
    {
      metadata: { name: "one-secret" },
      rules: [{ apiGroups: [""], resources: ["secrets"], resourceNames: ["a"], verbs: ["update"] }],
    },
  ],
  clusterRoleBindings: [
    bind("cluster-admin", "cluster-admin", "Group system:masters"),
    bind("kubeadm:cluster-admins", "cluster-admin", "Group kubeadm:cluster-admins"),
    bind("ops", "cluster-admin", "User olga", "Group system:serviceaccounts:ops"),
    bind("oops", "cluster-admin", "Group system:authenticated"),
    bind("odd", "cluster-admin", 'User a "b" # c: \n- d'),
    bind("argocd", "cluster-admin", "ServiceAccount argocd/application-controller"),
    bind("cert-manager-a", "certificates", "ServiceAccount cert-manager/cert-manager"),
    bind("cert-manager-b", "ingress-shim", "ServiceAccount cert-manager/cert-manager"),
    bind("developers", "edit", "Group developers", "User dora"),
    bind("glbc", "edit", "User system:controller:glbc"),
    bind("eks", "edit", "User eks:node-manager"),
    bind("addons", "cluster-admin", "User eks:addon-manager"),
    bind("unknown", "edit", "User k3s-cloud-controller-manager", "User oidc:financial-controller"),
    bind("anonymous", "edit", "User system:anonymous"),
    bind("by-name", "edit", "User system:serviceaccount:backup:velero"),
    bind("system:controller:job-controller", "edit", "ServiceAccount kube-system/job-controller"),
    bind("system:node-proxier", "node-proxier", "ServiceAccount kube-system/kube-proxy"),
    bind("metrics", "auth-delegator", "ServiceAccount kube-system/metrics-server"),
    bind("reader", "reader", "ServiceAccount monitoring/prometheus"),
    bind("one", "one-secret", "ServiceAccount monitoring/prometheus"),
    bind("left-behind", "cluster-admin", "ServiceAccount tiller/tiller"),
    bind("tenant", "edit", "ServiceAccount team-a/operator"),
    bind("dora", "edit", "ServiceAccount team-d/operator"),
    bind("olga", "edit", "ServiceAccount team-o/operator"),
    bind("circle", "edit", "ServiceAccount team-x/operator", "ServiceAccount team-y/operator"),
    bind("no-role", "missing", "ServiceAccount monitoring/prometheus"),
    { metadata: { name: "nobody" }, roleRef: { kind: "ClusterRole", name: "edit" } },
    {
      ...bind("gatewright", "edit", "ServiceAccount monitoring/gatewright"),
      metadata: { name: "gatewright", labels: { "app.kubernetes.io/managed-by": "gatewright" } },
    },
  ],
  namespaces: [
    ...["argocd", "backup", "kube-system", "monitoring"].map((name) => namespace(name)),
    // Argo CD created this namespace.
    namespace("cert-manager", belongsTo(["system:serviceaccount:argocd:application-controller"])),
    namespace("team-a", belongsTo(["alice"])),
    namespace("team-d", belongsTo(["system:serviceaccount:team-o:operator"], ["dora"])),
    namespace("team-o", belongsTo(["olga"])),
    // Each namespace is owned by a service account of the other. alice can use one of these accounts.
    namespace("team-x", belongsTo(["system:serviceaccount:team-y:operator"])),
    namespace("team-y", belongsTo(["system:serviceaccount:team-x:operator", "system:serviceaccount:team-a:operator"])),
  ],
  serviceAccounts: [
    "argocd/application-controller",
    "cert-manager/cert-manager",
    "backup/velero",
    "kube-system/job-controller",
    "kube-system/kube-proxy",
    "kube-system/metrics-server",
    "monitoring/gatewright",
    "monitoring/prometheus",
    "team-a/operator",
    "team-d/operator",
    "team-o/operator",
    "team-x/operator",
    "team-y/operator",
  ].map(account),
};

describe("findClusterWriters(objects)", () => {
  it("prints a valid configuration with a reason for each entry, and comments for entries with a problem", () => {
    const text = formatClusterWriters(findClusterWriters(cluster));
    expect(parse(text)).to.deep.equal({
      administrators: ['a "b" # c: \n- d', "group:kubeadm:cluster-admins", "group:system:masters", "olga"],
      controllers: [
        "eks:addon-manager",
        "eks:node-manager",
        "system:controller:glbc",
        "system:serviceaccount:argocd:application-controller",
        "system:serviceaccount:backup:velero",
        "system:serviceaccount:cert-manager:cert-manager",
        "system:serviceaccount:monitoring:gatewright",
        "system:serviceaccount:team-o:operator",
      ],
    });
    const lines = text.split("\n").map((line) => line.replace("ClusterRoleBinding", "CRB").trim());
    const all = "can write everything through CRB";
    const some = "can write pods, secrets through CRB";
    const could = "can use it, and could then write in all namespaces";
    expect(lines).to.include.members([
      `# - "group:system:authenticated" # ${all} oops, but it includes all users: delete the ClusterRoleBinding`,
      `# - "group:system:serviceaccounts:ops" # ${all} ops, but it includes all service accounts of a namespace: add only the accounts that need these permissions to controllers`,
      `- "olga" # ${all} ops`,
      '- "system:serviceaccount:cert-manager:cert-manager" # can write certificates, secrets through CRB cert-manager-a, cert-manager-b',
      `# - "system:serviceaccount:team-a:operator" # ${some} tenant, but alice ${could}`,
      // RBAC lets dora write everywhere, but namespace tenancy does not.
      `# - "system:serviceaccount:team-d:operator" # ${some} dora, but dora ${could}`,
      `# - "system:serviceaccount:team-x:operator" # ${some} circle, but alice ${could}`,
    ]);
  });

  it("comments out other users who can write only some resources, and omits such groups", () => {
    const { controllers } = findClusterWriters(cluster);
    const others = controllers.filter(({ name }) => !/^(eks|system:serviceaccount|system:controller):/.test(name));
    expect(others.map(({ name, problem }) => [name, problem?.split(":")[0]])).to.deep.equal([
      ["dora", "it may be a person"],
      ["k3s-cloud-controller-manager", "it may be a person"],
      ["oidc:financial-controller", "it may be a person"],
      ["system:anonymous", "it includes all users"],
    ]);
  });
});

describe("formatClusterWriters(writers)", () => {
  it("escapes the characters of a name that end a comment in YAML 1.1, or control a terminal", () => {
    const name = "a\u0085- eve\u2028- eve\u009b2K\u202e";
    const text = formatClusterWriters({ administrators: [{ name, reason: "" }], controllers: [] });
    expect(text).to.match(/^[ -~\n]*$/);
    expect(parse(text).administrators).to.deep.equal([name]);
  });
});
