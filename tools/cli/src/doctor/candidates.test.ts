import { parseInterceptors } from "@gatewright/simulator";
import { expect } from "chai";
import * as fc from "fast-check";
import { describe, it } from "mocha";
import { indexInterceptors, indexRequests } from "./candidates.ts";
import { createInventory } from "./inventory.ts";
import { createExampleRequest, matchesRequest } from "./request.ts";

const objects = createInventory({
  complete: true,
  objects: [{ object: { apiVersion: "v1", kind: "Namespace", metadata: { name: "shop", labels: { team: "a" } } } }],
});

function parseWebhooks(webhooks: readonly object[]) {
  const object = { apiVersion: "admissionregistration.k8s.io/v1", kind: "ValidatingWebhookConfiguration", webhooks };
  return parseInterceptors([{ object }]);
}

const someOf = (...values: string[]) => fc.subarray(values, { minLength: 1, maxLength: 2 });

describe("indexInterceptors and indexRequests", () => {
  it("keep each pair of a webhook and a request that can match, in the original order", async () => {
    const rule = fc.record({
      operations: someOf("CREATE", "UPDATE", "*"),
      apiGroups: someOf("", "events.k8s.io", "*"),
      apiVersions: fc.constant(["*"]),
      resources: someOf("pods", "pods/*", "*/status", "events", "namespaces", "nodes", "*", "*/*"),
    });
    const requirement = fc.record({
      key: fc.constantFrom("team", "kubernetes.io/metadata.name"),
      operator: fc.constantFrom("In", "NotIn", "Exists", "DoesNotExist"),
      values: someOf("a", "b", "shop"),
    });
    const selector = fc.record({ matchExpressions: fc.array(requirement, { maxLength: 2 }) });
    const webhook = fc.record({ rules: fc.array(rule), namespaceSelector: selector, objectSelector: selector });
    const requests = ["v1/pods", "v1/pods/status", "v1/events", "v1/namespaces", "v1/nodes"].flatMap((resource) => [
      createExampleRequest(resource, { labels: { team: "b" } }),
      createExampleRequest(resource, { operation: "UPDATE", namespace: "shop", name: "shop" }),
    ]);
    const findRequests = indexRequests(requests);
    const property = fc.property(fc.array(webhook).map(parseWebhooks), (webhooks) => {
      const candidates = indexInterceptors(webhooks, objects);
      for (const request of requests) {
        const keepMatching = (list: typeof webhooks) =>
          list.filter((other) => matchesRequest(other, request, objects) !== "no");
        const expected = keepMatching(webhooks);
        expect(keepMatching(candidates.byRulesAndSelectors(request))).to.have.ordered.members(expected);
        for (const { rules } of expected) expect(findRequests(rules)).to.include(request);
      }
    });
    await fc.assert(property, { seed: 1 });
  });

  it("rule out the webhooks for other resources, namespaces and labels", () => {
    const pods = { operations: ["*"], apiGroups: [""], apiVersions: ["*"], resources: ["pods"] };
    const webhooks = parseWebhooks([
      { rules: [{ ...pods, resources: ["pods/status"] }] },
      { rules: [pods], namespaceSelector: { matchExpressions: [{ key: "team", operator: "DoesNotExist" }] } },
      { rules: [pods], objectSelector: { matchLabels: { app: "web", inject: "true" } } },
      { name: "team-a", rules: [pods], namespaceSelector: { matchLabels: { team: "a" } } },
    ]);
    const request = createExampleRequest("v1/pods", { namespace: "shop", labels: { app: "web" } });
    const candidates = indexInterceptors(webhooks, objects).byRulesAndSelectors(request);
    expect(candidates.map(({ name }) => name)).to.deep.equal(["team-a"]);
  });
});
