import { join } from "node:path";
import { pluginModule, useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { importPlugin } from "./import-plugin.ts";

describe("importPlugin(specifier, config, source)", () => {
  const makeFolder = useConfigFolders();
  let folder: string;

  before(async () => {
    const core = import.meta.resolve("@gatewright/core");
    folder = await makeFolder({
      "package.json": JSON.stringify({
        type: "module",
        name: "itself",
        exports: { ".": "./good.js", "./*": "./plugins/*.ts" },
        dependencies: { "not-installed": "1", library: "1", "@example/rules": "1" },
      }),
      "good.js": pluginModule("good"),
      "plugins/typed.ts": `const level: number = 1;\nexport const used = level;\n${pluginModule("typed")}`,
      "packaged.ts": pluginModule("packaged").replace(JSON.stringify(core), '"@gatewright/core"'),
      "named.js": pluginModule("named").replace("export default", "export const named ="),
      "function.js": "export default () => ({});",
      "bare.js": "export default { name: 'x', validate: {} };",
      "throws.js": "throw new TypeError('not today\\nnor tomorrow');",
      "throws-null.js": "throw null;",
      "syntax.js": "// comment\nexport default {;",
      "imports-syntax.js": 'import "./syntax.js";',
      "missing-inside.js": "import 'nobody-has-this';\nexport default 1;",
      "node_modules/import-only/package.json": '{ "type": "module", "exports": { "import": "./index.js" } }',
      "node_modules/import-only/index.js": pluginModule("import-only"),
      "node_modules/@example/plugin-unbuilt/package.json":
        '{ "exports": { ".": { "types": "./dist/index.d.ts", "default": "./dist/index.js" } } }',
      "node_modules/@example/rules/package.json": JSON.stringify({
        exports: { "./no-host-paths": "./a.js", "./required-labels": "./b.js" },
        peerDependencies: { "@gatewright/core": "*" },
      }),
      "node_modules/library/package.json": '{ "exports": { "./utilities": "./a.js" } }',
      "node_modules/required-labels/package.json": '{ "exports": "./index.mjs" }',
      "node_modules/required-labels/index.mjs": "throw new Error('not today');",
    });
  });

  /** Returns the name of the imported plugin, or the error. */
  async function outcome(specifier: string, fallback?: (specifier: string) => Promise<unknown>): Promise<string> {
    const source = { file: join(folder, "gatewright.yaml"), importPlugin: fallback };
    const plugin = await importPlugin(specifier, { some: "config" }, source);
    if ("code" in plugin) return `${plugin.code} ${plugin.message.replaceAll(folder, "FOLDER")}`;
    expect(plugin.config).to.deep.equal({ some: "config" });
    return plugin.name;
  }

  it("imports files and packages from the configuration's folder", async () => {
    for (const [specifier, name] of Object.entries({
      "./good.js": "good",
      "./plugins/typed.ts": "typed",
      // No `node_modules` above this folder has @gatewright/core.
      "./packaged.ts": "packaged",
      [join(folder, "good.js")]: "good",
      "import-only": "import-only",
      "itself/typed": "typed",
    })) {
      expect(await outcome(specifier)).to.equal(name);
    }
  });

  it("prints no command for a name that a shell or npm would interpret", async () => {
    for (const name of ["x;touch pasted;y", "@gatewright/$(touch pasted)", "--global"]) {
      expect(await outcome(name))
        .to.match(/isn't a valid package name$/)
        .and.not.include("npm");
    }
  });

  it("returns advice for a missing file or package", async () => {
    expect(await outcome("./god.js")).to.equal("GW_PLUGIN_NOT_FOUND the file FOLDER/god.js does not exist");
    expect(await outcome("plugins/typed.ts")).to.equal(
      'GW_PLUGIN_NOT_FOUND the package "plugins/typed.ts" is not installed; for a file in the same directory, write "./plugins/typed.ts"',
    );
    expect(await outcome("@nobody/plugin-has-this/sub")).to.equal(
      'GW_PLUGIN_NOT_FOUND the package "@nobody/plugin-has-this/sub" is not installed for FOLDER: if @nobody/plugin-has-this is your own project, run the server in its directory or its image; if it is a published package that you trust, run npm install @nobody/plugin-has-this',
    );
    expect(await outcome("@gatewright/plugin-x")).to.match(/run npm .* @gatewright\/plugin-x$/);
    expect(await outcome("data:text/javascript,1")).to.equal(
      'GW_PLUGIN_NOT_FOUND must be the name of a package, or a path that starts with "./" or "/"',
    );
  });

  it("suggests an export of any plugin package for a misspelled or short name", async () => {
    const hint = '(did you mean "@example/rules/no-host-paths"?)';
    for (const specifier of ["@example/rules/no-host-path", "no-host-paths", "no-hostpaths"]) {
      expect(await outcome(specifier)).to.include(`${specifier} ${hint}`);
    }
    // This package is only installed next to the server, as in an image.
    expect(await outcome("@gatewright/policies/no-latest-tags", (name) => import(name))).to.include(
      '(did you mean "@gatewright/policies/no-latest-tag"?)',
    );
  });

  it("suggests nothing for another name, an export whose file is missing, or a library's export", async () => {
    for (const specifier of [
      "@example/rules/other",
      "@example/rules/no-host-paths",
      "@other/rules/no-host-paths",
      "utilities",
    ]) {
      expect(await outcome(specifier))
        .to.match(/^GW_PLUGIN_NOT_FOUND/)
        .and.not.include("did you mean");
    }
  });

  it("returns the error of a module, with its file and line", async () => {
    const expectedErrors: Record<string, string> = {
      "./throws.js": "INVALID .*: not today nor tomorrow (FOLDER/throws.js:1:7)",
      "./throws-null.js": "INVALID .*: null",
      "./imports-syntax.js": "INVALID .*: Unexpected token ';' (FOLDER/syntax.js:2)",
      "./missing-inside.js": "NOT_FOUND .*: Cannot find package 'nobody-has-this' imported from",
      "@example/plugin-unbuilt": "NOT_FOUND .*: Cannot find module",
      // A plugin package has an export of the same name.
      "required-labels": "INVALID .*: not today",
    };
    for (const [file, error] of Object.entries(expectedErrors)) {
      const pattern = error.replaceAll(/[()]/g, "\\$&");
      expect(await outcome(file)).to.match(new RegExp(`^GW_PLUGIN_${pattern}`));
    }
  });

  it("rejects a module whose default export is not a plugin", async () => {
    for (const [file, issue] of Object.entries({
      "./named.js": "it has no default export",
      "./function.js": "its default export is not the result of definePlugin()",
      "./bare.js": "its default export is not the result of definePlugin()",
    })) {
      expect(await outcome(file)).to.equal(
        `GW_PLUGIN_INVALID "${file}" is not a plugin: ${issue}; write: export default definePlugin({ … })`,
      );
    }
  });

  it("finds packages that are installed only for the calling program, or in the working directory", async () => {
    const bundled = await import(join(folder, "good.js"));
    const fallback = async (specifier: string) => (specifier === "bundled" ? bundled : undefined);
    expect(await outcome("bundled", fallback)).to.equal("good");
    expect(await outcome("import-only", fallback)).to.equal("import-only");
    expect(await outcome("nobody-has-this", (name) => import(name))).to.match(
      /^GW_PLUGIN_NOT_FOUND the package "nobody-has-this" is not installed/,
    );
    expect(await outcome("mocha")).to.match(/^GW_PLUGIN_INVALID "mocha" is not a plugin: /);
  });
});
