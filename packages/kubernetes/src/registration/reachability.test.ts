import { expect } from "chai";
import { describe, it } from "mocha";
import { getReachabilityAdvice } from "./reachability.ts";

describe("getReachabilityAdvice", () => {
  for (const [error, advice] of [
    ["x509: certificate signed by unknown authority", "The registered CA didn't sign the served certificate"],
    ["x509: certificate has expired or is not yet valid", "rejects the served certificate"],
    ["x509: certificate is valid for a.shop.svc, not hook.shop.svc", "rejects the served certificate"],
  ] as const) {
    it(`blames the certificate for "${error}"`, () => {
      expect(getReachabilityAdvice(`tls: failed to verify certificate: ${error}`))
        .to.include(advice)
        .and.not.include("firewalls");
    });
  }

  it("blames the network for a timeout", () => {
    expect(getReachabilityAdvice("context deadline exceeded")).to.include("firewalls");
  });
});
