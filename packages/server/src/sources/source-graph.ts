/**
 * Follows the imports of a configuration module in its text, and not while it runs, so that the result doesn't depend
 * on the environment or on a transpiler.
 */
import { createHash } from "node:crypto";
import { existsSync, readFileSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join, posix, relative, resolve, sep } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import type { SourceHashes } from "@gatewright/core/config";
import { resolve as resolveImport } from "import-meta-resolve";
import { parseStatements, type Statement } from "./statements.ts";

/** These limit the time at startup, and the size of the record. Files that are closer to the module come first. */
const MAX_FILES = 200;
const MAX_BYTES = 512 * 2 ** 10;
const MAX_NAME_LENGTH = 200;

/** What compilers and bundlers write, and where. Two builds of the same sources can differ. */
const COMPILED_TEXT = /^\/\/# sourceMappingURL=|"__esModule"|\bexport ?\{[^{}]* as default\b/m;
const BUILD_FOLDERS = new Set(["dist", "build", "out"]);

interface SourceFile {
  /** The path from the configuration module's folder, as the imports spell it, so that symbolic links don't matter. */
  readonly name: string;
  readonly realPath: string;
  /** Undefined if the file can't be compared. */
  readonly statements: readonly Statement[] | undefined;
  readonly usedNames: Set<string>;
  readonly usedStatements: Set<Statement>;
}

/** Implements `hashSources`. */
export function hashSourceGraph(config: string, image: string | undefined): SourceHashes {
  const files = new Map<string, SourceFile>();
  let remainingBytes = MAX_BYTES;

  function parseFile(realPath: string, name: string): Statement[] | undefined {
    const { size } = statSync(realPath);
    if (files.size >= MAX_FILES || size > remainingBytes || name.length > MAX_NAME_LENGTH) return undefined;
    remainingBytes -= size;
    try {
      const text = readFileSync(realPath, "utf8");
      return isCompiled(realPath, text) ? undefined : parseStatements(text, realPath, image);
    } catch {
      return undefined;
    }
  }

  function open(path: string, name: string): SourceFile {
    const realPath = realpathSync(path);
    const file = files.get(realPath) ?? {
      name,
      realPath,
      statements: parseFile(realPath, name),
      usedNames: new Set(),
      usedStatements: new Set(),
    };
    files.set(realPath, file);
    return file;
  }

  // Start at the default export, and collect only what it uses, which leaves out the constants and files of `deployment`.
  const queue: [SourceFile, string][] = [[open(config, basename(config)), "default"]];
  for (const [file, usedName] of queue) {
    for (const { imports } of use(file, usedName)) {
      for (const { specifier, name } of imports) {
        const path = findImportedFile(specifier, file.realPath);
        if (path === undefined) continue;
        const step = relative(dirname(file.realPath), path).replaceAll(sep, "/");
        queue.push([open(path, posix.join(posix.dirname(file.name), step)), name]);
      }
    }
  }
  return new Map([...files.values()].map((file) => [file.name, hashFile(file)]));
}

/** Marks the statements of a file that one of its exports needs, and returns those that weren't marked before. */
function use({ statements = [], usedNames, usedStatements }: SourceFile, exported: string): Statement[] {
  if (usedNames.has(exported)) return [];
  const added: Statement[] = [];
  const isNeeded = (statement: Statement) =>
    !usedStatements.has(statement) &&
    (statement.declares.length === 0 || statement.declares.some((name) => usedNames.has(name)));
  usedNames.add(exported);
  for (let needed = statements.filter(isNeeded); needed.length > 0; needed = statements.filter(isNeeded)) {
    for (const statement of needed) {
      added.push(statement);
      usedStatements.add(statement);
      for (const name of statement.uses) usedNames.add(name);
    }
  }
  return added;
}

/**
 * Hashes the used statements, and also the whole file. Which statements are used depends on other files, and the image
 * can depend on the environment, but an unchanged file must always match. The last hash keeps strings that only happen
 * to be the image's tag, such as `latest` in an option.
 */
function hashFile({ statements, usedStatements }: SourceFile): string[] {
  if (statements === undefined) return [];
  const used = statements.filter((statement) => usedStatements.has(statement));
  return [
    used.map(({ code, codeWithoutImage }) => codeWithoutImage ?? code),
    statements.map(({ code }) => code),
    used.map(({ code }) => code),
  ].map((codes) => createHash("sha256").update(codes.join()).digest("hex"));
}

/** Returns the project's file that an import names. Undefined for a package, and for package.json, which builds rewrite. */
function findImportedFile(specifier: string, importer: string): string | undefined {
  let path: string;
  try {
    if (specifier.startsWith("#")) path = fileURLToPath(resolveImport(specifier, pathToFileURL(importer).href));
    else if (/^\.\.?\//.test(specifier)) path = resolve(dirname(importer), specifier);
    else return undefined;
    if (relative(dirname(importer), path).split(sep).includes("node_modules")) return undefined;
    if (basename(path) === "package.json") return undefined;
    // `require` adds these endings.
    return [path, `${path}.js`, `${path}.json`, join(path, "index.js")].find((candidate) =>
      statSync(candidate, { throwIfNoEntry: false })?.isFile(),
    );
  } catch {
    // An import that never runs needn't resolve.
    return undefined;
  }
}

function isCompiled(path: string, text: string): boolean {
  if (!/\.[cm]?js$/.test(path)) return false;
  if (COMPILED_TEXT.test(text) || existsSync(path.replace(/js$/, "ts"))) return true;
  // Stop at the package's root, because a whole project can be in a folder named `build`.
  for (let folder = dirname(path); folder !== dirname(folder); folder = dirname(folder)) {
    if (existsSync(join(folder, "package.json"))) return false;
    if (BUILD_FOLDERS.has(basename(folder))) return true;
  }
  return false;
}
