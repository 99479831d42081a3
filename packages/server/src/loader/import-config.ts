import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { ConfigurationError, type ErrorCode } from "@gatewright/core";
import { describeError } from "@gatewright/core/diagnostics";
import { getImportAdvice } from "../plugins/import-advice.ts";
import { getDefaultExport, importUrl } from "../plugins/import-module.ts";
import { getInstallAdvice } from "../plugins/install-advice.ts";
import { type Declaration, getDeclaration } from "./define-config.ts";

/**
 * Returns the function that imports a configuration module, or undefined if Node.js runs the module itself. Only the
 * CLI has such a function, so that an image needs no TypeScript compiler.
 * @internal
 */
export type FindTranspiler = (path: string) => (() => Promise<unknown>) | undefined;

// Add this to every error, because code that needs `tsc`, such as decorator metadata, can fail in any way.
const TRANSPILER_ADVICE =
  "; if this code works when tsc compiles it, pass the compiled file, as in -c dist/gatewright.config.js";

/** Returns whether a configuration file is TypeScript or JavaScript, and not YAML. */
export function isModule(path: string): boolean {
  return /\.[cm]?[jt]s$/.test(path);
}

/**
 * Imports a configuration module, and returns the declaration of its default export.
 *
 * @throws ConfigurationError with the file's name
 */
export async function importConfig(path: string, findTranspiler?: FindTranspiler): Promise<Declaration> {
  const declaration = getDeclaration(await importDefaultExport(path, findTranspiler));
  if (declaration !== undefined) return declaration;
  const message = "the default export is not the result of defineConfig(): write export default defineConfig({ … })";
  throw new ConfigurationError([{ code: "GW_CONFIG_INVALID", pointer: "", message }], path);
}

/**
 * Imports a module of the user's project, and returns its default export.
 *
 * @throws ConfigurationError with the file's name
 * @internal
 */
export async function importDefaultExport(path: string, findTranspiler?: FindTranspiler): Promise<unknown> {
  const createError = (code: ErrorCode, message: string) =>
    new ConfigurationError([{ code, pointer: "", message }], path);
  if (!existsSync(path)) throw createError("GW_CONFIG_UNREADABLE", "the file does not exist");
  const importTranspiled = findTranspiler?.(resolve(path));
  let namespace: unknown;
  try {
    namespace = await (importTranspiled?.() ?? importUrl(pathToFileURL(resolve(path)).href));
  } catch (error) {
    // Check the name instead of using `instanceof`, because the module can load another copy of the class.
    const { name, issues } = (error ?? {}) as ConfigurationError;
    if (name === "ConfigurationError") throw new ConfigurationError(issues, path);
    const reason = describeError(error).replaceAll("\n", " ");
    const [, missing] = /Cannot find (?:package|module) '(@gatewright\/[\w-]+)'/.exec(reason) ?? [];
    if (missing !== undefined) {
      const message = `imports ${missing}, which is not installed in this project: ${getInstallAdvice(missing)}`;
      throw createError("GW_CONFIG_IMPORT", message);
    }
    const advice = importTranspiled === undefined ? getImportAdvice(path, error) : TRANSPILER_ADVICE;
    throw createError("GW_CONFIG_IMPORT", `cannot be imported: ${reason}${advice}`);
  }
  return getDefaultExport(namespace);
}
