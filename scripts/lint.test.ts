import { spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";

const ROOT = join(import.meta.dirname, "..");

const CATASTROPHIC = [
  "/^(a+)+$/",
  "/^([a-z0-9]+-?)+$/i",
  String.raw`/^(\p{L}+\s?)*$/u`,
  String.raw`/^(?=(\w+\.?)+$)/`,
  String.raw`/^(\w|\d)+$/`,
  'new RegExp("^(a+)+$")',
];
const SAFE = ["/^[a-z0-9]+(-[a-z0-9]+)*$/i", "/^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/"];

interface Diagnostic {
  code: string;
  severity: string;
  labels: [{ span: { line: number } }];
}

for (const config of [".oxlintrc.json", "tools/create-gatewright/templates/typescript/_.oxlintrc.json"]) {
  describe(config, () => {
    let folder: string;
    beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "gatewright-lint-"))));
    afterEach(() => rmSync(folder, { recursive: true }));

    it("rejects regular expressions with catastrophic backtracking, and accepts safe ones", () => {
      const patterns = [...CATASTROPHIC, ...SAFE];
      copyFileSync(join(ROOT, config), join(folder, ".oxlintrc.json"));
      symlinkSync(join(ROOT, "node_modules"), join(folder, "node_modules"));
      const lines = patterns.map((pattern, index) => `export const pattern${index} = ${pattern};`);
      writeFileSync(join(folder, "patterns.js"), lines.join("\n"));

      const args = ["node_modules/oxlint/bin/oxlint", "--format=json", "patterns.js"];
      const { stdout } = spawnSync(process.execPath, args, { cwd: folder, encoding: "utf8" });
      const { diagnostics } = JSON.parse(stdout) as { diagnostics: Diagnostic[] };
      const rejected = diagnostics
        .filter(({ code, severity }) => code.startsWith("regexp(") && severity === "error")
        .map(({ labels }) => patterns[labels[0].span.line - 1]);
      expect(rejected).to.have.members(CATASTROPHIC);
    });
  });
}
