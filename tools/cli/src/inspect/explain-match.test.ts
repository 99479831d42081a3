import { createFakeCluster, creates } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { explainMatch } from "./explain-match.ts";

describe("explainMatch(connection, configurations, request)", () => {
  it("names the rule, the selector or the condition that excludes the request", async () => {
    const toRules = (resource: string) => [
      { apiGroups: [""], apiVersions: ["v1"], resources: [resource], operations: ["CREATE"] },
    ];
    const rules = toRules("pods");
    const configuration = {
      apiVersion: "admissionregistration.k8s.io/v1",
      kind: "ValidatingWebhookConfiguration",
      metadata: { name: "gatewright" },
      webhooks: [
        { name: "a", rules, namespaceSelector: { matchLabels: { team: "a" } } },
        { name: "b", rules, namespaceSelector: { matchLabels: { team: "b" } } },
        { name: "c", rules: toRules("secrets") },
        { name: "d", rules, matchConditions: [{ name: "scheduled", expression: "has(object.spec.nodeName)" }] },
        { name: "e", rules, matchConditions: [{ name: "skip", expression: "object.metadata.labels.skip != 'a'" }] },
        { name: "f", rules, matchConditions: [{ name: "ip", expression: "object.status.podIP != ''" }] },
      ],
    };
    const namespace = { apiVersion: "v1", kind: "Namespace", metadata: { name: "shop", labels: { team: "a" } } };
    const request = creates({ apiVersion: "v1", kind: "Pod", metadata: { name: "web", namespace: "shop" }, spec: {} });
    const matches = await explainMatch(createFakeCluster({ objects: [namespace] }), [configuration], request);
    expect(matches.map(({ answer, reason }) => reason ?? answer)).to.deep.equal([
      "called",
      'the namespaceSelector excludes the namespace shop, by "team in (b)"',
      'no plugin has pods with CREATE in "on"',
      "the match condition scheduled excludes the request: has(object.spec.nodeName)",
      "expression 'object.metadata.labels.skip != 'a'' resulted in error: no such key: labels",
      "the match condition ip cannot be evaluated without a cluster: No such key: status",
    ]);
    expect(matches.slice(-2).map(({ answer }) => answer)).to.deep.equal(["rejected", "unchecked"]);
  });
});
