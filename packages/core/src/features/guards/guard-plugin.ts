import type { DeclaredRead } from "../../plugin/cluster.ts";
import type { HandlerObserver } from "../../review/handler/review-scope.ts";
import type { LoadedPlugin } from "../../webhook/loaded-plugin.ts";
import type { GuardedPlugin, SecretGuard } from "../../webhook/running-plugin.ts";
import { createCodeRunner } from "./code-runner.ts";

/** Returns a copy of a plugin whose uncaught errors are attributed to it, including those of its `reads` functions. */
export function guardPlugin(plugin: LoadedPlugin, observer: HandlerObserver, secretGuard?: SecretGuard): GuardedPlugin {
  const { name, webhook, access } = plugin;
  const log = secretGuard?.log ?? plugin.log;
  const run = createCodeRunner(name, log, observer.createErrorHandler?.({ name, webhook, log, secretGuard }));
  const reads = new Map<string, DeclaredRead>();
  for (const [resource, read] of access.reads) {
    // Every object passes through `keep`, whether it's cached or not.
    const keep: DeclaredRead["keep"] = (object) => {
      secretGuard?.startRead(resource);
      return run(() => read.keep(object));
    };
    reads.set(resource, { ...read, keep });
  }
  return { ...plugin, log, run, secretGuard, access: { ...access, reads } };
}
