import { readFileSync } from "node:fs";
import { expect } from "chai";
import { describe, it } from "mocha";
import { findFiles, toReleased, toUnreleased } from "./release-texts.ts";

/** Returns the lines that match, in the files as they read until the release. */
function findLines(files: string[], pattern: RegExp): string[] {
  return files.flatMap((file) =>
    toUnreleased(readFileSync(file, "utf8"))
      .split("\n")
      .filter((line) => pattern.test(line))
      .map((line) => `${file}: ${line.trim()}`),
  );
}

describe("until-release blocks", () => {
  for (const [language, until, after, end] of [
    ["Markdown", "<!-- until-release -->", "<!-- after-release", "-->"],
    ["TypeScript", "  // until-release", "  /* after-release", "  */"],
  ]) {
    it(`resolve to the unreleased or the released text in ${language}`, () => {
      const text = ["a", until, "b", after, "$1", end, "c", until, after, "d", end, ""].join("\n");
      expect(toUnreleased(text)).to.equal("a\nb\nc\n");
      expect(toReleased(text)).to.equal("a\n$1\nc\nd\n");
    });
  }

  it("have complete markers", () => {
    const marker = /^\W*(?:until|after)-release\W*$/;
    expect(findLines(findFiles("-release"), marker)).to.deep.equal([]);
  });

  // until-release
  it("contain every reference to a published package, image, chart or site", () => {
    const published = [
      /npm (?:create|init) @?gatewright/,
      /(?:npm (?:i|install|add|exec)|pnpm (?:add|dlx)|yarn (?:add|dlx))(?: [\w@/.=-]+)* @?gatewright(?![\w-]|\/core@git\+)/,
      // Without `--no-install`, npx downloads the package if a command runs outside of a project.
      /npx (?:(?:-y|--yes|-p) )?(?:@|create-)?gatewright/,
      /(?:ghcr\.io|docker\.io|quay\.io|github(?:usercontent)?\.com)[/:]gatewright/,
      /gatewright\.github\.io|https?:\/\/(?:www\.)?gatewright\.(?:dev|io|org|com)/,
      /(?:unpkg\.com|jsdelivr\.net|esm\.sh|npmjs\.(?:com|org)|shields\.io)\S*gatewright/,
      /uses: gatewright\//,
    ];
    const pattern = new RegExp(published.map(({ source }) => source).join("|"));
    // Users do not read tests. npm's provenance needs the repository's URL in each package.json.
    const files = findFiles("gatewright").filter(
      (file) => !/\.test\.ts$|^(?:packages|extras|tools)\/[\w-]+\/package\.json$/.test(file),
    );
    expect(files).to.include("README.md");
    expect(findLines(files, pattern)).to.deep.equal([]);
  });
  /* after-release
   */
});
