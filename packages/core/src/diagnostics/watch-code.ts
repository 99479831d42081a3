/** Gets a plugin's name before its code runs, and undefined after the code has ended. @internal */
export type PluginCodeListener = (plugin: string | undefined) => void;

let activeListener: PluginCodeListener | undefined;

/**
 * Lets the CLI show which plugin is loading. Calls `listener` with the plugin's name before its import, the validation
 * of its configuration and its `setup`, and with undefined after each of them.
 * @internal
 */
export function onPluginCode(listener: PluginCodeListener | undefined): void {
  activeListener = listener;
}

/** Runs a plugin's code, and notifies the `onPluginCode` listener when it starts and when it settles. @internal */
export function watchPluginCode<T>(name: string | undefined, run: () => T): T {
  if (activeListener === undefined) return run();
  const onEnd = (): void => activeListener?.(undefined);
  activeListener(name);
  let result: T | undefined;
  try {
    result = run();
    return result;
  } finally {
    // Wait only for real promises. Calling `then` on another thenable, such as a database query, would run it twice.
    if (result instanceof Promise) void result.then(onEnd, onEnd);
    else onEnd();
  }
}
