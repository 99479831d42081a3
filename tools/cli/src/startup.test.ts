import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect } from "chai";
import { describe, it } from "mocha";

const MAIN = fileURLToPath(new URL("main.ts", import.meta.url));

const PRINT_IMPORTS = `import { registerHooks } from "node:module";
registerHooks({ resolve: (name, context, next) => (console.error(name), next(name, context)) });`;

/** Returns the specifiers of everything that a command imports. */
function listImports(...args: string[]): string[] {
  const preload = `data:text/javascript,${encodeURIComponent(PRINT_IMPORTS)}`;
  const { status, stderr } = spawnSync(process.execPath, ["--import", preload, MAIN, ...args], { encoding: "utf8" });
  expect(status, stderr).to.equal(0);
  return stderr.split("\n");
}

describe("startup of gatewright", () => {
  it("prints the help without loading core", () => {
    const imports = listImports("--help");
    expect(imports).to.include("commander");
    expect(imports.filter((name) => name.startsWith("@gatewright/core"))).to.deep.equal([]);
  });

  it("imports plugins without loading the HTTP server", () => {
    expect(listImports("policies")).to.include("@gatewright/core").and.not.to.include("koa");
  });
});
