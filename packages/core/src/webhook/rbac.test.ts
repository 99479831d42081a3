import { expect } from "chai";
import { describe, it } from "mocha";
import type { PolicyRule } from "../k8s/resource.ts";
import type { WriteVerb } from "../plugin/cluster.ts";
import type { LoadedException } from "./loaded-plugin.ts";
import { getPolicyRules } from "./rbac.ts";

const ACCESS_REVIEW_RULE = {
  apiGroups: ["authorization.k8s.io"],
  resources: ["subjectaccessreviews"],
  verbs: ["create"],
};

/** Returns the rules without the one that each server with a cluster gets. */
const getPluginRules: typeof getPolicyRules = (...args) =>
  getPolicyRules(...args).filter(({ resources }) => resources[0] !== ACCESS_REVIEW_RULE.resources[0]);

const read = (resource: string, names: (string | undefined)[] = [undefined]) =>
  [resource, { resource, keep() {}, selections: names.map((name) => ({ name })) }] as const;

const pluginWith = (reads: string[], writes: Record<string, readonly WriteVerb[]> = {}) => ({
  name: "quota",
  access: {
    reads: new Map(reads.map((resource) => read(resource))),
    writes: new Map(Object.entries(writes).map(([key, verbs]) => [key, new Set(verbs)])),
  },
  policyRules: [] as PolicyRule[],
  reconcile: undefined,
});

describe("getPolicyRules(plugins): PolicyRule[]", () => {
  it("allows SubjectAccessReviews only to a server with a cluster", () => {
    expect(getPolicyRules([pluginWith([])], true)).to.deep.equal([ACCESS_REVIEW_RULE]);
    expect(getPolicyRules([pluginWith([])], false)).to.deep.equal([]);
  });

  it("returns one rule for each resource, with the verbs of all plugins", () => {
    const rules = getPluginRules([
      pluginWith(["v1/namespaces", "apps/v1/deployments"], { "v1/namespaces/status": ["update"] }),
      pluginWith(["v1/namespaces"], { "v1/namespaces": ["patch"], "v1/configmaps": ["create"] }),
      pluginWith(["apps/v1beta1/deployments"]),
      pluginWith([]),
    ]);
    expect(rules).to.deep.equal([
      { apiGroups: [""], resources: ["namespaces"], verbs: ["get", "list", "watch", "patch"] },
      { apiGroups: ["apps"], resources: ["deployments"], verbs: ["get", "list", "watch"] },
      { apiGroups: [""], resources: ["namespaces/status"], verbs: ["update"] },
      { apiGroups: [""], resources: ["configmaps"], verbs: ["create"] },
    ]);
  });

  it("allows a plugin with reconcile to create Leases, and to change only its own", () => {
    const reconcile = { resource: "v1/namespaces", handle() {} };
    const rules = getPluginRules([
      { ...pluginWith([]), name: "idle" },
      { ...pluginWith([]), reconcile },
      { ...pluginWith([]), name: "tenancy", reconcile },
    ]);
    const leases = { apiGroups: ["coordination.k8s.io"], resources: ["leases"] };
    const resourceNames = ["gatewright-quota", "gatewright-tenancy"];
    expect(rules).to.deep.equal([
      { ...leases, verbs: ["create"] },
      { ...leases, verbs: ["get", "update"], resourceNames },
    ]);
  });

  it("allows reading Jobs if an exception could name a CronJob", () => {
    const rulesFor = (name: string, hasCluster?: boolean) =>
      getPluginRules([{ ...pluginWith([]), exceptions: [{ name } as LoadedException] }], hasCluster);
    const rule = { apiGroups: ["batch"], resources: ["jobs"], verbs: ["get"] };
    expect(rulesFor("report")).to.deep.equal([rule]);
    expect(rulesFor("*")).to.deep.equal([]);
    expect(rulesFor("report", false)).to.deep.equal([]);
  });

  it("returns the policyRules of plugins", () => {
    const bind: PolicyRule = {
      apiGroups: ["rbac.authorization.k8s.io"],
      resources: ["clusterroles"],
      verbs: ["bind"],
      resourceNames: ["edit"],
    };
    const reconcile = { resource: "v1/namespaces", handle() {} };
    const rules = getPluginRules([{ ...pluginWith([]), policyRules: [bind], reconcile }]);
    // The last two rules are for the Leases.
    expect(rules.slice(0, -2)).to.deep.equal([bind]);
  });

  it("limits reads to the names that a plugin declares, but doesn't limit another plugin's create", () => {
    const named = { ...pluginWith([]).access, reads: new Map([read("v1/secrets", ["a", "b", "a"])]) };
    const rules = getPluginRules([
      { ...pluginWith([], { "v1/secrets": ["create"] }) },
      { ...pluginWith([]), access: named },
    ]);
    const secrets = { apiGroups: [""], resources: ["secrets"] };
    expect(rules).to.deep.equal([
      { ...secrets, verbs: ["create"] },
      { ...secrets, verbs: ["get", "list", "watch"], resourceNames: ["a", "b"] },
    ]);
  });

  it("limits writes other than create to the names that the plugin reads", () => {
    const writes = { "v1/secrets": ["create", "update"], "v1/secrets/status": ["patch"] } as const;
    const { access: all, ...plugin } = pluginWith([], writes);
    const reads = new Map([read("v1/secrets", ["a"])]);
    const [secrets, resourceNames] = [{ apiGroups: [""], resources: ["secrets"] }, ["a"]];
    expect(getPluginRules([{ ...plugin, access: { ...all, reads } }])).to.deep.equal([
      { ...secrets, verbs: ["get", "list", "watch", "update"], resourceNames },
      { ...secrets, verbs: ["create"] },
      { apiGroups: [""], resources: ["secrets/status"], verbs: ["patch"], resourceNames },
    ]);
  });
});
