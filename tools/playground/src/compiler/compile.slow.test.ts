import { mkdir, mkdtempDisposable, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect } from "chai";
import { runGatewright } from "gatewright/cli";
import { before, describe, it } from "mocha";
import { createTestTerminal } from "../../../cli/test/test-terminal.ts";
import { buildReview } from "../../build.ts";
import type { ReviewFunction } from "../messages.ts";
import { describeProject, type Project } from "../project.ts";
import { initialState, type State } from "../state.ts";

const IMPORT = 'import { definePlugin } from "@gatewright/core";';
const DEFINITION = 'definePlugin({ name: "mine", validate: { on: { "v1/secrets": ["CREATE"] }, handle() {} } })';
const PLUGIN = `export default ${DEFINITION};`;

/** Puts statements into line 3 of a plugin, below a line that is removed with the types. */
const toSource = (statements: string) => `${IMPORT}\ninterface Removed {}\n${statements}\n${PLUGIN}\n`;

const accepted = [
  ...[
    "declare enum A { B }",
    "declare const enum A { B }",
    "declare namespace A { const b: number; enum C { D } }",
    "declare global { var a: number }",
    'declare module "a" { export const b: number }',
    "namespace A { export type B = 1; interface C {} namespace D.E {} }",
    "abstract class A<const T> implements Removed { declare a: T; private readonly b?: 1; abstract c(): void }",
    "function a(b: string): void; function a(this: void, b: unknown) {}",
    "const a = <T,>(b: T) => b! as T satisfies T; a<number>(1);",
    "type a = 1; const a = 1;",
    "type A = 1; type A = 2;",
    'const a: number = "no type check";',
    'import type { Plugin } from "@gatewright/core"; import type { A } from "missing";',
    'import { type Plugin, clone as copy } from "@gatewright/core"; copy({});',
    'import { type Pod } from "@gatewright/kubernetes-types/core/v1";',
    'import { type V1Pod } from "@kubernetes/client-node";',
    'import type A = require("missing");',
    'import * as core from "@gatewright/core"; core.clone({});',
    'import "@gatewright/core";',
    'clone({}); import { clone } from "@gatewright/core";',
    'export { clone } from "@gatewright/core"; export * from "@gatewright/core";',
    'export * as core from "@gatewright/core";',
    "export const a = 1, b = 2; export function c() {} export { a as d }; export type { Removed };",
    "export type A = 1; export interface B {} export declare const c: 1;",
    "const a = 1\nexport { a }\n[a].map(String)",
    "await Promise.resolve(); for await (const a of []);",
    '(await import("@gatewright/core")).clone({});',
    "import.meta.url.trim();",
    "const require = 1, exports = 2, module = 3;",
    'if (this !== undefined || typeof require !== "undefined") throw new Error();',
    "var a; var a;",
    "function a(b?: 1, c: 2) {}",
    "interface A extends {}",
    "declare const a: number = 1",
    "let a: readonly string;",
    "function a<>() {}",
    "let a!, b!: number = 1;",
    "function a({ b }?: Removed) {}",
    'import type A, { B } from "missing";',
    "{ using a = null; }",
    "class A { static #a = /(?<b>[\\p{L}--c])/v; static { A.#a; } }",
  ].map(toSource),
  `#!/usr/bin/env node\n${IMPORT}\n${PLUGIN} // No final line break`,
  `${IMPORT}\nconst plugin = ${DEFINITION};\nexport { plugin as default };`,
  `${IMPORT}\nexport /* a */ default\n(${DEFINITION}) satisfies object`,
];

