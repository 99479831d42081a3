import { expect } from "chai";
import { describe, it } from "mocha";
import { Pacer } from "./pacer.ts";

describe("Pacer", () => {
  /** Returns whether pacing is still on after a stall of 300 ms, followed by requests that each cost `costMs`. */
  function isPacedAfter(requests: number, costMs: number): boolean {
    const pacer = new Pacer();
    let now = 300;
    pacer.turnOn(now, now);
    for (let count = 0; count < requests; count++) pacer.recordFinish((now += costMs));
    pacer.recordStart(now);
    return !pacer.canStart(now);
  }

  it("ends after 100 cheap requests", () => {
    expect([isPacedAfter(99, 0.5), isPacedAfter(100, 0.5)]).to.deep.equal([true, false]);
  });

  it("lasts for 30 seconds while requests are expensive", () => {
    expect([isPacedAfter(1_199, 25), isPacedAfter(1_200, 25)]).to.deep.equal([true, false]);
  });
});
