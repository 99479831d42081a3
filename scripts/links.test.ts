import { existsSync, globSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { expect } from "chai";
import { describe, it } from "mocha";
import { listSourceFiles } from "./source-files.ts";

const link = /\]\((?![a-z]+:)([^)#\s]*)(?:#([^)]+))?\)/g;

/** Returns the anchors that GitHub gives to the headings of a page. */
function getAnchors(text: string): string[] {
  return [...text.matchAll(/^#+ (.+)$/gm)].map(([, heading = ""]) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N} _-]/gu, "")
      .replaceAll(" ", "-"),
  );
}

describe("the links in the documentation", () => {
  it("point to existing files and headings", () => {
    // The links in the templates are correct in a new project. The reports in interfaces/ are code.
    const pages = listSourceFiles().filter((page) => page.endsWith(".md") && !/\/templates\/|^interfaces\//.test(page));
    expect(pages).to.include("README.md");
    const broken = pages.flatMap((page) =>
      [...readFileSync(page, "utf8").matchAll(link)]
        .filter(([, path = "", anchor]) => {
          const target = path === "" ? page : join(posix.dirname(page), path);
          if (!existsSync(target)) return true;
          return anchor && !getAnchors(readFileSync(target, "utf8")).includes(anchor);
        })
        .map(([text]) => `${page}: ${text}`),
    );
    expect(broken).to.deep.equal([]);
  });

  it("point to existing pages and headings in messages and comments, too", () => {
    const sources = listSourceFiles().filter(
      (file) => /\.(tsx?|js|yaml|json)$/.test(file) && !/\.test\.|^test\//.test(file),
    );
    const references = sources.flatMap((file) =>
      // Skip the docs of other projects, such as `fulcio/docs/oid-info.md`. A page of the site ends with `.html`.
      [...readFileSync(file, "utf8").matchAll(/(?<!fulcio\/)\b(docs\/[\w/-]+)\.(?:md|html)(?:#([\w-]+))?/g)].map(
        ([, path, anchor]) => ({ file, page: `${path}.md`, anchor }),
      ),
    );
    expect(references.map(({ page }) => page)).to.include("docs/uninstalling.md");
    const broken = references.filter(
      ({ page, anchor }) => !existsSync(page) || (anchor && !getAnchors(readFileSync(page, "utf8")).includes(anchor)),
    );
    expect(broken).to.deep.equal([]);
  });

  it("make every page in docs/ reachable from docs/README.md", () => {
    const linked = [...readFileSync("docs/README.md", "utf8").matchAll(link)].map(([, path]) => path);
    // The decisions have their own list.
    const pages = globSync("**/*.md", { cwd: "docs", exclude: ["README.md", "decisions/0*"] });
    expect(pages).to.include("guides/validate.md");
    expect(pages.filter((page) => !linked.includes(page))).to.deep.equal([]);
  });
});
