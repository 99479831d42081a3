/** Gets a plugin's name before its code runs, and undefined after the code has ended. @internal */
export type PluginCodeListener = (plugin: string | undefined) => void;

let codeRuns: PluginCodeListener | undefined;

/**
 * Lets the CLI show which plugin is loading. Calls `listener` with the plugin's name before its import, the validation
 * of its configuration and its `setup`, and with undefined after each of them.
 * @internal
 */
export function onPluginCode(listener: PluginCodeListener | undefined): void {
  codeRuns = listener;
}

/** Runs code of a plugin, and informs the listener of `onPluginCode`. @internal */
export function watchPluginCode<T>(name: string | undefined, run: () => T): T {
  if (codeRuns === undefined) return run();
  const end = (): void => codeRuns?.(undefined);
  codeRuns(name);
  let result: T | undefined;
  try {
    return (result = run());
  } finally {
    // Only promises, because other objects with `then`, such as database queries, would run twice.
    if (result instanceof Promise) void result.then(end, end);
    else end();
  }
}
