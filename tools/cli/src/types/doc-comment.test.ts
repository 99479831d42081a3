import { expect } from "chai";
import { describe, it } from "mocha";
import { docComment } from "./doc-comment.ts";

describe("docComment(description, indent)", () => {
  it("returns the first paragraph, on one line if it is short", () => {
    expect(docComment("A pod.\n\nMore of it.", "  ")).to.equal("  /** A pod. */\n");
  });

  it("wraps lines, and ends a long paragraph after a whole sentence", () => {
    const long = `The first sentence, e.g. this one. ${"Word ".repeat(60)}.`;
    expect(docComment(long)).to.equal("/** The first sentence, e.g. this one. */\n");
    const lines = docComment("word ".repeat(40)).trimEnd().split("\n");
    expect(lines[0]).to.equal("/**");
    expect(lines.at(-1)).to.equal(" */");
    expect(Math.max(...lines.map((line) => line.length))).to.be.at.most(100);
  });

  it("writes @deprecated for deprecated fields", () => {
    expect(docComment("An alias.\n\nDeprecated: Use b instead. It has more.")).to.equal(
      "/**\n * An alias.\n * @deprecated Use b instead.\n */\n",
    );
    expect(docComment("Deprecated: Use b")).to.equal("/** @deprecated Use b */\n");
  });

  it("omits the link to the API conventions", () => {
    const link = "https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#spec";
    expect(docComment(`What is wanted. More info: ${link}`)).to.equal("/** What is wanted. */\n");
  });

  it("escapes the end of a comment, and returns no comment without text", () => {
    expect(docComment("a */ b")).to.equal("/** a *\\/ b */\n");
    expect(docComment("")).to.equal("");
    expect(docComment(undefined)).to.equal("");
  });
});
