import type { V1Pod } from "@kubernetes/client-node";
import { expect } from "chai";
import { findSharedClaims } from "./shared-claims.js";

function pod(claims: string[], phase = "Running"): V1Pod {
  const volumes = claims.map((claimName) => ({ name: claimName, persistentVolumeClaim: { claimName } }));
  return { spec: { containers: [], volumes: [{ name: "tmp", emptyDir: {} }, ...volumes] }, status: { phase } };
}

describe("findSharedClaims", () => {
  it("returns each claim that other Pods use once", () => {
    expect(findSharedClaims(pod(["data", "cache"]), [pod(["data"]), pod(["data", "logs"])])).to.deep.equal(["data"]);
  });

  it("ignores the Pod of the same name, which a StatefulSet's new Pod replaces", () => {
    const named = (name: string) => ({ ...pod(["data-db-0"]), metadata: { name } });
    expect(findSharedClaims(named("db-0"), [named("db-0")])).to.deep.equal([]);
    expect(findSharedClaims(named("db-0"), [named("backup")])).to.deep.equal(["data-db-0"]);
  });

  it("ignores Pods that have finished", () => {
    expect(findSharedClaims(pod(["data"]), [pod(["data"], "Succeeded"), pod(["data"], "Failed")])).to.deep.equal([]);
  });
});
