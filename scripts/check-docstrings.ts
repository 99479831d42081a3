/**
 * Checks that every export of a published package has a docstring: `npm run check:docstrings`.
 * Reads the built declarations, because editors show these to users.
 */
import { globSync, readFileSync } from "node:fs";
import { listEntries } from "./entries.ts";

/** Matches `export { a, type B, c as d } from "./…"`, and captures the text between the braces. */
const LOCAL_REEXPORT = /^export (?:type )?\{([^}]*)\} from "\./gm;

/** Returns the names that an entry re-exports from its own package, as they're declared: `c` for `c as d`. */
function listExportedNames(entry: string): string[] {
  return [...readFileSync(entry, "utf8").matchAll(LOCAL_REEXPORT)]
    .flatMap(([, list = ""]) => list.split(","))
    .map((name) => name.trim().replaceAll(/^type | as \w+$/g, ""))
    .filter((name) => name !== "");
}

/** Returns the text of all declaration files in the `dist` folder that contains an entry. */
function readDeclarations(entry: string): string {
  const files = globSync(entry.replace(/(?<=dist.).*/, "**/*.d.ts"));
  return files.map((file) => readFileSync(file, "utf8")).join("\n");
}

const errors: string[] = [];
let exportCount = 0;
const pluginEntries = globSync("{packages,extras}/plugin-*/dist/index.d.ts");
for (const entry of [...listEntries().map(({ types }) => types), ...pluginEntries]) {
  const declarations = readDeclarations(entry);
  const names = listExportedNames(entry);
  exportCount += names.length;
  for (const name of names) {
    // tsc writes each declaration at the start of a line, such as `export declare function admit(`.
    const documentedDeclaration = new RegExp(`\\*/\\n(?:export )?(?:declare )?\\w+ ${name}\\b`);
    if (!documentedDeclaration.test(declarations)) errors.push(`${entry}: ${name} has no docstring`);
  }
}

for (const error of errors) console.error(error);
console.log(`${exportCount} exports, ${errors.length} errors`);
if (errors.length > 0 || exportCount === 0) process.exitCode = 1;
