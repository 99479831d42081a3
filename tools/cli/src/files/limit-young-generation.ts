import { setFlagsFromString } from "node:v8";

/**
 * Keeps V8's young generation at its current size. Most parsed objects survive, so V8 would keep doubling it, which
 * costs 50 MiB and saves no time. Call this after the command has loaded its modules, when it has 8 to 16 MiB.
 * Modules that are imported later can't share the compile cache with other commands, because it depends on V8's flags.
 */
export function limitYoungGeneration(): void {
  // `--max-semi-space-size` only takes effect at startup.
  setFlagsFromString("--semi-space-growth-factor=1");
}
