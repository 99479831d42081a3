import { expect } from "chai";
import { describe, it } from "mocha";
import { reads } from "./reads.ts";

describe("namespace-tenancy: the cache of Namespaces", () => {
  it("keeps the message about remaining finalizers only up to 1,024 characters", () => {
    const keep = (message: string) => {
      const conditions = [{ type: "NamespaceFinalizersRemaining", status: "True", message }];
      return reads["v1/namespaces"]({ metadata: { name: "team-a" }, status: { conditions } } as never);
    };
    expect(keep("x".repeat(1024)).remainingFinalizers).to.have.length(1024);
    expect(keep("x".repeat(1025)).remainingFinalizers).to.equal("");
  });
});
