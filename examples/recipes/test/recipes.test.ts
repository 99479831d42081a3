import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { describe, it } from "mocha";
import { listRecipes, names, readRecipeFile } from "./recipes.ts";

describe("recipes", () => {
  for (const name of names) {
    it(`${name} is short, imports only core, and has a test and a page titled with a question`, () => {
      const source = readRecipeFile(`${name}.ts`);
      // reserve-hosts is longer, because it includes its cleanup.
      expect(source.trimEnd().split("\n")).to.have.length.at.most(name === "reserve-hosts" ? 130 : 75);
      expect(source.match(/(?<=\b(?:from|import) ")[^"]+/g)).to.deep.equal(["@gatewright/core"]);
      const text = readRecipeFile(`${name}.md`);
      expect(text).to.match(/^# .+\?\n/);
      expect(readRecipeFile(`${name}.test.ts`)).to.contain("PluginTester.run(");
    });
  }

  it("team-limits promises only a soft limit in its title and its summary", () => {
    const [title, summary] = readRecipeFile("team-limits.md").split("\n\n");
    for (const text of [title, summary]) expect(text).to.match(/\bsoft\b/);
  });
});

describe("listRecipes(path)", () => {
  it("ignores hidden files, such as Finder's .DS_Store", () => {
    const folder = mkdtempSync(join(tmpdir(), "gatewright-recipes-"));
    try {
      for (const file of [".DS_Store", "a.ts", "a.test.ts"]) writeFileSync(join(folder, file), "");
      expect(listRecipes(folder)).to.deep.equal(["a"]);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
