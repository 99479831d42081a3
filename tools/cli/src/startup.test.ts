import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { expect } from "chai";
import { before, describe, it } from "mocha";

const MAIN = fileURLToPath(new URL("main.ts", import.meta.url));

const PRINT_IMPORTS = `import { registerHooks } from "node:module";
registerHooks({ resolve: (name, context, next) => (console.error(name), next(name, context)) });`;

const PRINT_CACHE = `import { getCompileCacheDir } from "node:module";
process.on("exit", () => console.error(getCompileCacheDir() ?? "none"));`;

const FILES = {
  "gatewright.yaml": `deployment: { image: registry.example.com/gatewright:1 }
webhooks: { pods.example.com: { plugins: [{ plugin: "@gatewright/policies/no-latest-tag" }] } }`,
  "pod.yaml":
    "{ apiVersion: v1, kind: Pod, metadata: { name: web }, spec: { containers: [{ name: web, image: web:1 }] } }",
};

describe("startup of gatewright", () => {
  const createFolder = useConfigFolders();
  let cwd: string;
  before(async () => {
    cwd = await createFolder(FILES);
  });

  /** Runs Node.js after a module with the code in `preload`, and returns its standard error. */
  function run(preload: string, args: readonly string[], env = process.env): string {
    const url = `data:text/javascript,${encodeURIComponent(preload)}`;
    const { status, stderr } = spawnSync(process.execPath, ["--import", url, ...args], { cwd, env, encoding: "utf8" });
    expect(status, stderr).to.equal(0);
    return stderr.trim();
  }

  /** Returns the specifiers of everything that a command imports. */
  const listImports = (...args: string[]) => run(PRINT_IMPORTS, [MAIN, ...args]).split("\n");

  it("prints the help without loading core", () => {
    const imports = listImports("--help");
    expect(imports).to.include("commander");
    expect(imports.filter((name) => name.startsWith("@gatewright/core"))).to.deep.equal([]);
  });

  it("lists the policies without loading Koa", () => {
    expect(listImports("policies")).to.include("@gatewright/core").and.not.to.include("koa");
  }).timeout(60_000);

  it("reviews a Pod without loading the registration, a server's libraries or the Kubernetes client", () => {
    const unused = [
      "koa",
      "pino",
      "@peculiar/x509",
      "@kubernetes/client-node",
      "undici",
      "@gatewright/kubernetes/registration",
      "../services/replace-services.ts",
      "../services/require-answers.ts",
      "lru-cache",
    ];
    const imports = listImports("review", "pod.yaml");
    expect(imports).to.include("@gatewright/core/review");
    expect(unused.filter((name) => imports.includes(name))).to.deep.equal([]);
  }).timeout(60_000);

  it("generates manifests without loading the review, the simulator or a server's libraries", () => {
    const unused = [
      "@gatewright/core/review",
      "@marcbachmann/cel-js",
      "js-yaml",
      "@prometheus-io/client",
      "koa",
      "pino",
    ];
    const imports = listImports("manifests");
    expect(imports).to.include("@gatewright/core");
    expect(unused.filter((name) => imports.includes(name))).to.deep.equal([]);
  }).timeout(60_000);

  describe("the compile cache", () => {
    it("is in the package, and not in the shared temporary directory", () => {
      expect(run(PRINT_CACHE, [MAIN, "--help"], {})).to.include(join(MAIN, "../../node_modules/.cache/compile"));
    });

    it("follows NODE_COMPILE_CACHE, even in CI", () => {
      expect(run(PRINT_CACHE, [MAIN, "--help"], { NODE_COMPILE_CACHE: cwd, CI: "true" })).to.include(cwd);
    });

    for (const name of ["CI", "NODE_V8_COVERAGE", "NODE_DISABLE_COMPILE_CACHE"]) {
      it(`is off if ${name} is set`, () => {
        expect(run(PRINT_CACHE, [MAIN, "--help"], { [name]: "1" })).to.equal("none");
      });
    }

    it("is off with Yarn PnP, where it would end up in the user's repository", () => {
      expect(run(`${PRINT_CACHE} process.versions.pnp = "3";`, [MAIN, "--help"], {})).to.equal("none");
    });

    it("is off for another user than the package's owner, who couldn't delete it", () => {
      const asOtherUser = "const uid = process.getuid() + 1; process.getuid = () => uid;";
      expect(run(`${PRINT_CACHE} ${asOtherUser}`, [MAIN, "--help"], {})).to.equal("none");
    });

    it("is off for a server", () => {
      expect(run(PRINT_CACHE, [MAIN, "serve", "--help"], {})).to.equal("none");
    });
  });
});
