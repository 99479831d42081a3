import { expect } from "chai";
import { describe, it } from "mocha";
import { deniedPod } from "../../test/sample-reviews.ts";
import { applyEvents, type ConnectionEvent, emptyModel } from "./model.ts";

const connected = { type: "connected" } as const;
const stateEvent = (startedAt: string): ConnectionEvent => ({
  type: "state",
  state: { startedAt, plugins: [], omitted: { skipped: 0, evicted: 0 } },
});
const reviewEvent = (id: string): ConnectionEvent => ({ type: "review", review: deniedPod({ id }) });
const countDenials = ({ minutes }: typeof emptyModel) =>
  [...minutes.values()].reduce((sum, count) => sum + count.denials, 0);

describe("applyEvents(model, events)", () => {
  const first = applyEvents(emptyModel, [connected, stateEvent("1"), reviewEvent("a"), reviewEvent("b")]);

  it("counts a review once if the server sends the review again after a lost connection", () => {
    const second = applyEvents(first, [connected, stateEvent("1"), reviewEvent("b"), reviewEvent("c")]);
    expect([...second.reviews.keys()]).to.deep.equal(["b", "c"]);
    expect(countDenials(second)).to.equal(3);
  });

  it("still counts a review that the server has removed", () => {
    const second = applyEvents(first, [{ type: "removed", id: "a" }]);
    expect([...second.reviews.keys()]).to.deep.equal(["b"]);
    expect(countDenials(second)).to.equal(2);
  });

  it("keeps the reviews when the state changes", () => {
    expect(applyEvents(first, [stateEvent("1")]).reviews.size).to.equal(2);
  });

  it("discards the earlier reviews after a restart of the server", () => {
    const second = applyEvents(first, [connected, stateEvent("2"), reviewEvent("a")]);
    expect([...second.reviews.keys()]).to.deep.equal(["a"]);
    expect(countDenials(second)).to.equal(1);
    expect([first.hasRestarted, second.hasRestarted]).to.deep.equal([false, true]);
  });
});
