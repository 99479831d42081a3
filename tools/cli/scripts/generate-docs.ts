/** Writes the output of `gatewright --help` into `docs/cli.md`. With `--check`, only compares them. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { writeGeneratedFiles } from "@gatewright/test-helpers/generated-files";

const CLI_PAGE = join(import.meta.dirname, "../../../docs/cli.md");

/** Matches the content of the first fenced code block whose language is `text`. */
const TEXT_BLOCK_CONTENT = /(?<=```text\n).*?(?=```)/s;

/** Returns `docs/cli.md` with the output of `gatewright --help` in its first block of text. */
function createCliPage(): string {
  const main = join(import.meta.dirname, "../src/main.ts");
  const help = execFileSync(process.execPath, [main, "--help", "--no-color"], { encoding: "utf8" });
  const page = readFileSync(CLI_PAGE, "utf8");
  if (!TEXT_BLOCK_CONTENT.test(page)) throw new Error(`${CLI_PAGE} has no block of text for the help.`);
  return page.replace(TEXT_BLOCK_CONTENT, () => help);
}

writeGeneratedFiles({ [CLI_PAGE]: createCliPage() });
