/**
 * Writes the pages of the documentation that follow from the code: `npm run generate:docs`. With `--check`, it writes
 * nothing, and fails if a page is out of date. The packages must be built.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { generatePolicyDocs } from "./docs/policies.ts";

/** Returns the whole text of each file, by its path in the repository. */
type Generator = () => Record<string, string> | Promise<Record<string, string>>;

const generators: Generator[] = [generatePolicyDocs];

const { check } = parseArgs({ options: { check: { type: "boolean" } } }).values;

for (const generate of generators) {
  for (const [path, text] of Object.entries(await generate())) {
    const file = join(import.meta.dirname, "..", path);
    if (existsSync(file) && readFileSync(file, "utf8") === text) continue;
    if (check) {
      console.error(`${path} is out of date. Run: npm run generate:docs`);
      process.exitCode = 1;
    } else {
      writeFileSync(file, text);
      console.log(`Wrote ${path}`);
    }
  }
}
