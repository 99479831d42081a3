import { expect } from "chai";
import { toLabelSelector } from "./matching-nodes.js";

describe("toLabelSelector", () => {
  it("requires every label, including one with an empty value", () => {
    expect(toLabelSelector({ disk: "ssd", "example.com/gpu": "" })).to.equal("disk=ssd,example.com/gpu=");
  });

  it("is empty for a Pod without a nodeSelector", () => {
    expect(toLabelSelector(undefined)).to.equal("");
  });
});
