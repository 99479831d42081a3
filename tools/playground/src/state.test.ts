import { expect } from "chai";
import { describe, it } from "mocha";
import { initialState, parseState, toFragment } from "./state.ts";

const throughLink = (changes: object) =>
  parseState(toFragment({ ...initialState, ...changes }).replace("state=", ""), Object.keys(initialState.policies));

describe("state in a link", () => {
  it("round-trips Unicode and special characters", () => {
    const manifest = "ä 漢 🙂 ???>>> \0 %20 #&=";
    expect(throughLink({ manifest })).to.deep.equal({ ...initialState, manifest });
  });

  it("is rejected with wrong types, unknown policies or too much text", () => {
    for (const changes of [
      { manifest: { type: "img" } },
      { policies: null },
      { policies: { constructor: {} } },
      { policies: { "pod-security": { level: 1 } } },
      { command: "; reboot" },
      { config: { a: [] } },
      { manifest: "a".repeat(800_000) },
    ]) {
      expect(() => throughLink(changes), JSON.stringify(changes).slice(0, 80)).to.throw();
    }
  });
});
