/** Logs errors as a server does, quotes printed commands, and tells which plugin's code is running. */

export { isError } from "../errors.ts";
export { silentLogger } from "../logger.ts";
export { mapErrors } from "../map-errors.ts";
export { onPluginCode, type PluginCodeListener, watchPluginCode } from "../plugin/watch-code.ts";
export { createRepeatFilter, type RepeatFilter } from "../repeat-filter.ts";
export { currentCode, type PluginCode } from "../runtime/current-plugin.ts";
export { describeError, formatCause } from "../runtime/format-cause.ts";
export { assertSupportedNode } from "../runtime/node-version.ts";
export { shellQuote } from "../runtime/shell-quote.ts";
export { handleUncaughtErrors } from "../runtime/uncaught-errors.ts";
export { createLogger } from "../server/create-logger.ts";
