import type { CallKind, PluginHealth } from "../webhook/loaded-plugin.ts";

/** Number of consecutive failures after an uncaught error at which a plugin counts as broken. */
const MAX_FAILURES = 3;

let importErrors = 0;

/**
 * Reports an uncaught error in code that a plugin's module started at its top level. It counts like an error from the
 * `setup` of every plugin, because plugins can share a module.
 * @internal
 */
export function recordImportError(): void {
  importErrors++;
}

/** Creates the `PluginHealth` for one entry in a webhook's `plugins`, which has its own `state`. */
export function createPluginHealth(): PluginHealth {
  let setupErrors = 0;
  // Each kind of call recovers by itself, or a mutator that needs no backend would hide a broken validator.
  const errorsAtLastSuccess = new Map<CallKind, number>();
  const failures = new Map<CallKind, number>();
  const hasRecovered = (kind: CallKind, errors: number) => errors <= (errorsAtLastSuccess.get(kind) ?? 0);
  return {
    recordSetupError: () => void setupErrors++,
    startCall(kind) {
      const errors = importErrors + setupErrors;
      if (hasRecovered(kind, errors)) return undefined;
      return (hasSucceeded) => {
        if (hasRecovered(kind, errors)) return;
        if (hasSucceeded) errorsAtLastSuccess.set(kind, errors);
        failures.set(kind, hasSucceeded ? 0 : (failures.get(kind) ?? 0) + 1);
      };
    },
    isBroken: () => [...failures.values()].some((count) => count >= MAX_FAILURES),
  };
}
