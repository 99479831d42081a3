import { expect } from "chai";
import { describe, it } from "mocha";
import { createPod } from "../test/guarded-etcd.ts";
import { BREAK_GLASS_ANNOTATION } from "./config.ts";
import { toPod } from "./pods.ts";

describe("toPod(pod)", () => {
  const isReady = (status?: object) => toPod({ ...createPod("etcd-0"), status } as never).isReady;

  it("takes the readiness from the Ready condition alone", () => {
    const scheduled = { type: "PodScheduled", status: "True" };
    expect(isReady({ conditions: [scheduled, { type: "Ready", status: "True" }] })).to.equal(true);
    expect(isReady({ conditions: [scheduled, { type: "Ready", status: "False" }] })).to.equal(false);
  });

  it("ignores a break-glass annotation that isn't a string", () => {
    const metadata = { annotations: { [BREAK_GLASS_ANNOTATION]: [["why"]] } };
    expect(toPod({ metadata } as never).breakGlass).to.equal("");
  });

  it("treats a Pod without conditions as not ready", () => {
    expect(isReady({ phase: "Pending" })).to.equal(false);
    expect(isReady(undefined)).to.equal(false);
  });
});
