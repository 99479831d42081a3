import type { Rule } from "@gatewright/core";
import { createFakeCluster } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { findUnservedVersions } from "./find-unserved-versions.ts";

const cluster = createFakeCluster({
  customResources: { "example.com/v2/widgets": { kind: "Widget" }, "example.com/v1/gadgets": { kind: "Gadget" } },
});

/** Converts a key such as `example.com/v1/widgets/status` to a rule. */
function toRule(key: string, operations: Rule["operations"] = ["CREATE"]): Rule {
  const [group = "", version = "", ...resource] = key.split("/");
  return { apiGroups: [group], apiVersions: [version], resources: [resource.join("/")], operations };
}

const check = (rules: Rule[], connection = cluster) =>
  findUnservedVersions([{ name: "a.example.com", rules }], connection);

describe("findUnservedVersions(webhooks, connection)", () => {
  const v1 = toRule("example.com/v1/widgets");
  const v2 = toRule("example.com/v2/widgets");

  it("warns once about a resource and its subresources, and names the served versions", async () => {
    const rules = [toRule("example.com/v1/widgets", ["*"]), toRule("example.com/v1/widgets/status", ["UPDATE"])];
    expect(await check(rules)).to.deep.equal({
      warnings: [
        "the webhook a.example.com selects example.com/widgets in v1, but the cluster serves only v2. " +
          "A hook isn't called once its version is removed: add a served version to `on`",
      ],
      failures: [],
    });
  });

  for (const [what, rules] of Object.entries({
    "an operation that has only the removed version": [v1, v2, toRule("example.com/v1/widgets", ["DELETE"])],
    "a subresource that has only the removed version": [v1, v2, toRule("example.com/v1/widgets/scale")],
    "a removed version of a whole group": [toRule("example.com/v1alpha1/*")],
    "a removed version of a built-in resource": [toRule("autoscaling/v2beta2/horizontalpodautoscalers")],
  })) {
    it(`warns about ${what}`, async () => {
      expect((await check(rules)).warnings).to.have.lengthOf(1);
    });
  }

  for (const [what, rules] of Object.entries({
    "two versions, one of which is served": [v1, v2],
    "all versions": [toRule("example.com/*/widgets")],
    "a removed version beside a wildcard": [v1, toRule("*/*/*")],
    "a missing CRD": [toRule("example.com/v1/things"), toRule("other.example.com/v1/things")],
    "built-in resources": [toRule("/v1/pods"), toRule("apps/v1/deployments")],
  })) {
    it(`does not warn about ${what}`, async () => {
      expect(await check(rules)).to.deep.equal({ warnings: [], failures: [] });
    });
  }

  it("skips an aggregated API that is down, and checks the other resources", async () => {
    const listResources = (apiVersion: string) =>
      apiVersion.startsWith("metrics.") ? Promise.reject(new Error("503")) : cluster.listResources(apiVersion);
    const rules = [toRule("metrics.example.com/v1/samples"), v1];
    const { warnings, failures } = await check(rules, { ...cluster, listResources });
    expect(warnings).to.have.lengthOf(1);
    expect(failures).to.deep.equal(["503"]);
  });
});