/** Each has its error in line 3. */
const rejected: readonly [statements: string, message: RegExp][] = [
  ["const a = 1; const a = 2;", /'a' has already been declared/],
  ["function a() {} function a() {}", /'a' has already been declared/],
  ["const definePlugin = 1;", /'definePlugin' has already been declared/],
  ["function handle() { await fetch(); }", /only allowed within async functions/],
  ["async function a() { [].map(() => await 1); }", /only allowed within async functions/],
  ["function a() { for await (const b of []); }", /./],
  ["enum A { B }", /can't run an enum/],
  ["export const enum A { B }", /can't run an enum/],
  ["function a() { enum B {} }", /can't run an enum/],
  ["namespace A { export const b = 1; }", /a namespace with values/],
  ["namespace A.B { console.log(); }", /a namespace with values/],
  ["namespace A { declare const b: number }", /a namespace with values/],
  ["module A { export type B = 1; }", /./],
  ["declare module A {}", /./],
  ["class A { constructor(private b: number) {} }", /a parameter property/],
  ['import core = require("@gatewright/core");', /import name =/],
  ["import a = Math.max;", /import name =/],
  ["export = 1;", /export =/],
  ["const a = <number>1;", /value as Type/],
  ["@String class A {}", /a decorator/],
  ["class A { @String b() {} }", /a decorator/],
  ["class A { accessor b = 1; }", /an accessor field/],
  ["const a = <b>c</b>;", /./],
  ['import { Plugin } from "@gatewright/core"; let a: Plugin;', /import type \{ Plugin \}/],
  ['import { unused } from "@gatewright/core";', /no export named "unused"/],
  ['import { constructor } from "@gatewright/core";', /no export named "constructor"/],
  ['import core from "@gatewright/core";', /no export named "default"/],
  ['export { missing } from "@gatewright/core";', /no export named "missing"/],
  ['import { type A } from "missing";', /Cannot import "missing".* write: import type/],
  ['import { Pod } from "@gatewright/kubernetes-types/core/v1";', /write: import type/],
  ['import { clone } from "@gatewright/core" with { type: "json" };', /attributes/],
  ['await import("missing");', /Cannot import "missing"/],
  ['{ import "@gatewright/core"; }', /top level/],
  ["export { Removed };", /'Removed' is not defined/],
  ["export const a = 1; export { a };", /already been exported/],
  ['require("@gatewright/core");', /require is not defined/],
  ["module.exports = {};", /module is not defined/],
  ["exports.a = 1;", /exports is not defined/],
  ["definePlugin = 1;", /constant/],
  ["undeclared = 1;", /undeclared is not defined/],
  ["with (Math) {}", /strict mode/],
  ["const mode = 0644;", /octal/],
  ["let a; delete a;", /strict mode/],
  ["const package = 1;", /reserved word/],
  ["function a(b, b) {}", /Argument name clash/],
  ["const a = /(/;", /Invalid regular expression/],
  ["const a = /b/gg;", /flag/],
  ["return;", /outside of function/],
  ["break;", /break/],
  ["const a;", /initializer/],
  ["const a = 1 ?? 2 || 3;", /parens/],
  ["class A { b() { this.#c; } }", /#c/],
  ["class A { constructor() { super(); } }", /super/],
  ['const a = "b;', /Unterminated string/],
  ["const a = = 1;", /Unexpected token/],
  ["let a: = 1;", /Unexpected token/],
  ["class A { abstract b(): void }", /./],
  ["class A { private private b }", /./],
  ["class A { constructor<T>() {} }", /./],
  ["declare function a() {}", /./],
  ["type A = [a?: 1, b: 2]", /./],
  ["class A { override b() {} }", /./],
  ["class A { readonly b() {} }", /./],
  ["function a(private b) {}", /./],
];

describe("a plugin in the playground and in the exported project", () => {
  const toState = (code: string): State => ({ ...initialState, policies: {}, runsCode: true, code });
  let review: ReviewFunction;
  let project: Project;
  before(async () => {
    review = await buildReview();
    const state = toState(toSource(""));
    project = describeProject(state, await review(state), "my-policies-000000");
  });

  /** Runs the project's review with a plugin, and returns its error output. */
  async function findExportError(code: string): Promise<string | undefined> {
    await using folder = await mkdtempDisposable(join(tmpdir(), "gatewright-compile-"));
    const manifest = { name: "my-policies", type: "module", exports: { "./*": "./plugins/*.ts" } };
    const replacements = [
      { path: "package.json", text: JSON.stringify(manifest) },
      { path: "plugins/mine.ts", text: code },
    ];
    for (const { path, text } of [...project.files, ...replacements]) {
      await mkdir(dirname(join(folder.path, path)), { recursive: true });
      await writeFile(join(folder.path, path), text);
    }
    await symlink(join(import.meta.dirname, "../../../cli/node_modules"), join(folder.path, "node_modules"));
    const terminal = createTestTerminal({ cwd: folder.path });
    const exitCode = await runGatewright([...project.reviewArguments], terminal);
    return exitCode === 0 ? undefined : terminal.err();
  }

  for (const code of accepted) {
    it(`runs in both: ${JSON.stringify(code.split("\n")[2])}`, async () => {
      expect(await findExportError(code), "export").to.equal(undefined);
      const { issues, plugin } = await review(toState(code));
      expect(issues).to.deep.equal([]);
      expect(plugin?.name).to.equal("mine");
    });
  }

  for (const [statements, message] of rejected) {
    it(`is rejected by both, with its line: ${statements}`, async () => {
      expect(await findExportError(toSource(statements)), "export").to.match(/cannot import|there is no/);
      const { issues } = await review(toState(toSource(statements)));
      expect(issues.map(({ source, line }) => ({ source, line }))).to.deep.equal([{ source: "code", line: 3 }]);
      expect(issues[0]?.message).to.match(message);
    });
  }

  it("is rejected by both if its default export isn't the result of definePlugin", async () => {
    for (const statement of [`export const plugin = ${DEFINITION};`, `export default () => ${DEFINITION}();`]) {
      const code = `${IMPORT}\n${statement}`;
      expect(await findExportError(code)).to.include("is not a plugin");
      expect((await review(toState(code))).issues[0]?.message).to.include("The file has no plugin");
    }
  });
});
