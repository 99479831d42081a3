import { createRequest } from "@gatewright/core/k8s";
import { expect } from "chai";
import { describe, it } from "mocha";
import { indexClusterObjects } from "../objects/cluster-objects.ts";
import { type Interceptor, parseInterceptors } from "./interceptors.ts";
import { matchRequest } from "./match-request.ts";

/** Returns whether a webhook with these fields gets a new Task in the namespace `shop`. */
function getAnswer(fields: object, objects: readonly object[] = [], groups: string[] = []) {
  const rules = [{ apiGroups: ["*"], apiVersions: ["*"], resources: ["*"], operations: ["*"] }];
  const configuration = {
    apiVersion: "admissionregistration.k8s.io/v1",
    kind: "ValidatingWebhookConfiguration",
    webhooks: [{ name: "a.example.com", rules, ...fields }],
  };
  const [interceptor] = parseInterceptors([{ object: configuration }]);
  const request = createRequest({
    operation: "CREATE",
    resource: "example.com/v1/tasks",
    object: {
      apiVersion: "example.com/v1",
      kind: "Task",
      metadata: { name: "a", namespace: "shop" },
      spec: { params: ["a"] },
    },
    oldObject: null,
    userInfo: { username: "alice", groups },
  });
  const index = indexClusterObjects({ objects: objects.map((object) => ({ object })), complete: true });
  return matchRequest(interceptor as Interceptor, request, index).answer;
}

const when = (expression: string) => ({ matchConditions: [{ name: "a", expression }] });

describe("matchRequest", () => {
  it("ignores a custom resource of kind Namespace when matching namespace labels", () => {
    const objects = [
      { apiVersion: "v1", kind: "Namespace", metadata: { name: "shop", labels: { team: "a" } } },
      { apiVersion: "servicebus.example.com/v1", kind: "Namespace", metadata: { name: "shop" } },
    ];
    expect(getAnswer({ namespaceSelector: { matchLabels: { team: "a" } } }, objects)).to.equal("yes");
  });

  it("distinguishes a field from a CEL variable of the same name", () => {
    expect(getAnswer(when("'a' in object.spec.params"))).to.equal("yes");
    expect(getAnswer(when("object.spec.?variables.hasValue()"))).to.equal("no");
    expect(getAnswer(when("params.enabled"))).to.equal("maybe");
  });

  it("supports authorizer.requestResource", () => {
    const condition = when("!authorizer.requestResource.check('breakglass').allowed()");
    expect(getAnswer(condition)).to.equal("yes");
    expect(getAnswer(condition, [], ["system:masters"])).to.equal("no");
  });
});
