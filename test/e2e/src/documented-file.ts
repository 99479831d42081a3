import { readFileSync } from "node:fs";
import { expect } from "chai";
import { findSnippets } from "../../../scripts/snippets.ts";

/** Returns the code block of a page whose first line is the comment `// NAME`. */
export function readDocumentedFile(page: string, name: string): string {
  const block = findSnippets(page, readFileSync(page, "utf8")).find(({ code }) => code.startsWith(`// ${name}\n`));
  return block?.code ?? expect.fail(`${page} has no file ${name}`);
}
