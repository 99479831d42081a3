import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { checkImports, type Violation } from "./check-imports.ts";

const PACKAGES = {
  "packages/core": { name: "core", exports: { ".": "./dist/index.js", "./tls": "./dist/tls.js" } },
  "packages/plugin-a": { name: "plugin-a", dependencies: { core: "*" } },
  "packages/server": { name: "server", exports: "./dist/index.js", devDependencies: { policies: "*" } },
  "extras/policies": { name: "policies", exports: "./dist/index.js", peerDependencies: { core: "*" } },
  "tools/cli": { name: "cli", exports: "./dist/index.js", dependencies: { core: "*" } },
};

/** Files that break no rule. */
const VALID = {
  "packages/core/dist/index.js": "",
  "packages/core/dist/tls.js": "",
  "packages/core/src/http/app.ts": "",
  "packages/core/src/features/rollout/record.ts": 'import "../../http/app.ts";',
  "packages/core/src/server/start.ts": 'import "../features/rollout/record.ts";',
  "packages/core/test/fixture.ts": "",
  "packages/server/dist/index.js": "",
  "packages/server/package.json": JSON.stringify(PACKAGES["packages/server"]),
  "packages/server/src/extra.test.ts": 'import "policies";',
  "extras/policies/dist/index.js": "",
  "packages/plugin-a/src/index.ts": 'import "core";',
  "scripts/entries.ts": "",
  "tools/cli/src/entries.test.ts": 'import "../../../scripts/entries.ts";',
  "tools/cli/dist/index.js": "",
  "tools/cli/node_modules/library/package.json": "{}",
  "tools/cli/node_modules/library/index.js": "",
  "tools/cli/src/index.ts": 'import "core/tls"; import "./doctor/command.ts";',
  "tools/cli/src/errors.ts": "",
  "tools/cli/src/doctor/command.ts": 'import "../errors.ts";',
  "tools/cli/src/doctor/command.test.ts": 'import "../index.ts"; import "../../../../packages/core/test/fixture.ts";',
};

/** The name of a test, the broken rule, and the files that break it. */
const CASES: [string, string, Record<string, string>][] = [
  [
    "folders that import each other through different files, also for a type",
    "no-folder-cycle",
    {
      "tools/cli/src/review/a.ts": 'import "../scan/a.ts";',
      "tools/cli/src/review/b.ts": "",
      "tools/cli/src/scan/a.ts": "",
      "tools/cli/src/scan/b.ts": 'import type { B } from "../review/b.ts";',
    },
  ],
  [
    "a file and a subfolder that import each other",
    "no-folder-cycle",
    {
      "test/e2e/src/check.ts": 'import "./outage/a.ts";',
      "test/e2e/src/outage/a.ts": "",
      "test/e2e/src/outage/b.ts": 'import "../check.ts";',
    },
  ],
  [
    "files that import each other",
    "no-file-cycle",
    { "tools/cli/src/a.ts": 'import "./b.ts";', "tools/cli/src/b.ts": 'import "./a.ts";' },
  ],
  [
    "an import that violates the folder order of core",
    "core-tls",
    { "packages/core/src/tls/a.ts": 'import "../http/app.ts";' },
  ],
  [
    "a feature in the kernel, even as a type",
    "core-review",
    { "packages/core/src/review/a.ts": 'import type { A } from "../features/rollout/record.ts";' },
  ],
  [
    "the server in a feature",
    "core-features/telemetry",
    { "packages/core/src/features/telemetry/a.ts": 'import "../../server/b.ts";', "packages/core/src/server/b.ts": "" },
  ],
  ["a feature that is not listed", "core-folder-not-listed", { "packages/core/src/features/new/a.ts": "" }],
  [
    "a Node.js built-in in the conversion of an object",
    "review-without-node",
    { "packages/core/src/features/conversion/convert-object.ts": 'import "node:fs";' },
  ],
  ["a folder of core that is not listed", "core-folder-not-listed", { "packages/core/src/new/a.ts": "" }],
  [
    "a Node.js built-in in code that also runs in browsers",
    "review-without-node",
    { "packages/core/src/json/a.ts": 'import "node:fs";' },
  ],
  ["a missing file", "not-found", { "tools/cli/src/missing.ts": 'import "./nothing.ts";' }],
  ["a library that is not listed", "not-in-package-json", { "tools/cli/src/library.ts": 'import "library";' }],
  ["a package that is not listed", "not-in-package-json", { "tools/cli/src/server.ts": 'import "server";' }],
  [
    "a tool in the test of a package, also in `await using`",
    "no-tool-in-a-package",
    { "packages/server/src/a.test.ts": 'async function run() { await using cli = await import("cli"); }' },
  ],
  ["a tool in an extra", "no-tool-in-a-package", { "extras/policies/src/a.test.ts": 'import "cli";' }],
  [
    "scripts/ in the build script of a tool",
    "no-script-in-a-package",
    { "tools/cli/scripts/build.ts": 'import "../../../scripts/entries.ts";' },
  ],
  ["an extra in the framework", "no-extra-in-the-framework", { "packages/server/src/extra.ts": 'import "policies";' }],
  ...["dependencies", "optionalDependencies", "peerDependencies"].map((key): (typeof CASES)[number] => [
    `an extra in the ${key} of the framework`,
    "dependency-direction",
    { [`packages/${key}/package.json`]: JSON.stringify({ name: key, [key]: { policies: "*" } }) },
  ]),
  [
    "a tool in the dependencies of an extra",
    "dependency-direction",
    { "extras/a/package.json": JSON.stringify({ name: "a", dependencies: { cli: "*" } }) },
  ],
  [
    "a path into another package",
    "no-path-into-another-package",
    { "tools/cli/src/path.ts": 'import "../../../packages/core/src/http/app.ts";' },
  ],
  [
    "another entry of core in a plugin",
    "plugin-imports-only-core",
    { "packages/plugin-a/src/tls.ts": 'import "core/tls";' },
  ],
  [
    "a fixture in the source",
    "no-import-of-a-test",
    { "tools/cli/src/fixture.ts": 'import "../../../packages/core/test/fixture.ts";' },
  ],
];

describe("checkImports", () => {
  let root: string;
  let violations: Violation[];

  before(async () => {
    root = realpathSync(mkdtempSync(join(tmpdir(), "gatewright-imports-")));
    const write = (file: string, text: string) => {
      mkdirSync(dirname(join(root, file)), { recursive: true });
      writeFileSync(join(root, file), text);
    };
    mkdirSync(join(root, "node_modules"));
    for (const [folder, manifest] of Object.entries(PACKAGES)) {
      write(`${folder}/package.json`, JSON.stringify(manifest));
      symlinkSync(join(root, folder), join(root, "node_modules", manifest.name));
    }
    for (const files of [VALID, ...CASES.map(([, , caseFiles]) => caseFiles)]) {
      for (const [file, text] of Object.entries(files)) write(file, text);
    }
    ({ violations } = await checkImports(root));
  });
  after(() => rmSync(root, { recursive: true }));

  /** Returns the rules that these files, or their folders, break. */
  const getBrokenRules = (files: object) =>
    violations
      .filter(({ where }) => {
        const from = where[0]?.split(" → ")[0];
        return Object.keys(files).some((file) => from === file || from === dirname(file));
      })
      .map(({ rule }) => rule);

  it("accepts imports that go one way, and fixtures that tests share", () => {
    expect(getBrokenRules(VALID)).to.deep.equal([]);
  });

  for (const [name, rule, files] of CASES) {
    it(`reports ${name}`, () => {
      expect(getBrokenRules(files)).to.include(rule);
    });
  }
});
