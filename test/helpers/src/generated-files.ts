import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { relative } from "node:path";
import { parseArgs } from "node:util";

/**
 * Writes the results of a script that generates documentation. If the script has the argument `--check`, writes
 * nothing, and sets the exit code to 1 if a file is out of date.
 *
 * @param files - texts by the paths of their files
 */
export function writeGeneratedFiles(files: Readonly<Record<string, string>>): void {
  const { check } = parseArgs({ options: { check: { type: "boolean" } } }).values;
  for (const [file, text] of Object.entries(files)) {
    if (existsSync(file) && readFileSync(file, "utf8") === text) continue;
    if (check) {
      console.error(`${relative(".", file)} is out of date. Run: npm run generate docs`);
      process.exitCode = 1;
    } else {
      writeFileSync(file, text);
      console.log(relative(".", file));
    }
  }
}
