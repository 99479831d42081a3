import { admit, creates } from "@gatewright/testing";
import type { V1Pod } from "@kubernetes/client-node";
import { expect } from "chai";
import config from "./gatewright.config.js";

describe("the configuration", () => {
  it("admits an annotated Pod with the log shipper", async () => {
    const pod: V1Pod = {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "web", creationTimestamp: new Date(), annotations: { "sidecar.example.com/inject": "true" } },
      spec: { containers: [{ name: "app", image: "nginx" }] },
    };
    const { allowed, object } = await admit(config.webhooks, creates(pod));
    expect(allowed).to.equal(true);
    expect(object).to.have.nested.property("spec.initContainers[0].name", "log-shipper");
    expect(object).to.have.nested.property("spec.initContainers[0].resources.limits").with.keys("cpu", "memory");
  });
});
