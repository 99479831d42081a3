import { currentCode } from "@gatewright/core/diagnostics";

/** The error handlers of tested plugins. Only their errors are intercepted, not those of a server in the process. */
const collectors = new WeakSet<object>();

let isIntercepting = false;

/**
 * Returns the `createErrorHandler` of an observer that passes a tested plugin's uncaught errors to `onError`, including
 * late ones. Otherwise, the test runner would blame another test, or exit.
 */
export function collectErrors(onError: (error: unknown) => void): () => typeof onError {
  if (!isIntercepting) {
    isIntercepting = true;
    interceptUncaughtErrors();
  }
  collectors.add(onError);
  return () => onError;
}

/** Patches `process.emit` instead of adding a listener, so that the test runner's own listeners don't get the error. */
function interceptUncaughtErrors(): void {
  const { emit } = process;
  process.emit = function (this: NodeJS.Process, event: string, ...args: unknown[]): boolean {
    const isError = event === "unhandledRejection" || event === "uncaughtException";
    const origin = isError ? currentCode.getStore() : undefined;
    const { onError, uid } = origin ?? {};
    if (onError === undefined || !collectors.has(onError)) {
      return Reflect.apply<unknown, unknown[], boolean>(emit, this, [event, ...args]);
    }
    onError(args[0], uid);
    return true;
  } as typeof process.emit;
}
