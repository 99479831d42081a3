import type { MustReceive } from "../plugin/define-plugin.ts";
import type { LoadedHook } from "./loaded-plugin.ts";

/** Combines the hooks of one phase into a single hook. `runHandler` calls the matching ones in sequence. */
export function joinHooks(hooks: readonly LoadedHook[]): LoadedHook | undefined {
  if (hooks.length <= 1) return hooks[0];
  return {
    hooks,
    rules: hooks.flatMap(({ rules }) => rules),
    sideEffects: hooks.every(({ sideEffects }) => sideEffects === "None") ? "None" : "NoneOnDryRun",
    alwaysApply: hooks.every(({ alwaysApply }) => alwaysApply),
    mustReceive: joinMustReceive(hooks),
    exemptions: hooks.flatMap(({ exemptions }) => exemptions),
  };
}

/** Returns the hooks as the plugin declares them. The reverse of `joinHooks`. */
export function listHooks(joined: LoadedHook | undefined): readonly LoadedHook[] {
  return joined === undefined ? [] : (joined.hooks ?? [joined]);
}

/** Returns the requests that at least one of the hooks must receive. */
export function joinMustReceive(hooks: readonly LoadedHook[]): Required<MustReceive> {
  return {
    resources: [...new Set(hooks.flatMap(({ mustReceive }) => mustReceive.resources))],
    namespaces: [...new Set(hooks.flatMap(({ mustReceive }) => mustReceive.namespaces))],
  };
}
