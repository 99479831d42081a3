import { stripVTControlCharacters } from "node:util";
import { expect } from "chai";
import { describe, it } from "mocha";
import type { TestEvent } from "./mocha-reporter.ts";
import { type Job, TestProgress } from "./test-progress.ts";

const CORE = "packages/core/src/a.test.ts";
const CLI = "tools/cli/src/doctor/a.test.ts";

function start(...jobs: Job[]) {
  const lines: string[] = [];
  const progress = new TestProgress(jobs, (line) => lines.push(stripVTControlCharacters(line).replaceAll(/ +/g, " ")));
  const finish = (job: Job, hasSucceeded: boolean, ...tests: [TestEvent["event"], file: string, title?: string][]) => {
    for (const [event, file, title = ""] of tests)
      progress.addTest(job, { event, file, suite: "a server", title, ms: 0 });
    progress.finishJob(job, { hasSucceeded });
  };
  return { lines, finish };
}

describe("TestProgress", () => {
  const shared = { name: "small folders", files: [CORE, CLI] };

  it("prints one line for a package, after all of its jobs", () => {
    const core = { name: "core", files: [CORE] };
    const { lines, finish } = start(shared, core);
    finish(shared, true, ["pass", CORE], ["pass", CLI]);
    expect(lines).to.deep.equal(["[1/2] ✓ tools/cli 1 passed"]);
    finish(core, true, ["pass", CORE], ["pending", CORE]);
    expect(lines.slice(1)).to.deep.equal(["[2/2] ✓ packages/core 2 passed, 1 skipped"]);
  });

  it("lists the README's tests by name, and doesn't mark a skipped one as passed", () => {
    const file = "test/e2e/src/readme/guarantees.test.ts";
    const job = { name: "readme", files: [file] };
    const { lines, finish } = start(job);
    finish(job, true, ["pending", file, "keeps integers"]);
    expect(lines).to.deep.equal(["[1/1] - a server", " - keeps integers"]);
  });

  it("marks only the package whose test failed", () => {
    const { lines, finish } = start(shared);
    finish(shared, false, ["fail", CORE], ["pass", CLI]);
    expect(lines).to.deep.equal(["[1/2] ✗ packages/core 0 passed, 1 failed", "[2/2] ✓ tools/cli 1 passed"]);
  });

  it("marks every package of a process that crashed", () => {
    const { lines, finish } = start(shared);
    finish(shared, false, ["pass", CORE]);
    expect(lines).to.deep.equal([
      "[1/2] ✗ packages/core 1 passed, but the process failed",
      "[2/2] ✗ tools/cli 0 passed, but the process failed",
    ]);
  });

  it("prints one line for all checks", () => {
    const [types, lint] = [{ name: "check types" }, { name: "check lint" }];
    const { lines, finish } = start(types, lint);
    finish(types, false);
    finish(lint, true);
    expect(lines).to.deep.equal(["[1/1] ✗ checks: types, lint"]);
  });
});
