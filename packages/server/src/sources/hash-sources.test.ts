import { symlink } from "node:fs/promises";
import { join } from "node:path";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { expect } from "chai";
import { describe, it } from "mocha";
import type { InspectedConfigFile } from "../loader/parse-config.ts";
import { hashSources } from "./hash-sources.ts";

type Files = Record<string, string>;

const CONFIG = "gatewright.config.ts";
const PLUGIN = "plugins/limit.ts";
const PROJECT = {
  [CONFIG]: `import { defineConfig } from "@gatewright/server";
import limit from "./plugins/limit.ts";
import { max, replicas } from "./settings.ts";
import values from "./values.json" with { type: "json" };
import { volumes } from "./volumes.ts";
const nodeSelector = { pool: "a" };
const shared = { port: 8443, deployment: { priorityClassName: "high" } };
const other = { deployment: { surge: 1 } };
export default defineConfig({
  ...shared,
  webhooks: {
    "a.example.com": {
      plugins: [limit({ max, other, teams: values.teams, deployment: { name: "web" }, password: "hunter2" })],
    },
  },
  deployment: { name: "hook", nodeSelector, replicas, volumes, image: values.image },
});
`,
  [PLUGIN]: `import { definePlugin } from "@gatewright/core";
import { isExempt } from "#exempt";
import type { Options } from "./options.ts";
const database = "postgres://app:hunter3@db/app";
export default definePlugin<Options>({
  async handle(object, { deny }) {
    const { getCount } = await import("../count.cjs");
    if ((object.big || object.old) && !isExempt(/[/*]a b/, database)) deny(\`too many:
\${getCount(object)}\`);
    return object.checked === false;
  },
});
`,
  "plugins/options.ts": "export interface Options { max: number }",
  "package.json": '{ "imports": { "#exempt": "./lib/exempt.js" } }',
  "lib/exempt.js": 'export * from "./names.js";',
  "lib/names.js": 'const names = ["a"];\nnames.push("b");\nexport const isExempt = (name) => names.includes(name);',
  "count.cjs": 'exports.getCount = () => require("./start") + require("./package.json").version;',
  "start.js": "module.exports = 1;",
  "settings.ts": "export const max = 5;\nexport const replicas = 2;",
  "values.json": '{ "teams": ["shop"], "image": "example.com/hook:v1", "tag": "v1" }',
  "volumes.ts": "export const volumes = [];",
};

