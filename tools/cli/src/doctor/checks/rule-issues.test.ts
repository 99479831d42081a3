import { builtinResources } from "@gatewright/core";
import type { AnyRule } from "@gatewright/core/k8s";
import { expect } from "chai";
import { describe, it } from "mocha";
import { findRuleIssues } from "./rule-issues.ts";

/** Parses a rule such as `apps:v1 deployments,deployments/scale CREATE,UPDATE Namespaced`. `-` is the core group. */
function parse(text: string): AnyRule {
  const [first = "", resources = "", operations = "CREATE", scope] = text.split(" ");
  const [apiGroups = [], apiVersions = []] = first.split(":").map((list) => list.split(","));
  return {
    apiGroups: apiGroups.map((group) => (group === "-" ? "" : group)),
    apiVersions,
    resources: resources.split(","),
    operations: operations.split(","),
    ...(scope === undefined ? {} : { scope }),
  };
}

describe("findRuleIssues(rule, served)", () => {
  it("finds no issue in a rule that selects at least one request for each resource", () => {
    for (const text of [
      "-:v1 pods,pods/eviction,pods/*,*/status CREATE",
      "*:* * CREATE Cluster",
      "-:v1 pods/exec,pods/attach CONNECT",
      "-:v1 pods CREATE,CONNECT",
      // The API server also selects the resource itself.
      "-:v1 pods/* DELETE",
      // Custom resources may have any name, also a singular.
      "example.com:v1 widgets,sheep,pod",
      "-,example.com:v1 pods,widgets",
    ]) {
      expect(findRuleIssues(parse(text), builtinResources), text).to.deep.equal([]);
    }
  });

  it("returns the correct fields for a rule that selects no request", () => {
    const issues: Record<string, Partial<AnyRule>> = {
      "core:v1 pods": { apiGroups: [""] },
      "apps/v1,batch:v1 deployments,jobs": { apiGroups: ["apps"], resources: ["deployments"] },
      "batch:v1beta1 cronjobs": { apiVersions: ["v1"] },
      "-:v1 pod/eviction": { resources: ["pods/eviction"] },
      "-:v1 job": { apiGroups: ["batch"], resources: ["jobs"] },
      "-:v1 pods/exec CREATE,UPDATE": { operations: ["CONNECT"] },
      "-:v1 pods/log *": {},
      "-:v1 pods PATCH": { operations: ["CREATE", "UPDATE", "DELETE"] },
      "-:v1 namespaces CREATE Namespaced": { scope: "Cluster" },
      "apps:v1 * CREATE Cluster": { scope: "Namespaced" },
    };
    for (const [text, instead] of Object.entries(issues)) {
      const [found, ...more] = findRuleIssues(parse(text), builtinResources);
      expect(found, text).to.deep.include({ instead, severity: "error" });
      expect(more, text).to.deep.equal([]);
    }
  });

  it("returns only a warning for a resource that a newer Kubernetes can have", () => {
    for (const text of ["-:v2 pods", "scheduling.k8s.io:v1 workloads", "-:v1 pods/checkpoint"]) {
      const [found] = findRuleIssues(parse(text), builtinResources);
      expect(found?.severity, text).to.equal("warning");
    }
  });
});
