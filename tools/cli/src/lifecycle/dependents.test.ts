import { expect } from "chai";
import { describe, it } from "mocha";
import { findUnsafeGrants } from "./dependents.ts";

const RBAC = "rbac.authorization.k8s.io";
const role = (name: string, fields: object, labels = {}) => ({
  apiVersion: `${RBAC}/v1`,
  kind: "ClusterRole",
  metadata: { name, labels },
  ...fields,
});
const binding = (...resourceNames: string[]) =>
  role("hook", { rules: [{ apiGroups: [RBAC], resources: ["clusterroles"], verbs: ["bind"], resourceNames }] });
const aggregating = (to: string) => ({ aggregationRule: { clusterRoleSelectors: [{ matchLabels: { to } }] } });
const onNamespaces = (...verbs: string[]) => ({ rules: [{ apiGroups: [""], resources: ["namespaces"], verbs }] });

describe("findUnsafeGrants", () => {
  const clusterRoles = [
    role("admin", aggregating("admin")),
    role("edit", aggregating("edit"), { to: "admin" }),
    role("own-namespace", onNamespaces("get", "patch"), { to: "edit" }),
    role("view", onNamespaces("get")),
    role("cluster-admin", { rules: [{ apiGroups: ["*"], resources: ["*"], verbs: ["*"] }] }),
  ];
  const find = (...objects: Parameters<typeof findUnsafeGrants>[0]) => findUnsafeGrants(objects, clusterRoles).join();

  it("names the aggregated role to delete, even behind another aggregation", () => {
    expect(find(binding("admin"))).to.match(/ClusterRole admin, .*: first delete ClusterRole own-namespace, which/);
  });

  it("recognizes wildcards, and a rule without names", () => {
    expect(find(binding("cluster-admin"))).to.match(/ClusterRole cluster-admin, .*delete the RoleBindings/);
    expect(find(binding())).to.include("may grant any ClusterRole");
  });

  it("accepts roles that can't change Namespaces, or don't exist", () => {
    expect(find(binding("view", "missing"))).to.equal("");
  });

  it("ignores a Role, which a tenant could create to block the command", () => {
    expect(find({ ...binding("admin"), kind: "Role" })).to.equal("");
  });
});
