import { readFile, writeFile } from "node:fs/promises";
import { expect } from "chai";
import { describe, it } from "mocha";
import { allChecks, families } from "./run-checks.ts";
import type { Check } from "./check.ts";

const PAGE = new URL("../../../../docs/doctor/checks.md", import.meta.url);
const ADVICE = "run: UPDATE_SNAPSHOTS=1 mocha packages/doctor/src/checks-page.test.ts";

const HEAD = `# What \`gatewright doctor\` finds

For each finding, \`gatewright doctor\` also shows the location and a fix. See also [doctor.md](../doctor.md).
`;

function section({ id, severity, title, why, source }: Check): string {
  return `### ${id}

**${severity}**: ${title}. ${why}

Source: ${source}
`;
}

const page = [HEAD, ...families.flatMap(({ title, checks }) => [`## ${title}\n`, ...checks.map(section)])].join("\n");

describe("docs/doctor/checks.md", () => {
  it("has a section for each check", async () => {
    if (process.env["UPDATE_SNAPSHOTS"] === "1") await writeFile(PAGE, page);
    expect(await readFile(PAGE, "utf8"), ADVICE).to.equal(page);
  });

  it("lists the checks in the order of their unique numbers", () => {
    const numbers = allChecks.map(({ id }) => /^GWD\d{3}(?=-[a-z-]+$)/.exec(id)?.[0] ?? "");
    expect(new Set(numbers).size).to.equal(allChecks.length);
    expect(numbers).not.to.include("");
    expect(numbers).to.deep.equal(numbers.toSorted());
  });
});
