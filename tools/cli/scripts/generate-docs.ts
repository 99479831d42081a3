/** Writes the parts of `docs/` that come from the command line's code. With `--check`, only compares them. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { writeGeneratedFiles } from "@gatewright/test-helpers/generated-files";
import type { Check } from "../src/doctor/check.ts";
import { checkGroups } from "../src/doctor/run-checks.ts";

const CLI_PAGE = join(import.meta.dirname, "../../../docs/cli.md");
const CHECKS_PAGE = join(import.meta.dirname, "../../../docs/doctor/checks.md");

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

function createChecksPage(): string {
  const head = `# What \`gatewright doctor\` finds

For each finding, \`gatewright doctor\` also shows the location. See also [doctor.md](../doctor.md).
`;
  return [head, ...checkGroups.flatMap(({ title, checks }) => [`## ${title}\n`, ...checks.map(toSection)])].join("\n");
}

function toSection({ id, severity, title, why, fix, source }: Check): string {
  return `### ${id}

**${severity}**: ${title}. ${why}

${fix}

Source: ${source}
`;
}

writeGeneratedFiles({ [CLI_PAGE]: createCliPage(), [CHECKS_PAGE]: createChecksPage() });
