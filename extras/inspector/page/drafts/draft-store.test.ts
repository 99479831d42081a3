import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { deniedPod } from "../../test/sample-reviews.ts";
import { type Draft, DraftStore } from "./draft-store.ts";

const toDraft = (text: string, review?: Draft["review"]): Draft => ({
  values: { text, user: "jane", groups: "", operation: "CREATE", resource: "" },
  lineIndex: 0,
  review,
});

/** The quota of Node's `sessionStorage`. */
const QUOTA_BYTES = 10 * 2 ** 20;

describe("DraftStore", () => {
  const open = () => new DraftStore(() => sessionStorage);
  const listTexts = (store: DraftStore) => store.list().map(({ values }) => values.text);
  afterEach(() => sessionStorage.clear());

  it("restores the drafts in the order of their last change, and skips foreign values", () => {
    const store = open();
    const [first, second] = [deniedPod({ id: "1" }), deniedPod({ id: "2" })];
    for (const draft of [toDraft("a", first), toDraft("b"), toDraft("c", second), toDraft("d", first)])
      store.save(draft);
    store.delete(second);
    sessionStorage.setItem("draft:other", "{");
    expect(listTexts(open())).to.deep.equal(["b", "d"]);
    expect(open().get(first)?.review).to.deep.equal(first);
  });

  it("keeps a draft in memory while it doesn't fit into the storage", () => {
    const store = open();
    store.save(toDraft("a".repeat(QUOTA_BYTES)));
    expect(store.get(undefined)?.values.text).to.have.length(QUOTA_BYTES);
    expect(store.isOnlyInMemory(undefined)).to.equal(true);
    store.save(toDraft("a"));
    expect(store.isOnlyInMemory(undefined)).to.equal(false);
  });

  it("keeps drafts in memory if the storage is blocked", () => {
    const store = new DraftStore(() => {
      throw new DOMException("Access is denied", "SecurityError");
    });
    store.save(toDraft("a"));
    expect([listTexts(store), store.isOnlyInMemory(undefined)]).to.deep.equal([["a"], true]);
    store.delete(undefined);
    expect(store.list()).to.deep.equal([]);
  });
});
