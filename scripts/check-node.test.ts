import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";

describe("check-node.js, without the pinned Node.js", () => {
  let clone: string;
  before(() => {
    clone = mkdtempSync(join(tmpdir(), "gatewright-check-node-"));
    cpSync("scripts/check-node.js", join(clone, "scripts/check-node.mjs"));
  });
  after(() => rmSync(clone, { recursive: true }));

  const run = (...flags: string[]) =>
    spawnSync(process.execPath, [...flags, "scripts/check-node.mjs"], { cwd: clone, encoding: "utf8" });

  it("says that a recent Node.js can't run TypeScript if it doesn't strip types", () => {
    const { status, stderr } = run("--no-experimental-strip-types");
    expect(stderr).to.include("can't run TypeScript").and.not.include("too old");
    expect(status).to.equal(1);
  });

  it("says that an unsupported Node.js is too old", () => {
    const setVersion = 'Object.defineProperty(process.versions, "node", { value: "20.0.0" })';
    const { status, stderr } = run("--import", `data:text/javascript,${setVersion}`);
    expect(stderr).to.include("20.0.0 is too old");
    expect(status).to.equal(1);
  });
});
