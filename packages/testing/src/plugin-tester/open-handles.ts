import { AsyncLocalStorage, createHook } from "node:async_hooks";
import { setImmediate, setTimeout } from "node:timers/promises";
import { describeError } from "@gatewright/core/diagnostics";

/** How long to wait for a plugin's unawaited work to finish, and for its timers and sockets to close. */
const GRACE_PERIOD_MS = 500;
const POLL_INTERVAL_MS = 10;
const MAX_POLLS = GRACE_PERIOD_MS / POLL_INTERVAL_MS;

/** The timers, sockets and servers that a plugin's `setup` opens. */
export interface SetupResources {
  /** Runs `setup`, and records the resources that it opens, including asynchronously. */
  record<T>(setup: () => T): T;
  /**
   * Waits until all of them are closed, or the grace period is over. Then stops recording.
   *
   * @returns the resources that are still open, such as `Timeout (plugins/team.ts:12:5)`
   */
  finish(): Promise<string[]>;
}

/**
 * Tracks only the resources that are opened in the async context of `setup`. The process can have others, such as the
 * connections of a server that belongs to the test.
 */
export function trackSetup(): SetupResources {
  const inSetup = new AsyncLocalStorage<true>();
  const opened = new Map<number, { resource: { hasRef(): boolean }; origin: Error }>();
  const init = (id: number, type: string, _trigger: number, resource: object): void => {
    // Only resources with `hasRef` can keep a process running.
    if (inSetup.getStore() === undefined || !("hasRef" in resource)) return;
    const origin = new Error(type);
    Error.captureStackTrace(origin, init);
    opened.set(id, { resource: resource as { hasRef(): boolean }, origin });
  };
  const hook = createHook({ init, destroy: (id) => void opened.delete(id) });
  return {
    record(setup) {
      hook.enable();
      return inSetup.run(true, setup);
    },
    async finish() {
      const listReferenced = () => [...opened.values()].filter(({ resource }) => resource.hasRef());
      await pollWhile(() => listReferenced().length > 0);
      hook.disable();
      return listReferenced().map(({ origin }) => describeError(origin));
    },
  };
}

/**
 * Waits for unawaited promises, so that their errors are recorded.
 *
 * @param baseline - the result of `listActiveResources` before the plugin ran
 * @param isErrorExpected - returns true while the result is wrong and no error has explained it yet
 */
export async function waitForLateWork(baseline: readonly string[], isErrorExpected: () => boolean): Promise<void> {
  // Yield twice, so that an immediate that the plugin schedules during the first turn runs, too.
  await setImmediate();
  await setImmediate();
  // The count alone isn't reliable, because an unrelated resource can close meanwhile, so also ask `isErrorExpected`.
  await pollWhile(() => listActiveResources().length > baseline.length || isErrorExpected());
}

/** The limit is a number of polls instead of a deadline, so a busy machine gets longer than `GRACE_PERIOD_MS`. */
async function pollWhile(condition: () => boolean): Promise<void> {
  for (let count = 0; count < MAX_POLLS && condition(); count++) await setTimeout(POLL_INTERVAL_MS);
}

/** Returns the types of all timers, sockets and other resources that keep the process running. */
export function listActiveResources(): string[] {
  // Ignore the terminal, which the test runner opens lazily on its first write.
  return process.getActiveResourcesInfo().filter((type) => type !== "TTYWrap");
}
