import { expect } from "chai";
import { describe, it } from "mocha";
import { roleBinding } from "../test/objects.ts";
import { ROLE_BINDINGS, reads } from "./reads.ts";

describe("namespace-tenancy: the cache of Namespaces", () => {
  it("keeps the message about remaining finalizers only up to 1,024 characters", () => {
    const keep = (message: string) => {
      const conditions = [{ type: "NamespaceFinalizersRemaining", status: "True", message }];
      return reads["v1/namespaces"]({ metadata: { name: "team-a" }, status: { conditions } } as never);
    };
    expect(keep("x".repeat(1024)).remainingFinalizers).to.have.length(1024);
    expect(keep("x".repeat(1025)).remainingFinalizers).to.equal("");
  });

  for (const type of ["ContentFailure", "DiscoveryFailure", "GroupVersionParsingFailure"]) {
    it(`drops that message while it's incomplete because of a ${type}`, () => {
      const keep = (status: string) => {
        const conditions = [
          { type: `NamespaceDeletion${type}`, status },
          { type: "NamespaceFinalizersRemaining", status: "True", message: "some" },
        ];
        return reads["v1/namespaces"]({ metadata: { name: "team-a" }, status: { conditions } } as never);
      };
      expect([keep("True").remainingFinalizers, keep("False").remainingFinalizers]).to.deep.equal(["", "some"]);
    });
  }
});

describe("namespace-tenancy: the cache of RoleBindings", () => {
  const { keep } = reads[ROLE_BINDINGS];

  it("keeps the subjects of the longest valid annotation", () => {
    const names = Array.from({ length: 100 }, (_, index) => String(index).padEnd(78, "x"));
    expect(keep(roleBinding("team-a", names) as never).subjects).to.have.length(100);
  });

  it("keeps no padding", () => {
    const names = Array.from({ length: 10_000 }, (_, index) => `example.com/${index}`);
    const binding = roleBinding("team-a", names, { role: "x".repeat(100_000) });
    const kept = keep({ ...binding, metadata: { ...binding.metadata, finalizers: names } } as never);
    expect(JSON.stringify(kept).length).to.be.below(200);
  });
});