describe("hashSources(inspected)", () => {
  const createFolder = useConfigFolders();

  async function hash(path: string, image = "example.com/hook:v1") {
    const sources = await hashSources({ path, file: { deployment: { image } } } as InspectedConfigFile);
    return sources ?? expect.fail("there are no hashes");
  }
  const hashFiles = async (files: Files, image?: string) =>
    hash(join(await createFolder(files), Object.keys(files)[0] ?? ""), image);

  /** Returns the files of both projects that agree in no hash. */
  async function listChanged(changes: Files, image?: string): Promise<string[]> {
    const [before, after] = [await hashFiles(PROJECT), await hashFiles({ ...PROJECT, ...changes }, image)];
    return [...after]
      .filter(([name, hashes]) => before.get(name)?.every((old, index) => old !== hashes[index]))
      .map(([name]) => name);
  }
  function edit(name: keyof typeof PROJECT, from: string | RegExp, to: string): Files {
    const text = PROJECT[name].replace(from, to);
    expect(text).not.to.equal(PROJECT[name]);
    return { [name]: text };
  }

  it("lists the module first, and then the project's files that the server needs", async () => {
    const sources = await hashFiles(PROJECT);
    expect([...sources.keys()][0]).to.equal(CONFIG);
    const plugins = [PLUGIN, "lib/exempt.js", "lib/names.js", "count.cjs", "start.js"];
    expect(sources).to.have.all.keys(CONFIG, "settings.ts", "values.json", ...plugins);
    for (const [name, hashes] of sources) expect(hashes, name).to.have.length(3);
  });

  for (const [what, name, from, to] of [
    ["an option", CONFIG, "max, other", "max: 6, other"],
    ["an option named deployment", CONFIG, '"web"', '"api"'],
    ["such an option in a constant", CONFIG, "surge: 1", "surge: 2"],
    ["a server setting", CONFIG, "8443", "9443"],
    ["an imported option", "settings.ts", "5", "6"],
    ["an option in JSON", "values.json", "shop", "bank"],
    ["an operator", PLUGIN, "&& !", "&& "],
    ["precedence", PLUGIN, "(object.big || object.old)", "object.big || object.old"],
    ["false to null", PLUGIN, "false", "null"],
    ["a space in a regular expression", PLUGIN, "a b", "a  b"],
    ["a space in a template", PLUGIN, "too many", "too  many"],
    ["a line break that ends a statement", PLUGIN, "return ", "return\n"],
    ["the host of a URL", PLUGIN, "@db", "@other"],
    ["a statement in a re-exported file", "lib/names.js", '"b"', '"c"'],
    ["a required file", "start.js", "1", "2"],
  ] as const) {
    it(`changes only the file's hashes for ${what}`, async () => {
      expect(await listChanged(edit(name, from, to))).to.deep.equal([name]);
    });
  }

  for (const [what, name, from, to] of [
    ["an edit under deployment", CONFIG, 'name: "hook"', 'name: "hook", podLabels: { a: "b" }'],
    ["the removal of deployment", CONFIG, / {2}deployment: \{ name: "hook".*/, ""],
    ["a constant of deployment", CONFIG, 'pool: "a"', 'pool: "b"'],
    ["a new constant of deployment", CONFIG, /(export.*)values.image/s, 'const digest = "a";\n$1"a@" + digest'],
    ["a spread deployment", CONFIG, '"high"', '"low"'],
    ["an export for deployment", "settings.ts", "2", "3"],
    ["a file for deployment", "volumes.ts", "[]", "[{}]"],
    ["comments", PLUGIN, "export default", "// Why.\n/** What. */ export default"],
    ["CRLF", PLUGIN, /\n/g, "\r\n"],
    ["a byte order mark", "values.json", /^/, "\uFEFF"],
    ["indentation", PLUGIN, /^ +/gm, "\t"],
    ["quotes", CONFIG, /"/g, "'"],
    ["quoted keys", CONFIG, "teams:", '"teams":'],
    ["semicolons", PLUGIN, /;$/gm, ""],
    ["trailing commas", CONFIG, /,(?=\n *\})/g, ""],
    ["parentheses", PLUGIN, "object.checked === false", "(\nobject.checked === false\n)"],
    ["the order of imports", CONFIG, /^(.*\n)(.*\n)/, "$2$1"],
    ["types", PLUGIN, "handle(object,", "handle(object: Pod,"],
    ["package.json", "package.json", "{", '{ "version": "2.0.0",'],
  ] as const) {
    it(`ignores ${what}`, async () => {
      const changes = edit(name, from, to);
      expect(await listChanged(changes)).to.deep.equal([]);
      expect([...(await hashFiles({ ...PROJECT, ...changes })).values()].map(String)).not.to.include("");
    });
  }

  it("ignores the image and its tag beside options, even if the environment overrides them", async () => {
    const values = '{ "teams": ["shop"], "image": "example.com/hook:v2@sha256:0a", "tag": "v2" }';
    expect(await listChanged({ "values.json": values }, "example.com/hook:v2@sha256:0a")).to.deep.equal([]);
    expect(await listChanged({}, "example.com/other:3")).to.deep.equal([]);
  });

  it("ignores the image's constant, even if an option has the value of the old tag", async () => {
    const hashWith = async (image: string) => {
      const config = `const image = "${image}";
        export default { webhooks: { a: forbid({ tags: ["latest"] }) }, deployment: { image } };`;
      return (await hashFiles({ [CONFIG]: config }, image)).get(CONFIG) ?? [];
    };
    const [built, pinned] = [await hashWith("example.com/hook:latest"), await hashWith("example.com/hook@sha256:0a")];
    expect(built.filter((old, index) => old === pinned[index])).not.to.deep.equal([]);
  });

  it("doesn't blame a file for its importer's change", async () => {
    expect(await listChanged(edit(CONFIG, "max, other", "max, replicas, other"))).to.deep.equal([CONFIG]);
  });

  it("has no hash that depends on a password", async () => {
    const changes = { ...edit(CONFIG, "hunter2", "other"), ...edit(PLUGIN, "hunter3", "other") };
    expect(await hashFiles({ ...PROJECT, ...changes })).to.deep.equal(await hashFiles(PROJECT));
  });

  it("follows imports out of the module's folder, and names linked files as their imports do", async () => {
    const config = 'import rule from "./plugins/rule.ts"; import "../shared/setup.ts"; export default rule;';
    const files = { [`hook/${CONFIG}`]: config, "shared/setup.ts": "setUp();", "shared/rule.ts": "export default 1;" };
    const copied = await hashFiles({ ...files, "hook/plugins/rule.ts": files["shared/rule.ts"] });
    expect(copied).to.have.all.keys(CONFIG, "plugins/rule.ts", "../shared/setup.ts");
    const folder = await createFolder(files);
    await symlink(join(folder, "shared"), join(folder, "hook/plugins"));
    await symlink(join(folder, "hook"), join(folder, "shared/linked"));
    expect(await hash(join(folder, "shared/linked", CONFIG))).to.deep.equal(copied);
  });

  for (const [what, files] of Object.entries<Files>({
    "is in a build folder": { "dist/src/a.js": "export default 1;", "package.json": "{}" },
    "has a source map": { "a.js": "export default 1;\n//# sourceMappingURL=a.js.map" },
    "is beside its source": { "a.mjs": "export default 1;", "a.mts": "" },
    "was bundled": { "a.mjs": "var a=1;export{a as default};" },
    "was compiled to CommonJS": { "a.js": 'Object.defineProperty(exports, "__esModule", { value: true });' },
    "needs a compiler": { "a.ts": "enum A { B }\nexport default A;" },
    "is too large": { "a.js": `export default "${"a".repeat(600_000)}";` },
  })) {
    it(`has no hashes for a file that ${what}`, async () => {
      expect([...(await hashFiles(files)).values()]).to.deep.equal([[]]);
    });
  }

  it("hashes a project whose own folder is named build", async () => {
    const sources = await hashFiles({ "build/a.js": "export default 1;", "build/package.json": "{}" });
    expect(sources.get("a.js")).to.have.length(3);
  });

  it("hashes at most 200 files, which can import each other", async () => {
    const names = Array.from({ length: 250 }, (_, index) => `${index}.js`);
    const first = names.map((name) => `import "./${name}";`).join("");
    const sources = await hashFiles({
      ...Object.fromEntries(names.map((name) => [name, 'import "./0.js";'])),
      "0.js": first,
    });
    expect([...sources.values()].filter((hashes) => hashes.length > 0)).to.have.length(200);
    expect(sources.size).to.equal(250);
  });
});
