import { expect } from "chai";
import { describe, it } from "mocha";
import { formatTable } from "./markdown.ts";
import { appendToSections, readRows, replaceSections } from "./results-file.ts";

const DOCUMENT = "# Results\n\nIntroduction\n\n### One\n\nold\n\n### One more\n\nkept\n";

describe("replaceSections", () => {
  it("replaces a section in place, and keeps the others", () => {
    expect(replaceSections(DOCUMENT, "### One\n\nnew\n")).to.equal(DOCUMENT.replace("old", "new"));
  });

  it("appends a section with a new heading", () => {
    expect(replaceSections(DOCUMENT, "### Two\n\nnew\n")).to.equal(`${DOCUMENT}\n### Two\n\nnew\n`);
  });
});

describe("appendToSections", () => {
  it("ends every section with the note", () => {
    expect(appendToSections("### A\n\na\n\n### B\n\nb\n", "note")).to.equal(
      "### A\n\na\n\nnote\n\n### B\n\nb\n\nnote\n",
    );
  });
});

describe("readRows", () => {
  it("reads the rows that formatTable wrote", () => {
    const rows = [
      ["Koa", "1 (1–2)"],
      ["Gatewright", ""],
    ];
    const document = replaceSections(DOCUMENT, formatTable("One", ["Server", "ms"], rows));
    expect(readRows(document, "One")).to.deep.equal(rows);
  });

  it("returns undefined for a missing section", () => {
    expect(readRows(DOCUMENT, "Two")).to.equal(undefined);
  });
});
