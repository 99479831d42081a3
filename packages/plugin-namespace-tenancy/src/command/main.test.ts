import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect } from "chai";
import { describe, it } from "mocha";
import { belongsTo, namespace } from "../../test/objects.ts";

const items = [
  { kind: "ServiceAccount", metadata: { name: "default", namespace: "shop" } },
  {
    kind: "ClusterRole",
    metadata: { name: "all" },
    rules: [{ apiGroups: ["*"], resources: ["*"], verbs: ["*"] }],
  },
  {
    kind: "ClusterRoleBinding",
    metadata: { name: "ops" },
    roleRef: { name: "all" },
    subjects: [{ kind: "User", name: "olga" }],
  },
  namespace("shop"),
  namespace("kube-public"),
  namespace("team-a", belongsTo(["alice"])),
];

const run = (input: string) =>
  spawnSync(process.execPath, [join(import.meta.dirname, "main.ts")], { input, encoding: "utf8" });

describe("npx --no -- @gatewright/plugin-namespace-tenancy", () => {
  it("prints the configuration, and the namespaces without an owner", () => {
    const { status, stdout } = run(JSON.stringify({ items }));
    expect([status, ...stdout.split("\n").slice(2)]).to.deep.equal([
      0,
      "administrators:",
      '  - "olga" # can write everything through ClusterRoleBinding ops',
      "controllers: []",
      "# Namespaces without an owner: shop",
      "",
    ]);
  });

  it("exits with 2 and shows the kubectl command if the input is incomplete", () => {
    for (const input of ["", JSON.stringify({ items: items.slice(1) })]) {
      const { status, stdout, stderr } = run(input);
      expect([status, stdout]).to.deep.equal([2, ""]);
      expect(stderr).to.include("kubectl get clusterroles,");
    }
  });
});
