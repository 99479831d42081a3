import { statSync } from "node:fs";
// A named import of `enableCompileCache` would be a SyntaxError in an old Node.js, before its version is checked.
import nodeModule from "node:module";
import { fileURLToPath } from "node:url";

// Node's default is in the temporary directory, where another user could plant code. Writing here takes the same
// permission as changing this package, and the cache is deleted with it. If it can't be created, Node runs without one.
const DIRECTORY = fileURLToPath(new URL("../node_modules/.cache/compile", import.meta.url));

/** Caches the bytecode of the modules that this process imports from now on. Child processes aren't affected. */
export function enableCompileCache(env: NodeJS.ProcessEnv): void {
  // A CI job starts with an empty cache, and filling it costs more than one later run saves.
  if (env["CI"]) return;
  // V8 reports less precise coverage for functions from the cache.
  if (env["NODE_V8_COVERAGE"]) return;
  // With Yarn PnP, this package has no real directory, and Node would create its virtual one in the user's project.
  if (process.versions["pnp"]) return;
  // After a run with sudo, or in a container, the owner could no longer delete node_modules.
  if (process.getuid !== undefined && process.getuid() !== statSync(import.meta.dirname).uid) return;
  nodeModule.enableCompileCache?.(DIRECTORY);
}
