import { expect } from "chai";
import { toLabelSelector } from "./matching-nodes.js";

describe("toLabelSelector", () => {
  it("requires every label, including one with an empty value", () => {
    expect(toLabelSelector({ disk: "ssd", "example.com/gpu": "" })).to.equal("disk=ssd,example.com/gpu=");
  });

  it("rejects a forged nodeSelector", () => {
    for (const forged of ["abc", { disk: [["ssd"]] }])
      expect(() => toLabelSelector(forged as never)).to.throw(TypeError);
  });

  it("is empty for a Pod without a nodeSelector", () => {
    expect(toLabelSelector(undefined)).to.equal("");
  });
});
