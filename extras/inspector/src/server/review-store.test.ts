import { expect } from "chai";
import { describe, it } from "mocha";
import { measureKeptMegabytes } from "../../../../packages/core/test/kept-memory.ts";
import type { RecordedReview } from "../protocol/recorded-review.ts";
import { ReviewStore } from "./review-store.ts";

const createReview = (id: string, result: RecordedReview["result"], text = "") =>
  ({ id, result, patch: [{ op: "add", path: "/x", value: text }] }) as unknown as RecordedReview;

describe("ReviewStore", () => {
  it("stores at most 500 reviews, and evicts allowed reviews before an older denial", () => {
    const store = new ReviewStore();
    const removed: string[] = [];
    store.subscribe(({ removed: id }) => void (id !== undefined && removed.push(id)));
    store.add(createReview("denied", "denied"));
    for (let index = 0; index < 600; index++) store.add(createReview(`${index}`, "allowed"));
    expect([...store.list()]).to.have.length(500);
    expect(store.get("denied")).not.to.equal(undefined);
    // 601 reviews were added, and 500 remain.
    expect(removed).to.have.length(101);
    expect(store.omitted).to.deep.equal({ skipped: 0, evicted: 101 });
  });

  it("keeps a new allowed review even if the store is full of denials", () => {
    const store = new ReviewStore();
    for (let index = 0; index < 1_000; index++) store.add(createReview(`d${index}`, "denied"));
    store.add(createReview("last", "allowed"));
    expect(store.get("last")).not.to.equal(undefined);
  });

  it("stores at most 16 MiB", () => {
    const store = new ReviewStore();
    for (let index = 0; index < 40; index++) {
      store.add(createReview(`${index}`, "denied", "x".repeat(1_000_000)));
    }
    expect([...store.list()]).to.have.length(16);
  });

  it("needs no more memory for numeric keys than for their text", () => {
    const store = new ReviewStore();
    const patch = [{ op: "add", path: "/x", value: Array.from({ length: 5_000 }, () => ({ 34: 0 })) }] as const;
    const megabytes = measureKeptMegabytes((text) => store.add({ ...createReview(text.slice(0, 5), "denied"), patch }));
    // The parsed objects would take 35 MB.
    expect(megabytes).to.be.below(5);
  });

  it("doesn't retain the large strings that a review's values were sliced from", () => {
    const store = new ReviewStore();
    const megabytes = measureKeptMegabytes((text) =>
      store.add(createReview(text.slice(0, 5), "denied", text.slice(0, 50))),
    );
    // Retaining the 20 original strings would take 20 MB.
    expect(megabytes).to.be.below(5);
  });
});
