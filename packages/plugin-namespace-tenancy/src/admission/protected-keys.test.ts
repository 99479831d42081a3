import { createWebhooks, definePlugin } from "@gatewright/core";
import { admit, createFakeCluster, creates, PluginTester, updates } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { belongsTo, namespace } from "../../test/objects.ts";
import namespaceTenancy from "../index.ts";

const ENFORCE = "pod-security.kubernetes.io/enforce";
const owned = (labels: Record<string, string> = {}, annotations = {}) =>
  namespace("team-a", { ...belongsTo(["alice"]), ...annotations }, { labels });
const baseline = { allowedNames: ["*"], allowedValues: { [ENFORCE]: ["baseline", "restricted"] } };
const message = /this key is protected/;

describe("namespace-tenancy with a mutator that adds Pod Security labels", () => {
  const podSecurity = definePlugin({
    name: "pod-security-labels",
    mutate: {
      on: { "v1/namespaces": ["CREATE"] },
      handle({ object: { metadata } }) {
        const defaults = ["enforce", "audit", "warn"].flatMap((mode) => [
          [`pod-security.kubernetes.io/${mode}`, "restricted"],
          [`pod-security.kubernetes.io/${mode}-version`, "latest"],
        ]);
        metadata.labels = { ...Object.fromEntries(defaults), ...metadata.labels };
      },
    },
  });

  for (const [order, plugins] of [
    ["before", [podSecurity(), namespaceTenancy({ allowedNames: ["*"] })]],
    ["after", [namespaceTenancy({ allowedNames: ["*"] }), podSecurity()]],
  ] as const) {
    it(`allows a new namespace, but not a privileged one, if the mutator runs ${order} it`, async () => {
      const create = (labels: object) => admit(plugins, creates(namespace("team-a", {}, { labels })));
      expect((await create({})).object?.metadata?.labels).to.include({ [ENFORCE]: "restricted" });
      expect((await create({})).status).to.equal(undefined);
      expect((await create({ [ENFORCE]: "privileged" })).status?.message).to.match(message);
    });
  }
});

describe("namespace-tenancy with more protected keys than a function call can have arguments", () => {
  it("denies a new namespace instead of failing", async () => {
    const labels = Object.fromEntries(
      Array.from({ length: 130_000 }, (_, index) => [`openshift.io/${index.toString(36)}`, ""]),
    );
    const webhooks = await createWebhooks({
      webhooks: { "tenancy.example.com": { plugins: [namespaceTenancy({ allowedNames: ["*"] })] } },
      cluster: () => createFakeCluster(),
      log: "silent",
    });
    const request = { ...creates(owned()), object: owned(labels) };
    const { kind, errors } = await webhooks.review("/validate/tenancy.example.com", request);
    await webhooks.close();
    expect(kind, String(errors[0]?.cause)).to.equal("deny");
  });
});

PluginTester.run("namespace-tenancy: protected keys", namespaceTenancy, {
  config: { allowedNames: ["*"] },
  allows: [
    { name: "adding an allowed value later", request: updates(owned(), owned({ [ENFORCE]: "restricted" })) },
    {
      name: "adding a configured value",
      config: baseline,
      request: updates(owned(), owned({ [ENFORCE]: "baseline" })),
    },
    {
      name: "the display name and description of an OpenShift project",
      request: updates(owned(), owned({}, { "openshift.io/display-name": "A", "openshift.io/description": "B" })),
    },
    {
      name: "a UID range from a configured OpenShift controller",
      config: { allowedNames: ["*"], controllers: ["allocator"] },
      request: updates(owned(), owned({}, { "openshift.io/sa.scc.uid-range": "1000/10" }), { user: "allocator" }),
    },
  ],
  denies: [
    ...[
      { [ENFORCE]: "baseline" },
      { [`${ENFORCE}-version`]: "v1.0" },
      { "resource.kubernetes.io/admin-access": "true" },
      { "resource.k8s.io/admin-access": "true" },
      { "openshift.io/run-level": "0" },
      { "openshift.io/cluster-monitoring": "true" },
      { "security.openshift.io/scc.podSecurityLabelSync": "false" },
      { "network.openshift.io/policy-group": "ingress" },
      { "policy-group.network.openshift.io/ingress": "" },
    ].map((labels) => ({
      name: `a new namespace with the label ${JSON.stringify(labels)}`,
      request: creates(namespace("team-a", {}, { labels })),
      message,
    })),
    ...[
      "openshift.io/sa.scc.uid-range",
      "openshift.io/node-selector",
      "openshift.io/requester",
      "k8s.ovn.org/routing-external-gws",
    ].map((key) => ({ name: `the annotation ${key}`, request: updates(owned(), owned({}, { [key]: "" })), message })),
    ...[{ [ENFORCE]: "privileged" }, { "openshift.io/run-level": "0" }, { plan: "large" }].map((labels) => ({
      name: `the label ${JSON.stringify(labels)} with a custom list of protected keys`,
      config: { allowedNames: ["*"], protectedKeys: ["plan"] },
      request: updates(owned(), owned(labels)),
      message,
    })),
    {
      name: "a new namespace with another requester, which would avoid a ClusterResourceQuota",
      request: creates(namespace("team-a", { "openshift.io/requester": "bob" })),
      message,
    },
    {
      name: "replacing a value by an allowed one",
      config: baseline,
      request: updates(owned({ [ENFORCE]: "restricted" }), owned({ [ENFORCE]: "baseline" })),
      message,
    },
    { name: "removing an allowed value", request: updates(owned({ [ENFORCE]: "restricted" }), owned()), message },
    {
      name: "an allowed value on kube-system, where it would block system Pods",
      request: updates(namespace("kube-system"), namespace("kube-system", {}, { labels: { [ENFORCE]: "restricted" } })),
      message,
    },
  ],
  rejectsConfig: [
    {
      config: { allowedNames: ["*"], allowedValues: { "pod-security.kubernetes.io/": ["baseline"] } },
      message: /exact key/,
    },
  ],
});
