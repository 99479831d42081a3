import { expect } from "chai";
import { describe, it } from "mocha";
import type { Config } from "./config.ts";
import { getCreationTime, reads } from "./reads.ts";
import { describeProtectedChange } from "./review.ts";

describe("namespace-quota: padded and forged objects", () => {
  const config = { rules: [{ match: {}, quota: { pods: 1, cpu: 1 } }], excludedNamespaces: [] } as unknown as Config;
  const metadata = { name: "gatewright-quota" };
  const padding = Object.fromEntries(Array.from({ length: 1_000 }, (_, index) => [`example.com/${index}`, "1"]));

  it("caches only the configured limits of a ResourceQuota, and no long quantity", () => {
    const status = { hard: { ...padding, pods: "1" }, used: { ...padding, pods: "0", cpu: "1".repeat(65) } };
    const kept = reads(config)["v1/resourcequotas"].keep({ metadata, spec: { hard: padding }, status } as never);
    expect(kept.status).to.deep.equal({ hard: { pods: "1" }, used: { pods: "0", cpu: "9223372036854775807" } });
    expect(JSON.stringify(kept).length).to.be.below(300);
  });

  it("doesn't cache the spec of a LimitRange", () => {
    const spec = { limits: [{ type: "Pod", max: padding }] };
    expect(JSON.stringify(reads(config)["v1/limitranges"].keep({ metadata, spec } as never)).length).to.be.below(300);
  });

  it("doesn't convert a list to a time", () => {
    expect(getCreationTime({ metadata: { creationTimestamp: [["2026-01-01"]] as never } })).to.deep.equal(Number.NaN);
  });

  it("throws for a string in place of a quota's limits", () => {
    const object = { metadata: { name: "own" }, spec: { hard: "text" } };
    const request = { resource: { group: "", resource: "resourcequotas" }, namespace: "team-a", userInfo: {}, object };
    expect(() => describeProtectedChange(request as never, undefined, config)).to.throw(TypeError, "must be a map");
  });
});
