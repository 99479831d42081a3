import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { describe, it } from "mocha";

describe("npm start", () => {
  it("shows npm's error if the registry is unreachable", () => {
    const cwd = mkdtempSync(join(tmpdir(), "gatewright-install-"));
    try {
      for (const file of ["package.json", "scripts/check-node.js"]) cpSync(file, join(cwd, file));
      const env = {
        PATH: process.env["PATH"],
        HOME: cwd,
        npm_config_registry: "http://127.0.0.1:1",
        npm_config_fetch_retries: "0",
      };
      const { status, stderr } = spawnSync("npm", ["start"], { cwd, env, encoding: "utf8" });
      expect(status).to.equal(1);
      expect(stderr).to.include("ECONNREFUSED");
    } finally {
      rmSync(cwd, { recursive: true });
    }
  });
});
