/** Prints all checks of `gatewright doctor` as Markdown, for the site. Links are relative to `src/doctor`. */
import type { Check } from "../src/doctor/check.ts";
import { checkGroups } from "../src/doctor/run-checks.ts";

const HEAD = `# Doctor checks

[\`gatewright doctor\`](../../../../docs/doctor.md) prints these explanations with the location of each finding.
`;

function toSection({ id, severity, title, why, fix, source }: Check): string {
  return `### ${id}

**${severity}**: ${title}. ${why}

${fix}

Source: ${source}
`;
}

const groups = checkGroups.flatMap(({ title, checks }) => [`## ${title}\n`, ...checks.map(toSection)]);
process.stdout.write([HEAD, ...groups].join("\n"));
