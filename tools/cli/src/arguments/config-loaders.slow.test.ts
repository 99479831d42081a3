// Compares the CLI with `tsc`: whatever `tsc` compiles and Node.js then runs, the CLI must load with the same result.
import { execFile } from "node:child_process";
import { symlink } from "node:fs/promises";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { expect } from "chai";
import { describe, it } from "mocha";
import { withoutProgress } from "../../test/test-terminal.ts";

const CLI = resolve("tools/cli/dist/main.js");
const SERVER = resolve("packages/server/dist/main.js");
const TSC = resolve("node_modules/typescript/bin/tsc");

/** A project in which `value.ts` exports the string "ok" as `value`, in a way that needs a compiler. */
interface Project {
  readonly files: Record<string, string>;
  readonly compilerOptions?: object;
  /** @default both */
  readonly type?: "module" | "commonjs";
  /** Set if the output of `tsc` needs a bundler or another tool before Node.js can run it. */
  readonly needsBundler?: true;
}

const OK = 'export const value = "ok";';
const bundler = { module: "preserve", moduleResolution: "bundler" };

const projects: Record<string, Project> = {
  "a .js import": { files: { "value.ts": 'export { value } from "./a.js";', "a.ts": OK } },
  "an extensionless import of a directory": {
    files: { "value.ts": 'export { value } from "./a";', "a/index.ts": OK },
    compilerOptions: bundler,
    needsBundler: true,
  },
  "a path alias from an extended tsconfig": {
    files: {
      "value.ts": 'export { value } from "@/a.js";',
      "lib/a.ts": OK,
      "../tsconfig.base.json": '{ "compilerOptions": { "paths": { "@/*": ["./src/lib/*"] } } } // JSONC',
    },
    needsBundler: true,
  },
  "enums and a namespace": {
    files: {
      "value.ts": `import { K } from "./a.js";
        enum O { Letter = "o" }
        namespace N { export let text: string = O.Letter; }
        export const value = N.text + K.Letter;`,
      "a.ts": 'export const enum K { Letter = "k" }',
    },
  },
  "a type that is imported and re-exported without the type keyword": {
    files: {
      "value.ts": 'import { Text, text } from "./index.js"; export const value: Text = text;',
      "index.ts": 'export { Text, text } from "./a.js";',
      "a.ts": 'export type Text = string; export const text = "ok";',
    },
  },
  "a standard decorator": {
    files: {
      "value.ts": `export let value = "";
        const record = (_: unknown, { name }: ClassMethodDecoratorContext) => void (value = String(name));
        class A { @record ok() {} }`,
    },
  },
  "an experimental decorator and a parameter property": {
    files: {
      "value.ts": `let key = "";
        const record = (_: object, name: string) => void (key = name);
        class A { @record o!: string; text = key + this.letter; constructor(private letter: string) {} }
        export const value = new A("k").text;`,
    },
    compilerOptions: { experimentalDecorators: true, useDefineForClassFields: false },
  },
  "require, __dirname and a JSON import": {
    type: "commonjs",
    files: {
      "value.ts": 'import a = require("./a"); export const value = __dirname && a.text;',
      "a.ts": 'import data from "./data.json"; export = data;',
      "data.json": '{ "text": "ok" }',
    },
    compilerOptions: { resolveJsonModule: true },
  },
  "top-level await and import.meta": {
    type: "module",
    files: { "value.ts": 'export const value = import.meta.dirname && (await import("./a.js")).value;', "a.ts": OK },
  },
};

const CONFIG = `import { definePlugin } from "@gatewright/core";
import { defineConfig } from "@gatewright/server";
import { value } from "./value.js";

const plugin = definePlugin({
  name: "echo",
  validate: { on: { "v1/configmaps": ["CREATE"] }, handle: (_, { deny }) => deny(\`the value is \${value}\`) },
});
export default defineConfig({ webhooks: { "echo.example.com": { plugins: [plugin()] } } });`;

/** Returns a configuration whose validator passes its object to `write`, which `declaration` must declare. */
const toWritingConfig = (declaration: string) =>
  CONFIG.replace('import { value } from "./value.js";', declaration).replace(
    /handle: .* \},$/m,
    'handle({ object }, { deny }) { write(object); deny("the write was ignored"); } },',
  );

