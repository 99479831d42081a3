import { mock } from "node:test";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { createSanityCheck } from "./sanity-check.ts";

// `test/e2e/src/watchdog` tests that the process exits if the sample fails.
describe("createSanityCheck()", () => {
  afterEach(() => mock.restoreAll());

  it("reviews its sample at most once a second", () => {
    let now = 0;
    mock.method(performance, "now", () => now);
    const parse = mock.method(JSON, "parse");
    const check = createSanityCheck();
    const sampleCounts = [5, 6, 1_004, 1_005, 1_006].map((time) => {
      now = time;
      check();
      return parse.mock.callCount();
    });
    expect(sampleCounts).to.deep.equal([1, 1, 1, 2, 2]);
  });
});
