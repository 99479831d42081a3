/**
 * Checks the imports against `architecture.ts`: `pnpm check:imports`.
 * Also checks that `architecture.ts` lists all packages, and all folders of core.
 */
import { globSync, readdirSync, readFileSync } from "node:fs";
import { cruise, format, type ICruiseResult } from "dependency-cruiser";
import { coreFolders, packageImports } from "./architecture.ts";
import { importRules } from "./import-rules.ts";

/** Returns whether a file has `await using`, at which dependency-cruiser's parser stops. Only tests use this syntax. */
function hasUsing(file: string): boolean {
  return file.endsWith(".test.ts") && /\bawait using\b/.test(readFileSync(file, "utf8"));
}

const unlisted = readdirSync("packages").filter((name) => !(name in packageImports));
const unlistedFolders = readdirSync("packages/core/src", { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => name)
  .filter((name) => !(coreFolders as readonly string[]).includes(name));
const sources = globSync([
  "packages/*/src/**/*.{ts,tsx}",
  "examples/{recipes,server}/src/**/*.ts",
  "{e2e,bench,scripts,test-infra}/**/*.ts",
  "tools/site/{.,src,.vitepress}/*.ts",
]).filter((file) => !hasUsing(file));

const { output } = await cruise(sources, {
  parser: "swc",
  validate: true,
  ruleSet: { forbidden: importRules() },
  doNotFollow: { path: ["node_modules", "/dist/"] },
  combinedDependencies: false,
  enhancedResolveOptions: { exportsFields: ["exports"], conditionNames: ["import", "node"] },
});
const result = output as ICruiseResult;
const { output: report, exitCode } = await format(result, { outputType: "err-long" });
if (exitCode !== 0) console.error((report as string).trimEnd());

const errors = [
  ...unlisted.map((name) => `packages/${name}: say in scripts/architecture.ts what it may import`),
  ...unlistedFolders.map((name) => `packages/core/src/${name}: list it in scripts/architecture.ts`),
];
for (const error of errors) console.error(`  error ${error}`);
console.log(`${result.summary.totalCruised} modules, ${result.summary.error + errors.length} errors`);
if (exitCode !== 0 || errors.length > 0) process.exitCode = 1;
