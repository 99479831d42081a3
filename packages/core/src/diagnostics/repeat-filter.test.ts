import { mock } from "node:test";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { createRepeatFilter } from "./repeat-filter.ts";

describe("createRepeatFilter(repeatMs)", () => {
  afterEach(() => mock.restoreAll());

  it("drops only consecutive duplicates", () => {
    const filter = createRepeatFilter();
    const logged = ["a", "a", "b", "b", "a"].filter((message) => filter.shouldLog(message));
    expect(logged).to.deep.equal(["a", "b", "a"]);
  });

  it("logs the same message again after a reset", () => {
    const filter = createRepeatFilter();
    filter.shouldLog("a");
    filter.reset();
    expect(filter.shouldLog("a")).to.be.true;
  });

  it("repeats a message once repeatMs have passed since it was last logged", () => {
    let now = 0;
    mock.method(performance, "now", () => now);
    const filter = createRepeatFilter(100);
    const loggedAt = [0, 60, 99, 100, 160, 200].filter((time) => {
      now = time;
      return filter.shouldLog("a");
    });
    expect(loggedAt).to.deep.equal([0, 100, 200]);
  });
});
