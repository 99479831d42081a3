/**
 * Type-checks the documentation's code against the built packages: `npm run check snippets`. Also lints it, and the
 * other code that users copy, with `.oxlintrc.examples.jsonc`.
 *
 * Each ```ts block becomes a module in `.cache/snippets`.
 * If the first line of a block is `// some-name.ts`, other blocks of the same page can import "./some-name.ts".
 * Use ```text for code that does not compile.
 */
import { spawnSync } from "node:child_process";
import { cpSync, globSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { readSnippets, type Snippet } from "./snippets.ts";

const OUTPUT_FOLDER = ".cache/snippets";

/** Matches languages of code blocks that look as if their code was checked, although it is not. */
const UNCHECKED_LANGUAGE = /^(?:ts\s.*|tsx|typescript|mts|js|jsx|javascript|mjs)\b/;

/** These snippets need generated types, or another page's files. Their own tests compile the code in a project. */
const isCompiledByTests = ({ file, code }: Snippet): boolean =>
  ["docs/tutorial.md", "docs/guides/existing-project.md"].includes(file) ||
  (file === "docs/guides/test.md" && code.startsWith("// integration.test.ts"));

/** Third-party packages that snippets import, each mapped to a workspace package that has it installed. */
const LIBRARIES = {
  express: "packages/core",
  koa: "packages/core",
  zod: "packages/core",
  "@types/express": "packages/core",
  "lru-cache": "test/e2e",
  redis: "test/e2e",
  "@kubernetes/client-node": "test/e2e",
};

/** The code outside of Markdown files that users copy. */
const EXAMPLE_GLOBS = [
  "examples/{injector,operator,recipes,server}/**/*.ts",
  "tools/create-gatewright/templates/**/*.ts",
];

/** Plugins of a project outside of the workspace. Their imports resolve only in a copy next to the snippets. */
const STANDALONE_PLUGINS = ["inject-sidecar", "required-labels", "matching-nodes"].map(
  (name) => `examples/custom-webhook/src/${name}.ts`,
);

/** Matches the tests of this repository, as opposed to example tests, and a template that compiles only in a project. */
const NOT_AN_EXAMPLE =
  /\.(?:control-plane|slow)\.test\.ts$|^examples\/(?:recipes|server)\/test\/|^examples\/server\/.*\.test\.ts$|\/_[^/]+$/;

const TSCONFIG = {
  extends: relative(OUTPUT_FOLDER, "tsconfig.base.json"),
  compilerOptions: {
    noEmit: true,
    composite: false,
    declaration: false,
    declarationMap: false,
    rewriteRelativeImportExtensions: false,
    allowImportingTsExtensions: true,
    moduleDetection: "force",
    // A snippet may declare names that only the text of the page uses.
    noUnusedLocals: false,
    noUnusedParameters: false,
    types: ["node", "mocha"],
  },
  include: ["**/*.ts"],
};

/** Captures the path, line, column and message of an error such as `a.ts(3,7): error TS2322: …`. */
const TSC_ERROR = /^(.+?)\((\d+),(\d+)\): (.*)$/;

/** Captures the same parts of an oxlint error such as `a.ts:3:7: Unexpected any`. */
const LINT_ERROR = /^(.+?\.ts):(\d+):(\d+): (.*)$/;

function linkPackage(name: string, target: string): void {
  const link = join(OUTPUT_FOLDER, "node_modules", name);
  mkdirSync(dirname(link), { recursive: true });
  symlinkSync(resolve(target), link, "dir");
}

/** Links each package by its name, as in a user's project. */
function linkPackages(): void {
  for (const manifest of globSync("{packages,extras,tools}/*/package.json")) {
    const { name } = JSON.parse(readFileSync(manifest, "utf8")) as { name: string };
    linkPackage(name, dirname(manifest));
  }
  for (const [name, dependent] of Object.entries(LIBRARIES)) linkPackage(name, join(dependent, "node_modules", name));
}

/**
 * Writes one block and returns its path. tsc uses the same path in its errors.
 *
 * @throws Error if another block of the page has the same name
 */
function writeSnippet({ file, line, code }: Snippet): string {
  const pageFolder = join(OUTPUT_FOLDER, file.replaceAll("/", "__"));
  const name = /^\/\/ ([\w./-]+\.ts)\n/.exec(code)?.[1] ?? `line-${line}.ts`;
  const path = join(pageFolder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, code, { flag: "wx" });
  return path;
}

rmSync(OUTPUT_FOLDER, { recursive: true, force: true });
linkPackages();
// These pages tell their readers to copy the files that their snippets import.
cpSync("examples/server/src/webhooks.ts", join(OUTPUT_FOLDER, "examples__server__README.md/webhooks.ts"));
for (const name of ["add-a-sidecar", "protect-from-deletion"]) {
  const pageFolder = join(OUTPUT_FOLDER, `examples__recipes__src__${name}.md`);
  cpSync(`examples/recipes/src/${name}.ts`, join(pageFolder, `plugins/${name}.ts`));
}
writeFileSync(join(OUTPUT_FOLDER, "tsconfig.json"), JSON.stringify(TSCONFIG));

const errors: string[] = [];
const snippetsByPath = new Map<string, Snippet>();
for (const snippet of readSnippets()) {
  const location = `${snippet.file}:${snippet.line}`;
  if (UNCHECKED_LANGUAGE.test(snippet.language)) {
    errors.push(`${location}: fence it as \`ts\`, which is checked, or as \`text\`, which is not`);
  }
  if (snippet.language !== "ts" || isCompiledByTests(snippet)) continue;
  try {
    snippetsByPath.set(writeSnippet(snippet), snippet);
  } catch {
    errors.push(`${location}: another block of this page has the same name in its first line`);
  }
}

/** Runs a tool. If it fails, adds its output to `errors`. */
function runTool(command: string, args: readonly string[], errorPattern: RegExp): void {
  const { error, status, stdout, stderr } = spawnSync(command, args, { encoding: "utf8" });
  if (error !== undefined) throw error;
  if (status === 0) return;
  for (const text of `${stdout}${stderr}`.split("\n").filter(Boolean)) {
    const [, path = "", line, column, message] = errorPattern.exec(text) ?? [];
    const snippet = snippetsByPath.get(path);
    // Translate the position in the generated module to one in the Markdown file.
    if (snippet === undefined) errors.push(text);
    else errors.push(`${snippet.file}:${snippet.line + Number(line)}:${snippet.indent + Number(column)}: ${message}`);
  }
  if (errors.length === 0) errors.push(`${command} ended with ${status}`);
}

runTool("tsc", ["-p", OUTPUT_FOLDER, "--pretty", "false"], TSC_ERROR);
const examples = globSync(EXAMPLE_GLOBS, { exclude: ["**/node_modules", "**/dist"] }).filter(
  (file) => !NOT_AN_EXAMPLE.test(file),
);
for (const file of STANDALONE_PLUGINS) {
  cpSync(file, join(OUTPUT_FOLDER, file));
  examples.push(join(OUTPUT_FOLDER, file));
}
const lintOptions = ["--config=.oxlintrc.examples.jsonc", "--disable-nested-config", "--no-ignore", "--format=unix"];
runTool("oxlint", [...lintOptions, ...snippetsByPath.keys(), ...examples], LINT_ERROR);

for (const error of errors) console.error(error);
console.log(`${snippetsByPath.size} snippets and ${examples.length} example files checked, ${errors.length} errors`);
if (errors.length > 0) process.exitCode = 1;
