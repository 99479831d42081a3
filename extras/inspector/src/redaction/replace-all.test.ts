import { expect } from "chai";
import { describe, it } from "mocha";
import { replaceAll } from "./replace-all.ts";

describe("replaceAll(text, search, replacement)", () => {
  it("agrees with String.prototype.replaceAll on partial, adjacent and overlapping matches", () => {
    // Every sequence of two blocks, up to a length of six.
    const texts = Array.from({ length: 126 }, (_, index) =>
      (index + 2)
        .toString(2)
        .slice(1)
        .replace(/./g, (bit) => bit.padStart(100, "0")),
    );
    for (const search of texts.slice(0, 30)) {
      for (const text of texts) expect(replaceAll(text, search, "-")).to.equal(text.replaceAll(search, "-"));
    }
  });
});
