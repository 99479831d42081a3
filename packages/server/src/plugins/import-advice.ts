/** The codes with which Node.js rejects imports and syntax that `tsc` accepts. */
const TYPE_STRIPPING_CODES = new Set([
  "ERR_IMPORT_ATTRIBUTE_MISSING",
  "ERR_MODULE_NOT_FOUND",
  "ERR_UNKNOWN_FILE_EXTENSION",
  "ERR_UNSUPPORTED_DIR_IMPORT",
  "ERR_UNSUPPORTED_NODE_MODULES_TYPE_STRIPPING",
  "ERR_UNSUPPORTED_TYPESCRIPT_SYNTAX",
  "MODULE_NOT_FOUND",
]);

/** V8's messages for an ES module that Node.js has loaded as CommonJS. */
const MODULE_SYNTAX = /^Cannot use .* outside a module|^Unexpected token 'export'/;

const LACKS_TYPE =
  '; set "type": "module" in package.json. If your project must stay CommonJS, ' +
  "rename the file to .mts or .mjs, or compile it with tsc and use the .js file";

const ONLY_STRIPS_TYPES =
  "; Node.js runs this TypeScript without compiling it, so it must be an ES module with .ts imports, " +
  "`import type` for types, and no enums, decorators or path aliases: change the code, or compile it with tsc and use the .js file";

/** Some distributions build Node.js without it. */
const NO_TYPESCRIPT =
  "; this Node.js can't run TypeScript: use a build from nodejs.org, without --no-strip-types, or compile it with tsc and use the .js file";

/**
 * Returns advice to append to the message of a failed import, if the cause may be how Node.js runs the file. Otherwise
 * returns an empty string.
 */
export function getImportAdvice(path: string, error: unknown): string {
  // An extension such as .cjs or .mts takes precedence over package.json.
  const followsType = !/\.[cm][jt]s$/.test(path);
  if (followsType && error instanceof SyntaxError && MODULE_SYNTAX.test(error.message)) return LACKS_TYPE;
  if (!/\.[cm]?ts$/.test(path)) return "";
  const { code } = (error ?? {}) as NodeJS.ErrnoException;
  if (code === "ERR_UNKNOWN_FILE_EXTENSION" && !process.features.typescript) return NO_TYPESCRIPT;
  // V8's own errors have no code. They cover decorators, `import` in a .cts file, and an import of a type without `type`.
  const isUnsupported = code === undefined ? error instanceof SyntaxError : TYPE_STRIPPING_CODES.has(code);
  return isUnsupported ? ONLY_STRIPS_TYPES : "";
}
