import { execFileSync } from "node:child_process";
import { expect } from "chai";
import { describe, it } from "mocha";

/** Returns the timeout in milliseconds that mocha's configuration chooses for a command line. */
function getTimeout(...args: string[]): number {
  const script = 'console.log(String(require("./.mocharc.js").default.timeout))';
  return Number(execFileSync(process.execPath, ["--eval", script, "--", ...args], { encoding: "utf8" }));
}

describe("the timeout of a test", () => {
  it("is a minute in a run of unit tests", function () {
    expect(this.timeout()).to.equal(getTimeout(...process.argv.slice(2)));
    expect(getTimeout("scripts/*.test.ts")).to.equal(60_000);
  });

  for (const file of ["test/e2e/src/readme/tour.test.ts", "tools/cli/src/main.slow.test.ts", "tools/site/*.test.ts"]) {
    it(`is ten minutes in a run that includes ${file}`, () => {
      expect(getTimeout("scripts/links.test.ts", file)).to.equal(600_000);
    });
  }
});
