import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";

/** Maximum number of printed errors. */
const MAX_ERRORS = 10;

/**
 * Checks the types of the project in `folder` with the project's own compiler, because Node.js only strips them.
 *
 * @returns one line per error, up to `MAX_ERRORS`; empty if the project doesn't use TypeScript
 */
export async function checkTypes(folder: string, signal: AbortSignal): Promise<string[]> {
  if (!existsSync(join(folder, "tsconfig.json"))) return [];
  const compiler = findCompiler(folder);
  if (compiler === undefined) return [];
  const args = [compiler, "--noEmit", "--pretty", "false"];
  const output = await new Promise<string>((done) => {
    // Ignore the exit status, because tsc fails for every type error and prints these errors to stdout.
    execFile(process.execPath, args, { cwd: folder, signal }, (_error, stdout) => done(stdout));
    // `execFile` can also throw, for example while an install is writing the project's Node.js.
  }).catch(() => "");
  const errors = output.split("\n").filter((line) => /error TS\d+/.test(line));
  const omittedCount = errors.length - MAX_ERRORS;
  return [...errors.slice(0, MAX_ERRORS), ...(omittedCount > 0 ? [`and ${omittedCount} more type errors`] : [])];
}

/** Returns the path of the project's `tsc`, or undefined if TypeScript isn't installed. */
function findCompiler(folder: string): string | undefined {
  try {
    // The trailing slash makes `createRequire` treat the path as a folder.
    const manifest = createRequire(join(folder, "/")).resolve("typescript/package.json");
    return join(dirname(manifest), "bin", "tsc");
  } catch {
    return undefined;
  }
}
