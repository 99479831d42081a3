import { AsyncLocalStorage, createHook } from "node:async_hooks";
import { setImmediate, setTimeout } from "node:timers/promises";
import { describeError } from "@gatewright/core/diagnostics";

/** Maximum milliseconds to wait for work that a plugin has left behind, and for the end of its timers and sockets. */
const PATIENCE_MS = 500;

/** The timers, sockets and servers that a plugin's `setup` opens. */
export interface SetupResources {
  /** Runs `setup`, and records the resources that it opens, also later. */
  record<T>(setup: () => T): T;
  /**
   * Waits until all of them are closed, but at most `PATIENCE_MS`. Then stops recording.
   *
   * @returns the resources that are still open, such as `Timeout (plugins/team.ts:12:5)`
   */
  listOpen(): Promise<string[]>;
}

/**
 * Records resources by the code that opens them. The process can have others, such as the connections of a server that
 * belongs to the test.
 */
export function trackSetup(): SetupResources {
  const inSetup = new AsyncLocalStorage<true>();
  const opened = new Map<number, { resource: { hasRef(): boolean }; at: Error }>();
  const init = (id: number, type: string, _trigger: number, resource: object): void => {
    // Only such resources can keep a process running.
    if (inSetup.getStore() === undefined || !("hasRef" in resource)) return;
    const at = new Error(type);
    Error.captureStackTrace(at, init);
    opened.set(id, { resource: resource as { hasRef(): boolean }, at });
  };
  const hook = createHook({ init, destroy: (id) => void opened.delete(id) });
  return {
    record(setup) {
      hook.enable();
      return inSetup.run(true, setup);
    },
    async listOpen() {
      const isOpen = () => [...opened.values()].filter(({ resource }) => resource.hasRef());
      const end = performance.now() + PATIENCE_MS;
      while (isOpen().length > 0 && performance.now() < end) await setTimeout(10);
      hook.disable();
      return isOpen().map(({ at }) => describeError(at));
    },
  };
}

/**
 * Waits for promises without `await`, so that their errors are recorded, but at most 50 times 10 ms. On a busy machine,
 * this takes longer than `PATIENCE_MS`.
 *
 * @param needsError - returns whether an error is still missing that could explain a wrong result
 */
export async function waitForLateWork(before: readonly string[], needsError: () => boolean): Promise<void> {
  await setImmediate();
  await setImmediate();
  // Something else in the process can end meanwhile, so the number alone does not show that the plugin's work has ended.
  const isWorking = () => listActive().length > before.length || needsError();
  for (let count = 0; count < 50 && isWorking(); count++) await setTimeout(10);
}

/** Returns the types of all timers, sockets and other resources that keep the process running. */
export function listActive(): string[] {
  // The test runner opens its output at the first write.
  return process.getActiveResourcesInfo().filter((type) => type !== "TTYWrap");
}
