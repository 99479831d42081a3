import { AWKWARD_NAMES, pasteCommand } from "@gatewright/test-helpers/paste-command";
import { expect } from "chai";
import { describe, it } from "mocha";
import { shellQuote } from "./shell-quote.ts";

describe("shellQuote(text)", () => {
  it("returns an argument that a shell passes on unchanged", () => {
    const texts = [...AWKWARD_NAMES, "/my work/a", "$HOME", "~", "a=b", "", "\n\n", "-%s\t😀"];
    expect(pasteCommand(`kubectl ${texts.map(shellQuote).join(" ")}`).args).to.deep.equal(texts);
  });

  it("leaves a plain word as it is", () => {
    for (const text of ["/a/b.yaml", "web=nginx:1.29"]) expect(shellQuote(text)).to.equal(text);
  });
});