describe("a TypeScript configuration", () => {
  const createFolder = useConfigFolders();

  async function createProject({ files, compilerOptions }: Project, manifest: object): Promise<string> {
    const sources = Object.entries({ "gatewright.config.ts": CONFIG, ...files });
    const defaults = { module: "nodenext", target: "es2022", types: ["node"], skipLibCheck: true };
    const folder = await createFolder({
      "package.json": JSON.stringify(manifest),
      "tsconfig.base.json": "{}",
      "tsconfig.json": JSON.stringify({
        extends: "./tsconfig.base.json",
        compilerOptions: { ...defaults, rootDir: "src", outDir: "dist", ...compilerOptions },
      }),
      "map.yaml": "{ apiVersion: v1, kind: ConfigMap, metadata: { name: a } }",
      ...Object.fromEntries(sources.map(([name, text]) => [join("src", name), text])),
    });
    await symlink(resolve("test/e2e/node_modules"), join(folder, "node_modules"));
    await symlink(resolve("node_modules/@types"), join(folder, "types"));
    return folder;
  }

  /** Runs a Node.js program, and returns its output whatever its exit code is. */
  async function run(cwd: string, ...args: string[]): Promise<string> {
    const { stdout, stderr } = await promisify(execFile)(process.execPath, args, { cwd }).catch((error) => error);
    return stdout + withoutProgress(stderr);
  }

  const review = (folder: string, config = "src/gatewright.config.ts") =>
    run(folder, CLI, "review", "map.yaml", "-c", config);

  for (const [title, project] of Object.entries(projects)) {
    for (const type of project.type === undefined ? ["module", "commonjs"] : [project.type]) {
      it(`loads as tsc compiles it, with ${title} in a package of type ${type}`, async () => {
        const folder = await createProject(project, { type });
        expect(await run(folder, TSC, "--typeRoots", "types")).to.equal("");
        if (!project.needsBundler) {
          expect(await review(folder, "dist/gatewright.config.js"), "the output of tsc").to.include("the value is ok");
        }
        expect(await review(folder)).to.include("the value is ok");
      });
    }
  }

  const WRITE = "(object: any) => { object.data = {}; }";
  const writers: Record<string, Project> = {
    "the configuration": { files: { "gatewright.config.ts": toWritingConfig(`const write = ${WRITE};`) } },
    "an imported file": {
      files: {
        "gatewright.config.ts": toWritingConfig('import { write } from "./a.js";'),
        "a.ts": `export const write = ${WRITE};`,
      },
    },
    "a .cts file with a shebang": {
      files: {
        "gatewright.config.ts": toWritingConfig('import write = require("./a.cjs");'),
        "a.cts": `#!/usr/bin/env node\nexport = ${WRITE};`,
      },
    },
    "a JavaScript file with exports": {
      files: {
        "gatewright.config.ts": toWritingConfig('import { write } from "./a.js";'),
        "a.js": `export const write = ${WRITE.replace(": any", "")};`,
      },
      compilerOptions: { allowJs: true },
    },
  };
  for (const [title, { files, compilerOptions }] of Object.entries(writers)) {
    it(`throws as tsc's output does if ${title} writes to a frozen request, in CommonJS without strict`, async () => {
      const project = { files, compilerOptions: { ...compilerOptions, strict: false } };
      const folder = await createProject(project, { type: "commonjs" });
      expect(await run(folder, TSC, "--typeRoots", "types")).to.equal("");
      expect(await review(folder, "dist/gatewright.config.js"), "the output of tsc").to.include("not extensible");
      expect(await review(folder)).to.include("not extensible");
    });
  }

  it("leaves a CommonJS file that tsc doesn't compile in sloppy mode", async () => {
    const files = {
      "gatewright.config.ts": toWritingConfig('const write = require("./a.js");'),
      "a.js": `module.exports = ${WRITE.replace(": any", "")};`,
    };
    expect(await review(await createProject({ files }, {}))).to.include("the write was ignored");
  });

  const needTsc: Record<string, Project> = {
    "top-level await without type: module": {
      files: { "value.ts": 'export const value = await Promise.resolve("ok");' },
      compilerOptions: { module: "esnext", moduleResolution: "bundler" },
    },
    "decorator metadata": {
      files: {
        "value.ts": `let key: string | undefined;
          Object.assign(Reflect, { metadata: (name: string) => void (key = name) });
          class A { @((..._: unknown[]) => {}) a!: string; }
          export const value = key!.length && "ok";`,
      },
      compilerOptions: { experimentalDecorators: true, emitDecoratorMetadata: true },
    },
  };
  for (const [title, project] of Object.entries(needTsc)) {
    it(`suggests the compiled file, which works, for ${title}`, async () => {
      const folder = await createProject(project, {});
      expect(await review(folder)).to.include("pass the compiled file");
      expect(await run(folder, TSC, "--typeRoots", "types")).to.equal("");
      expect(await review(folder, "dist/gatewright.config.js")).to.include("the value is ok");
    });
  }

  for (const type of ["module", "commonjs"]) {
    it(`reports the source line of an error in a package of type ${type}`, async () => {
      const throwing = 'enum A {\n  B,\n}\ninterface C {}\nthrow new Error("no value");';
      const thrown = await review(await createProject({ files: { "value.ts": throwing } }, { type }));
      expect(thrown).to.match(/no value \(src\/value\.ts:5:\d+\);.* \[GW_CONFIG_IMPORT\]/);
      const malformed = await review(await createProject({ files: { "value.ts": "\n\nconst = 1;" } }, { type }));
      expect(malformed).to.include("src/value.ts:3:").and.not.include("without compiling it");
    });
  }

  for (const [title, project] of Object.entries(projects)) {
    // Import value.ts as Node.js requires, so that only the project's own construct can fail.
    const files = { ...project.files, "gatewright.config.ts": CONFIG.replace("./value.js", "./value.ts") };
    const type = project.type ?? "module";

    it(`fails with advice in the server, and in the CLI with transpile: false, for ${title}`, async () => {
      const folder = await createProject({ ...project, files }, { type, gatewright: { transpile: false } });
      const advice = "compile it with tsc and use the .js file [GW_CONFIG_IMPORT]";
      expect(await run(folder, SERVER, "-c", "src/gatewright.config.ts")).to.include(advice);
      expect(await review(folder)).to.include(advice);
    });
  }
});
