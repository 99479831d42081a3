import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
// A named import of `registerHooks` would be a SyntaxError in an old Node.js, before its version is checked.
import nodeModule, { type RegisterHooksOptions } from "node:module";
import { dirname, isAbsolute, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { ErrorCode } from "@gatewright/core";
import { describeError } from "@gatewright/core/diagnostics";
import { getImportAdvice } from "./import-advice.ts";
import { getInstallAdvice } from "./install-advice.ts";
import { getPackageName, suggestPlugin } from "./suggest-plugin.ts";

const PACKAGE_NAME = /^(?:@[\w.-]+\/[\w.-]|\w)[\w.-]*$/;

/** The places where the server looks for the plugins of a configuration file. */
export interface PluginSource {
  /** The absolute path of the configuration file. Paths and packages are resolved from its folder. */
  readonly file: string;
  /** Imports packages that cannot be resolved from the file's folder. */
  readonly importPlugin: ((specifier: string) => Promise<unknown>) | undefined;
}

export interface ImportProblem {
  code: ErrorCode;
  message: string;
}

const RELATIVE_PATH = /^\.{1,2}(?:[/\\]|$)/;
const URL_SCHEME = /^[a-z][a-z0-9+.-]+:/i;
/** Codes of Node's errors for a missing package or file. */
const NOT_FOUND_CODE = /^(?:ERR_)?(?:MODULE|PACKAGE|INVALID_PACKAGE|INVALID_MODULE|UNSUPPORTED_DIR|UNKNOWN_FILE)_/;
/** The stack of a syntax error that Node's module loader threw, as opposed to one from running the module's code. */
const PARSE_ERROR_STACK = /^SyntaxError.*\n +at .*\(node:internal\/modules\//;
/** The line in Node's output with the location of an uncaught error, such as `file:///plugin.js:3`. */
const ERROR_LOCATION = /^file:.*:\d+$/m;

/**
 * Imports a package, or a file such as `./plugin.ts`. If this fails, returns an `ImportProblem` instead of throwing.
 */
export async function importModule(
  specifier: string,
  source: PluginSource,
): Promise<{ namespace: unknown } | ImportProblem> {
  const folder = dirname(source.file);
  const path = resolve(folder, specifier);
  const isPath = RELATIVE_PATH.test(specifier) || isAbsolute(specifier);
  if (isPath && !existsSync(path)) return toNotFoundProblem(`the file ${path} does not exist`);
  if (!isPath && URL_SCHEME.test(specifier)) {
    return toNotFoundProblem('must be the name of a package, or a path that starts with "./" or "/"');
  }
  try {
    if (isPath) {
      registerCoreFallback();
      return { namespace: await importUrl(pathToFileURL(path).href) };
    }
    const namespace =
      (await importPackage(specifier, folder)) ??
      (await importFromCaller(specifier, source)) ??
      (await importPackage(specifier, process.cwd()));
    if (namespace !== undefined) return { namespace };
  } catch (error) {
    return describeImportError(specifier, folder, error);
  }
  return describeMissingPackage(specifier, folder);
}

function describeMissingPackage(specifier: string, folder: string): ImportProblem {
  const hint = suggestPlugin(specifier, folder);
  if (hint !== "") return toNotFoundProblem(`there is no package ${specifier}${hint}`);
  const summary = `the package ${JSON.stringify(specifier)} is not installed`;
  if (existsSync(resolve(folder, specifier))) {
    return toNotFoundProblem(`${summary}; for a file in the same directory, write "./${specifier}"`);
  }
  const name = getPackageName(specifier);
  // The name goes into a command that users paste.
  if (!PACKAGE_NAME.test(name)) return toNotFoundProblem(`${summary}, and that isn't a valid package name`);
  // Don't simply advise `npm install`, because anyone can publish a package with the name of a private project.
  const advice = name.startsWith("@gatewright/")
    ? getInstallAdvice(name)
    : `if ${name} is your own project, run the server in its directory or its image; ` +
      `if it is a published package that you trust, run npm install ${name}`;
  return toNotFoundProblem(`${summary} for ${folder}: ${advice}`);
}

function describeImportError(specifier: string, folder: string, error: unknown): ImportProblem {
  const reason = describeError(error).replaceAll("\n", " ");
  const message = `cannot import ${JSON.stringify(specifier)}: ${reason}${getImportAdvice(specifier, error)}`;
  const isMissing = NOT_FOUND_CODE.test((error as NodeJS.ErrnoException | null)?.code ?? "");
  if (!isMissing) return { code: "GW_PLUGIN_INVALID", message };
  const hint = suggestPlugin(specifier, folder);
  return toNotFoundProblem(hint === "" ? message : `there is no ${specifier}${hint}`);
}

/** Imports a module. Adds a syntax error's location to its stack, which Node only does for uncaught errors. */
export async function importUrl(url: string): Promise<unknown> {
  try {
    return await import(url);
  } catch (error) {
    const { stack = "" } = (error ?? {}) as Partial<Error>;
    if (PARSE_ERROR_STACK.test(stack)) {
      // Repeat the import in a child process, where the error is uncaught, and take the location from its output.
      const args = ["--input-type=module", "--eval", `import ${JSON.stringify(url)};`];
      const { stderr } = spawnSync(process.execPath, args, { encoding: "utf8", timeout: 10_000 });
      (error as Error).stack = `${ERROR_LOCATION.exec(stderr)?.[0]}\n${stack}`;
    }
    throw error;
  }
}

/** Returns what a module's source exports with `export default`, even if `tsc` has compiled it to CommonJS. */
export function getDefaultExport(namespace: unknown): unknown {
  const { default: exported } = (namespace ?? {}) as { default?: { __esModule?: boolean; default?: unknown } };
  // For a CommonJS module, Node's default export is the whole `exports` object.
  return exported?.__esModule === true ? exported.default : exported;
}

let isFallbackRegistered = false;

/** Makes the package `@gatewright/core` available to plugin files in any folder, such as files from a ConfigMap. */
function registerCoreFallback(): void {
  if (isFallbackRegistered) return;
  isFallbackRegistered = true;
  const resolveModule: RegisterHooksOptions["resolve"] = (specifier, context, next) => {
    try {
      return next(specifier, context);
    } catch (error) {
      if (getPackageName(specifier) !== "@gatewright/core") throw error;
      return next(specifier, { ...context, parentURL: import.meta.url });
    }
  };
  nodeModule.registerHooks({ resolve: resolveModule });
}

/** Imports the package that a file in `folder` would import. Returns undefined if the package is not installed. */
async function importPackage(specifier: string, folder: string): Promise<unknown> {
  // Node's own import.meta.resolve accepts another parent module only behind a flag. `require.resolve` does not find
  // packages that support only `import`. Import lazily, because only plugins from packages need this resolver.
  const { resolve: resolveModule } = await import("import-meta-resolve");
  let url: string;
  try {
    // The parent module needn't exist, because only its folder matters.
    url = resolveModule(specifier, pathToFileURL(join(folder, "configuration.js")).href);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ERR_MODULE_NOT_FOUND") return undefined;
    throw error;
  }
  return importUrl(url);
}

/** Imports a package with the option `importPlugin`. Returns undefined if the package is not installed. */
async function importFromCaller(specifier: string, source: PluginSource): Promise<unknown> {
  try {
    return await source.importPlugin?.(specifier);
  } catch (error) {
    const { code, message } = (error ?? {}) as { code?: unknown; message?: unknown };
    const isMissing = code === "ERR_MODULE_NOT_FOUND" || code === "MODULE_NOT_FOUND";
    // Check the name, so that a missing dependency of the package is still reported as an error.
    if (isMissing && String(message).includes(`'${getPackageName(specifier)}'`)) return undefined;
    throw error;
  }
}

function toNotFoundProblem(message: string): ImportProblem {
  return { code: "GW_PLUGIN_NOT_FOUND", message };
}
