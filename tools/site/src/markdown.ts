/** Makes Markdown that was written for GitHub work on the site. */
import { existsSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import type { MarkdownRenderer } from "vitepress";
import { BASE, type Page, REPOSITORY, ROOT } from "./page.ts";

/** Matches the arrows and lines of a diagram, in Unicode or ASCII. */
const DIAGRAM_CHARACTERS = /[←-⇿─-◿]|-->|\+--/;

/** Returns the block for the languages `playground` and `playground-link`. */
function renderPlayground(language: string, fragment: string): string {
  const hash = fragment === "" ? "" : `#${fragment}`;
  // Without `target`, the VitePress router would treat the link as an internal page.
  return language === "playground"
    ? `<iframe class="playground" title="Playground" src="${BASE}playground/?embed${hash}"></iframe>`
    : `<p><a class="open-playground" target="_self" href="${BASE}playground/${hash}">Open in the playground</a></p>`;
}

/** Returns whether a block has commands or their output. Diagrams with arrows or lines must not wrap. */
function shouldWrap(language: string, content: string): boolean {
  if (language === "text") return !DIAGRAM_CHARACTERS.test(content);
  return language === "console" || language === "sh";
}

export function adaptMarkdown(md: MarkdownRenderer, pages: Page[]): void {
  rewriteLinks(md, pages);
  customizeFences(md);
  escapeInterpolation(md);
}

/** Resolves links and images relative to each page's source file in the repository. */
function rewriteLinks(md: MarkdownRenderer, pages: Page[]): void {
  // Take the first match: the pages of errors and alerts share their source with a document, and come after it.
  const findPage = (file: string) =>
    pages.find(({ source }) => source === file || source === posix.join(file, "README.md"));

  /** Returns the URL of a page of the site, or else of a file on GitHub. Undefined if there is no `REPOSITORY`. */
  function toUrl(href: string, { source }: Page): string | undefined {
    const isUrlOrAnchor = /^([a-z]+:|#)/.test(href);
    if (isUrlOrAnchor) return href;
    const [path = "", hash = ""] = href.split(/(?=#)/);
    const file = posix.join(posix.dirname(source), path);
    const page = findPage(file);
    // A generated page can have a JSON file as its source, such as the JSON Schema. Link to that file itself.
    if (page !== undefined && !page.source.endsWith(".json")) return `/${page.route}.md${hash}`;
    if (!existsSync(join(ROOT, file))) throw new Error(`${source}: ${href} does not exist.`);
    if (REPOSITORY === undefined) return undefined;
    const kind = statSync(join(ROOT, file)).isDirectory() ? "tree" : "blob";
    return `${REPOSITORY}/${kind}/main/${file}${hash}`;
  }

  md.core.ruler.push("repository-links", ({ tokens, env }) => {
    const page = pages.find(({ route }) => `${route}.md` === env.relativePath);
    if (page === undefined) return;
    const inlineTokens = tokens.flatMap(({ children }) => children ?? []);
    for (const [index, token] of inlineTokens.entries()) {
      if (token.type === "link_open") {
        const url = toUrl(token.attrGet("href")!, page);
        if (url !== undefined) {
          token.attrSet("href", url);
        } else {
          // There is nothing to link to, so keep only the text.
          token.type = "text";
          inlineTokens.slice(index).find(({ type }) => type === "link_close")!.type = "text";
        }
      } else if (token.type === "image") {
        const image = join(ROOT, posix.dirname(page.source), token.attrGet("src")!);
        token.attrSet("src", posix.relative(posix.dirname(env.path), image));
      }
    }
  });
}

/** Renders the playground blocks, and marks the code blocks whose lines may wrap. */
function customizeFences(md: MarkdownRenderer): void {
  const { rules } = md.renderer;
  const renderFence = rules.fence!;
  rules.fence = (tokens, index, ...otherArgs) => {
    const { info, content } = tokens[index]!;
    if (info.startsWith("playground")) return renderPlayground(info, content.trim());
    const html = renderFence(tokens, index, ...otherArgs);
    return shouldWrap(info, content) ? html.replace('class="', 'class="wrap ') : html;
  };
}

/** Escapes `{{`, which Vue would otherwise evaluate. */
function escapeInterpolation(md: MarkdownRenderer): void {
  const { rules } = md.renderer;
  for (const name of ["text", "code_inline"]) {
    const render = rules[name]!;
    rules[name] = (...args) => render(...args).replaceAll("{{", "{&#123;");
  }
}
