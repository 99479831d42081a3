/** Pages from the Markdown files of the repository. */
import { spawnSync } from "node:child_process";
import { existsSync, globSync } from "node:fs";
import { join, matchesGlob, posix } from "node:path";
import { getTitle, type Page, ROOT, readRepositoryFile, toBlock } from "./page.ts";

/** A glob for the files that become pages, unless they match `NOT_FOR_USERS`. */
const DOCUMENTS =
  "{*.md,{docs,packages,extras,examples,test/bench,tools/{cli,create-gatewright,playground}}/**/*.md,tools/site/index.md}";
const NOT_FOR_USERS = /\/templates\/|\/template\.md$|^MAINTAINING\.md$/;

/** The first matching pattern gives the route of a file. */
const ROUTES: [RegExp, string][] = [
  [/^tools\/site\/index\.md$/, "index"],
  [/^README\.md$/, "start"],
  [/^extras\/policies\/README\.md$/, "policies/index"],
  [/^extras\/policies\/docs\/(.*)\.md$/, "policies/$1"],
  [/^examples\/recipes\/src\/(.*)\.md$/, "recipes/$1"],
  [/^(.*)\/README\.md$/, "$1/index"],
  [/^(.*)\.md$/, "$1"],
];

function toRoute(source: string): string {
  const [pattern, route] = ROUTES.find(([candidate]) => candidate.test(source))!;
  return source.replace(pattern, route).toLowerCase();
}

/** Returns the name of the built-in policy that a file describes. */
function getPolicyName(source: string): string | undefined {
  if (source === "packages/plugin-run-as-nonroot/README.md") return "run-as-nonroot";
  return /^extras\/policies\/docs\/(.*)\.md$/.exec(source)?.[1];
}

/** Inserts the playground before the first section, or at the end if there is none. */
function addPlayground(markdown: string, policy: string): string {
  const section = `## Try it\n\n${toBlock("playground", `policy=${policy}`)}`;
  // `(?![^])` matches only at the end of the text, whereas `$` would match at the end of each line.
  return markdown.replace(/^(?=## )|(?![^])/m, `\n${section}\n\n`);
}

/** Appends a link to the playground, and the recipe's plugin and test. */
function addRecipe(markdown: string, source: string): string {
  const name = posix.basename(source, ".md");
  const toCode = (extension: string) => toBlock("ts", readRepositoryFile(source.replace(/\.md$/, extension)));
  // The playground can't call a service.
  const hasMock = existsSync(join(ROOT, source.replace(/\.md$/, ".mock.ts")));
  return [
    markdown,
    ...(hasMock ? [] : [toBlock("playground-link", `recipe=${name}`)]),
    `## The plugin\n\n${toCode(".ts")}`,
    `## The test\n\n${toCode(".test.ts")}`,
    ...(hasMock ? [`## The mock\n\n${toCode(".mock.ts")}`] : []),
  ].join("\n\n");
}

function createRecipeIndex(pages: Page[]): Page {
  const links = pages
    .filter(({ route }) => route.startsWith("recipes/"))
    .map((page) => `- [${getTitle(page)}](src/${posix.basename(page.source)})`);
  return {
    route: "recipes/index",
    // The page has no file of its own. This one only serves as the base of its relative links.
    source: "examples/recipes/package.json",
    markdown: `# Recipes\n\nEach recipe answers a question with a short plugin and its test.\n\n${links.join("\n")}`,
  };
}

/** Returns the tracked files, or all of them in an unpacked archive. */
function listMarkdownFiles(): string[] {
  const { status, stdout } = spawnSync("git", ["--git-dir=.git", "ls-files", "*.md"], { cwd: ROOT, encoding: "utf8" });
  if (status === 0) return stdout.split("\n");
  return globSync("**/*.md", { cwd: ROOT, exclude: ["**/node_modules", "**/dist"] }).toSorted();
}

export function readDocuments(): Page[] {
  const pages = listMarkdownFiles()
    .filter((source) => matchesGlob(source, DOCUMENTS) && !NOT_FOR_USERS.test(source))
    .map((source) => {
      const route = toRoute(source);
      const policy = getPolicyName(source);
      let markdown = readRepositoryFile(source);
      if (policy !== undefined) markdown = addPlayground(markdown, policy);
      if (route.startsWith("recipes/")) markdown = addRecipe(markdown, source);
      return { route, source, markdown };
    });
  return [...pages, createRecipeIndex(pages)];
}
