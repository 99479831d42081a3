import { AsyncLocalStorage } from "node:async_hooks";
import type { CallScope } from "../../webhook/running-plugin.ts";

/**
 * Describes running code of a plugin, such as a handler or `setup`. The plugin's sockets and timers can retain this
 * object for a long time, so it must not refer to a request.
 * @internal
 */
export interface PluginCode extends CallScope {
  /** The plugin's name, or the name of its package during the import. */
  readonly plugin: string;
  /** Reports an error that the code didn't catch. */
  readonly onError?: ((error: unknown, uid: string | undefined) => void) | undefined;
}

/** The plugin code that is running, or that created the current promise, timer or socket. @internal */
export const currentCode = new AsyncLocalStorage<PluginCode | undefined>();
