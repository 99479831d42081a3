import { expect } from "chai";
import { describe, it } from "mocha";
import { describeError } from "./format-cause.ts";

const OURS = "    at runHandler (file:///app/node_modules/@gatewright/core/dist/run-handler.js:1:1)";
const CALLER = "    at async main (file:///app/main.ts:1:1)";

function withStack(...frames: string[]): Error {
  const error = new Error("no database");
  error.stack = ["Error: no database", ...frames].join("\n");
  return error;
}

describe("describeError(error)", () => {
  const cases: Record<string, [frames: string[], place: string]> = {
    "the line of a plugin that called a library": [
      ["    at Object.find (/app/node_modules/pg/pg.cjs:1:2)", "    at async file:///app/a.ts:3:4"],
      " (/app/a.ts:3:4)",
    ],
    "the line of a plugin that called Gatewright": [
      [OURS, "    at handle (file:///app/plugins/team.ts:12:5)", OURS, CALLER],
      " (/app/plugins/team.ts:12:5)",
    ],
    "the line of a plugin from a package": [
      ["    at handle (file:///app/node_modules/plugin/a.js:1:2)", OURS, CALLER],
      " (/app/node_modules/plugin/a.js:1:2)",
    ],
    "the path of a file with a space, and not its URL": [
      ["    at handle (file:///my%20work/100%25/a.ts:1:2)"],
      " (/my work/100%/a.ts:1:2)",
    ],
    "the path of a CommonJS file with a percent sign": [["    at handle (/100%/a.cjs:1:2)"], " (/100%/a.cjs:1:2)"],
    "no line if only Gatewright and Node are in the stack": [
      ["    at JSON.parse (<anonymous>)", OURS, "    at node:internal/process:1:2"],
      "",
    ],
  };
  for (const [what, [frames, place]] of Object.entries(cases)) {
    it(`returns the message and ${what}`, () => {
      expect(describeError(withStack(...frames))).to.equal(`no database${place}`);
    });
  }

  it("returns a path relative to the working directory", () => {
    const error = withStack(`    at handle (file://${process.cwd()}/plugins/team.ts:12:5)`);
    expect(describeError(error)).to.equal("no database (plugins/team.ts:12:5)");
  });

  it("returns the reason of a failed fetch", () => {
    const error = new TypeError("fetch failed", { cause: new Error("connect ECONNREFUSED") });
    error.stack = "";
    expect(describeError(error)).to.equal("fetch failed: connect ECONNREFUSED");
    error.cause = Object.assign(new AggregateError([]), { code: "ECONNREFUSED" });
    expect(describeError(error)).to.equal("fetch failed: ECONNREFUSED");
  });

  it("describes a thrown value that isn't an Error", () => {
    expect(describeError({ answer: 42 })).to.equal("{ answer: 42 }");
  });
});
