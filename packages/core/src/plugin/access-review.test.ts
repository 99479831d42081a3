import { expect } from "chai";
import { describe, it } from "mocha";
import { toAccessReviewSpec } from "./access-review.ts";

describe("toAccessReviewSpec(argument, requester)", () => {
  const toSpec = (resource: string) => toAccessReviewSpec({ verb: "get", resource }, { username: "alice" });

  it("accepts the resources and subresources that exist only in RBAC rules", () => {
    expect(toSpec("v1/nodes/stats")).to.have.nested.property("resourceAttributes.subresource", "stats");
    for (const resource of [
      ...["log", "metrics", "pods", "spec", "healthz", "configz", "checkpoint"].map((name) => `v1/nodes/${name}`),
      ...["v1/namespaces", "v1/pods", "apps/v1/deployments"].map((owner) => `${owner}/finalizers`),
      "v1/users",
      "v1/groups",
      "authentication.k8s.io/v1/serviceaccounts",
      "authentication.k8s.io/v1/uids",
      "authentication.k8s.io/v1/userextras/scopes",
      "certificates.k8s.io/v1/signers",
      "resource.k8s.io/v1/resourceclaims/binding",
    ]) {
      expect(() => toSpec(resource), resource).not.to.throw();
    }
  });

  it("rejects typos", () => {
    expect(() => toSpec("v1/pods/stats")).to.throw('"v1/pods/status"');
    expect(() => toSpec("v1/node/stats")).to.throw('"v1/nodes/stats"');
  });
});
