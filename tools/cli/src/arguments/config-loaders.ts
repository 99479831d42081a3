import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname } from "node:path";
import { pathToFileURL } from "node:url";
import type { InspectOptions } from "@gatewright/server/config";
import { up as findUp } from "empathic/find";
import { readProjectVersions } from "./version.ts";

/** How every command imports a configuration module and the plugin packages of a YAML file. */
export const configLoaders = {
  importPlugin: (name: string) => import(name),
  findTranspiler(path: string) {
    const tsconfig = findTsconfig(path);
    return tsconfig === undefined ? undefined : () => importWithTsx(path, tsconfig);
  },
  readToolVersions: readProjectVersions,
} satisfies InspectOptions;

/** Returns the tsconfig.json with which to transpile a configuration module, or undefined if Node.js should run it. */
export function findTsconfig(path: string): string | undefined {
  if (!/\.[cm]?ts$/.test(path) || hasOptedOut(path)) return undefined;
  return findUp("tsconfig.json", { cwd: dirname(path) });
}

/**
 * A generated project sets `gatewright.transpile` to false, because its image runs the TypeScript sources. Otherwise,
 * an enum would work in `gatewright dev`, and then crash the server in the cluster.
 */
function hasOptedOut(path: string): boolean {
  const manifest = findUp("package.json", { cwd: dirname(path) });
  if (manifest === undefined) return false;
  try {
    return JSON.parse(readFileSync(manifest, "utf8")).gatewright?.transpile === false;
  } catch {
    // Leave a malformed package.json to Node.js, which reports it with the file's path when it imports the module.
    return true;
  }
}

let registration: Promise<void> | undefined;

/**
 * Adds tsx's hooks early, so that its source maps include the sources, which Chrome DevTools doesn't read from disk.
 * Don't start a Node.js process until this has finished, because that process would open a debug port.
 */
export async function registerTsxForDebugging(tsconfig: string): Promise<void> {
  // tsx has no option for this. It looks for `--inspect` when it's imported, but `gatewright dev` opens its port later.
  const original = process.env["NODE_OPTIONS"];
  process.env["NODE_OPTIONS"] = `${original ?? ""} --inspect`;
  try {
    await (registration ??= registerTsx(tsconfig));
  } finally {
    if (original === undefined) delete process.env["NODE_OPTIONS"];
    else process.env["NODE_OPTIONS"] = original;
  }
}

async function importWithTsx(path: string, tsconfig: string): Promise<unknown> {
  await (registration ??= registerTsx(tsconfig));
  try {
    return await import(pathToFileURL(path).href);
  } catch (error) {
    // tsx sees one file at a time, so it keeps `export { SomeType } from "./a"`, which `tsc` removes. That fails when ES
    // modules are linked, before any of them has run. CommonJS isn't linked, so transpile the project to that instead.
    if (!(error instanceof SyntaxError && error.message.includes("does not provide an export named"))) throw error;
    return createRequire(path)(path);
  }
}

/** Adds tsx's hooks for the rest of the process, because plugins can import more files at any time. */
async function registerTsx(tsconfig: string): Promise<void> {
  // This variable is the only way to give tsx's CommonJS hooks a tsconfig.json. Users can set it to choose another one.
  process.env["TSX_TSCONFIG_PATH"] ??= tsconfig;
  // Make stack traces show the lines of the sources.
  process.setSourceMapsEnabled(true);
  // Import tsx lazily, so that other projects don't wait for esbuild.
  const [esm, commonJs] = await Promise.all([import("tsx/esm/api"), import("tsx/cjs/api")]);
  esm.register({ tsconfig: process.env["TSX_TSCONFIG_PATH"] });
  commonJs.register();
  enableStrictMode();
}

/** A CommonJS module, with the method that every `require` hook calls with its transpiled code. */
type CompilingModule = NodeJS.Module & { _compile(code: string, file: string, ...rest: unknown[]): unknown };

/**
 * Runs the files that tsx transpiles to CommonJS in strict mode, as `tsc` does. In sloppy mode, a write to a frozen
 * request is silently ignored. tsx has no option for this, and follows `strict` only for the files in `include`.
 */
function enableStrictMode(): void {
  const { extensions } = createRequire(import.meta.url);
  for (const extension of [".js", ".ts", ".tsx"]) {
    const load = extensions[extension];
    extensions[extension] = (module, path) => {
      const compile = (module as CompilingModule)._compile.bind(module);
      (module as CompilingModule)._compile = (code, file, ...rest) => {
        // The second condition finds the JavaScript files that esbuild has converted from ES modules.
        const isTranspiled = /\.[cm]?tsx?$/.test(file) || code.includes("module.exports=__toCommonJS(");
        // Add no line, so that the source map stays valid.
        return compile(isTranspiled ? code.replace(/^(?:#!.*\n)?/, '$&"use strict";') : code, file, ...rest);
      };
      return load?.(module, path);
    };
  }
}
