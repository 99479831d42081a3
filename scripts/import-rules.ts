/** The rules of `architecture.ts`, in the format of dependency-cruiser. */
import { builtinModules } from "node:module";
import type { IForbiddenRuleType } from "dependency-cruiser";
import { coreFolders, packageImports, reviewFolders } from "./architecture.ts";

const coreSource = "^packages/core/src/";
const testFile = "\\.test\\.ts$";

/** Paths of tests and of files that only tests and builds use. Published files must not import them. */
const testOnly = [
  testFile,
  "^packages/[^/]+/test/",
  "^tools/playground/[^/]+\\.ts$",
  "^(?:e2e|bench|scripts|site|test-infra)/",
];

const escape = (text: string) => text.replaceAll(/[.*+?^${}()|[\]\\/]/g, "\\$&");

const matchAny = (names: readonly string[]) => `(?:${names.map(escape).join("|")})`;

function folderRules(): IForbiddenRuleType[] {
  const entries = ["index.ts", "browser.ts"].map((file) => `${coreSource}${file}$`);
  const folders = coreFolders.map((folder) => `${coreSource}${folder}/`);
  const innermost = ["errors.ts", "logger.ts", "suggest.ts"].map((file) => `${coreSource}${file}$`);
  return [...folders, innermost].map((from, index) => ({
    name: `core-${coreFolders[index] ?? "errors"}`,
    comment: "A folder of core imports only itself and those after it (scripts/architecture.ts).",
    severity: "error",
    from: { path: from, pathNot: testFile },
    to: { path: [...entries, ...folders.slice(0, index)] },
  }));
}

function packageRules(): IForbiddenRuleType[] {
  return Object.entries(packageImports).map(([name, allowed]) => ({
    name: `${name}-imports`,
    comment: `Of this workspace, packages/${name} imports only: ${allowed.join(", ") || "nothing"}.`,
    severity: "error",
    from: { path: `^packages/${escape(name)}/src/`, pathNot: testFile },
    to: {
      path: "^(?:packages|examples|e2e|bench|scripts|test-infra)/",
      pathNot: [
        `^packages/${escape(name)}/src/`,
        // The build of the inspector writes its page as a module.
        `^packages/${escape(name)}/dist/page/`,
        ...allowed.map((other) => `^packages/${escape(other)}/`),
      ],
    },
  }));
}

/** Returns all rules that dependency-cruiser checks for each import. */
export function importRules(): IForbiddenRuleType[] {
  return [
    ...folderRules(),
    ...packageRules(),
    {
      name: "review-without-node",
      comment: "The review and the plugin interface also run in browsers, so they import nothing from Node.",
      severity: "error",
      from: { path: `${coreSource}(?:${reviewFolders.join("|")})/`, pathNot: testFile },
      to: { path: `^(?:node:)?${matchAny(builtinModules)}$|/prom-client/` },
    },
    {
      name: "no-circle",
      comment: "Two files that need each other are one file, or hide a third.",
      severity: "error",
      from: {},
      to: { circular: true },
    },
    {
      name: "not-found",
      comment: "The import leads nowhere. If it names a package of this workspace, build first.",
      severity: "error",
      from: {},
      // The build of the playground generates the modules `bundled:…`.
      to: { couldNotResolve: true, pathNot: `^(?:node:)?${matchAny(builtinModules)}$|^bundled:` },
    },
    {
      name: "not-in-package-json",
      comment: "Published source imports only what its own package.json lists for its users.",
      severity: "error",
      from: { path: "^(?:packages|examples)/[^/]+/src/", pathNot: testFile },
      to: {
        dependencyTypes: ["npm-no-pkg", "npm-unknown", "npm-dev"],
      },
    },
    {
      name: "no-path-into-another-package",
      comment: "Another package is imported by its name: its entry is all it promises. Tests share fixtures.",
      severity: "error",
      from: {
        path: "^((?:packages|examples)/[^/]+|e2e|bench|scripts|test-infra)/",
        // The playground is not published. It bundles source files that the other packages do not export.
        // scripts/create.ts is the command of create-gatewright for a clone.
        pathNot: ["^tools/playground/", "^scripts/create\\.ts$"],
      },
      to: {
        path: "^(?:packages|examples)/",
        pathNot: ["^$1/", "^packages/[^/]+/test/"],
        dependencyTypes: ["local"],
      },
    },
    {
      name: "no-import-of-a-test",
      comment: "Only tests import tests, and what tests share.",
      severity: "error",
      from: { pathNot: testOnly },
      to: { path: testOnly },
    },
  ];
}
