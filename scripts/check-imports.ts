/** Checks the imports of all packages: `npm run check imports`. `docs/architecture.md` lists the rules. */
import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Statement, VariableDeclarator } from "@swc/core";
import { Visitor } from "@swc/core/Visitor.js";
import { cruise, type ICruiseResult, type IModule } from "dependency-cruiser";
import { coreFolders } from "./architecture.ts";
import { findFolderCycles, type Import } from "./folder-cycles.ts";
import { createImportRules, packageFolder, packageSource, testCode } from "./import-rules.ts";

export interface Violation {
  readonly rule: string;
  /** The imports that break the rule, as `from → to`, or the folder. */
  readonly where: readonly string[];
  readonly advice: string;
}

interface Manifest {
  name: string;
  dependencies?: object;
  optionalDependencies?: object;
  peerDependencies?: object;
}

/** A package can depend on those in its own top-level folder, and in the ones before it. */
const TOP_FOLDERS = ["packages", "extras", "tools"];

// Patch swc's visitor, which dependency-cruiser uses to find imports, because it throws on `await using`.
const { visitStatement } = Visitor.prototype;
Visitor.prototype.visitStatement = function (statement) {
  const node = statement as Statement | { type: "UsingDeclaration"; decls: VariableDeclarator[] };
  if (node.type !== "UsingDeclaration") return visitStatement.call(this, statement);
  this.visitVariableDeclarators(node.decls);
  return statement;
};

const isTest = (file: string) => testCode.some((pattern) => new RegExp(pattern).test(file));
const getPackageFolder = (file: string) => new RegExp(packageFolder).exec(file)?.[1];
const readManifest = (root: string, folder: string) =>
  JSON.parse(readFileSync(join(root, folder, "package.json"), "utf8")) as Manifest;
const formatImport = ({ from, to }: Import) => `${from} → ${to}`;

/** Checks the workspace in the folder `root`. Its packages must be built. */
export async function checkImports(root: string): Promise<{ files: string[]; violations: Violation[] }> {
  const files = globSync("{packages,extras,tools,test,examples,scripts}/**/{,.vitepress/}*.{ts,tsx}", {
    cwd: root,
    // The templates and the project made from them have their dependencies only after an installation.
    exclude: ["**/node_modules", "**/dist", "tools/create-gatewright/templates", "examples/custom-webhook"],
  });
  const rules = createImportRules();
  const { output } = await cruise(files, {
    baseDir: root,
    parser: "swc",
    validate: true,
    ruleSet: { forbidden: rules },
    doNotFollow: { path: ["node_modules", "/dist/"] },
    combinedDependencies: false,
    enhancedResolveOptions: { exportsFields: ["exports"], conditionNames: ["import", "node"] },
  });
  const { modules, summary } = output as ICruiseResult;
  const sources = modules.filter(({ source }) => !isTest(source));
  const violations = [
    ...summary.violations.map((violation) => ({
      rule: violation.rule.name,
      where: [formatImport(violation)],
      advice: rules.find(({ name }) => name === violation.rule.name)?.comment ?? "",
    })),
    ...checkFolderCycles(sources),
    ...checkWorkspaceDependencies(root, sources),
    ...checkDependencyDirection(root),
    ...checkCoreFoldersAreListed(root),
  ];
  return { files, violations };
}

function checkFolderCycles(modules: readonly IModule[]): Violation[] {
  const imports = modules
    .flatMap(({ source, dependencies }) => dependencies.map(({ resolved }) => ({ from: source, to: resolved })))
    // The scripts of a package can use `test/helpers`, which imports packages. Allow that by comparing only
    // within one top-level folder.
    .filter(({ from, to }) => getPackageFolder(to) !== undefined && from.split("/")[0] === to.split("/")[0])
    .filter(({ to }) => !to.includes("node_modules/") && !isTest(to));
  return findFolderCycles(imports).map((cycle) => ({
    rule: "no-folder-cycle",
    where: cycle.map(formatImport),
    advice: "These folders import each other. Move the shared part to one of them, or to another folder.",
  }));
}

/** Reports undeclared workspace dependencies, which dependency-cruiser misses because it follows their symlinks. */
function checkWorkspaceDependencies(root: string, modules: readonly IModule[]): Violation[] {
  return modules.flatMap(({ source, dependencies }) => {
    const folder = getPackageFolder(source);
    if (folder === undefined || !new RegExp(packageSource).test(source)) return [];
    const manifest = readManifest(root, folder);
    const declared = { [manifest.name]: "", ...manifest.dependencies, ...manifest.peerDependencies };
    return dependencies
      .filter(({ resolved }) => {
        const imported = getPackageFolder(resolved);
        // Unlike the other folders, `scripts` has no package.json.
        return imported !== undefined && imported !== "scripts" && !(readManifest(root, imported).name in declared);
      })
      .map(({ resolved }) => ({
        rule: "not-in-package-json",
        where: [formatImport({ from: source, to: resolved })],
        advice: "Add the other package to the dependencies in the package.json of this package.",
      }));
  });
}

/** Reports a package.json that would install an extra with the framework, or a tool with either. */
function checkDependencyDirection(root: string): Violation[] {
  const packages = TOP_FOLDERS.flatMap((top, rank) =>
    globSync(`${top}/*/package.json`, { cwd: root }).map((file) => ({
      file,
      rank,
      ...readManifest(root, dirname(file)),
    })),
  );
  return packages.flatMap(({ file, rank, dependencies, optionalDependencies, peerDependencies }) => {
    // npm also installs optional and peer dependencies.
    const installed = { ...dependencies, ...optionalDependencies, ...peerDependencies };
    return packages
      .filter((other) => other.rank > rank && other.name in installed)
      .map((other) => ({
        rule: "dependency-direction",
        where: [formatImport({ from: file, to: other.file })],
        advice: "Dependencies point from tools/ to extras/ to packages/. Only devDependencies may point back.",
      }));
  });
}

function checkCoreFoldersAreListed(root: string): Violation[] {
  return globSync(["packages/core/src/!(features)/", "packages/core/src/features/*"], { cwd: root })
    .filter((folder) => !(coreFolders as readonly string[]).includes(folder.replace("packages/core/src/", "")))
    .map((folder) => ({
      rule: "core-folder-not-listed",
      where: [folder],
      advice: "Add the folder to scripts/architecture.ts.",
    }));
}

if (import.meta.main) {
  const { files, violations } = await checkImports(join(import.meta.dirname, ".."));
  for (const { rule, where, advice } of violations) console.error(`${rule}: ${advice}\n  ${where.join("\n  ")}\n`);
  console.log(`${files.length} files, ${violations.length} errors`);
  if (violations.length > 0) process.exitCode = 1;
}
