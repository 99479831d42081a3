import { execFile } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import { promisify } from "node:util";
import { requireBinary } from "@gatewright/test-helpers";
import { expect } from "chai";
import { before, describe, it } from "mocha";

describe("the GitHub workflows", () => {
  const ours = globSync(".github/workflows/*.yml");
  const created = globSync("tools/create-gatewright/templates/*/.github/workflows/*.yaml");
  let actionlint: string;
  before(async function () {
    actionlint = await requireBinary(this, "actionlint");
  });

  it("pass actionlint, including those that create-gatewright generates", async () => {
    expect(ours).not.to.have.length(0);
    expect(created).not.to.have.length(0);
    const run = promisify(execFile);
    const { stdout } = await run(actionlint, [...ours, ...created]).catch((error) => error);
    expect(stdout).to.equal("");
  });

  it("pin third-party actions to a commit", () => {
    const actions = ours.flatMap((file) =>
      [...readFileSync(file, "utf8").matchAll(/uses: (?!\.\/)(.*)/g)].map(([, action]) => action),
    );
    expect(actions).not.to.have.length(0);
    for (const action of actions) expect(action).to.match(/^[\w/-]+@[0-9a-f]{40} # v\d+\.\d+\.\d+$/);
  });
});
