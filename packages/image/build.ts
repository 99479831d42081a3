/**
 * Writes the folder `/app` of the container image: `node packages/image/build.ts FOLDER`.
 * The packages must be built, and the folder must be empty or missing.
 */
import { execFileSync } from "node:child_process";
import { globSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { transform } from "esbuild";

const LICENSE = /^(?:(?:un)?licen[cs]e|copying|copyright|notice|authors|patents|third[-_]?party)/i;
// Node refuses to run TypeScript in node_modules. Files with `.bare` are addons for Bare, another runtime.
const NEVER_RUNS = /\.(?:[cm]?ts|map|md|markdown|bare)$/i;

/** Installs the dependencies of this package with the versions of the lockfile. */
function install(folder: string): void {
  // Files instead of links, and flat: the server then finds each plugin by its name.
  const deploy = ["--filter=@gatewright/image", "deploy", "--prod", "--config.node-linker=hoisted", folder];
  execFileSync("npx", ["-y", "pnpm@12.21.0", ...deploy], { cwd: import.meta.dirname, stdio: "inherit" });
}

/** Removes the tests of a package and the files that Node cannot run, also in the packages below it. */
function prune(folder: string, isInTests = false): void {
  const entries = readdirSync(folder, { withFileTypes: true });
  const isPackage = /node_modules[/\\](?:@[^/\\]+[/\\])?[^/\\]+$/.test(folder);
  // Some packages have their license only in the README.
  const needsReadme = isPackage && !entries.some(({ name }) => LICENSE.test(name));
  for (const entry of entries) {
    const { name } = entry;
    if (entry.isDirectory()) prune(join(folder, name), isInTests || (isPackage && name === "test"));
    else if (LICENSE.test(name) || (needsReadme && /^readme/i.test(name))) continue;
    else if (isInTests || NEVER_RUNS.test(name)) rmSync(join(folder, name));
  }
  if (readdirSync(folder).length === 0) rmSync(folder, { recursive: true });
}

/** Removes comments and indentation, which are most of some generated packages. Names and licenses stay. */
async function compact(folder: string): Promise<void> {
  for (const file of globSync("**/*.{js,cjs,mjs}", { cwd: folder })) {
    const path = join(folder, file);
    const options = { minifyWhitespace: true, legalComments: "inline", lineLimit: 500 } as const;
    const { code } = await transform(readFileSync(path, "utf8"), options);
    // The file is a hard link into pnpm's store, which must not change.
    rmSync(path);
    writeFileSync(path, code);
  }
}

const [folder] = process.argv.slice(2);
if (folder === undefined) throw new Error("Usage: node packages/image/build.ts FOLDER");
const modules = resolve(folder, "node_modules");
install(resolve(folder));
prune(modules);
await compact(join(modules, "@kubernetes/client-node/dist/gen"));
await compact(join(modules, "@opentelemetry/semantic-conventions"));
