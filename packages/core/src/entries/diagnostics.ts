/** Formats errors as a server does, quotes printed commands, and tells which plugin's code is running. */

export { isError } from "../diagnostics/errors.ts";
export { describeError, formatCause } from "../diagnostics/format-cause.ts";
export { silentLogger } from "../diagnostics/logger.ts";
export { assertSupportedNode } from "../diagnostics/node-version.ts";
export { createRepeatFilter, type RepeatFilter } from "../diagnostics/repeat-filter.ts";
export { shellQuote } from "../diagnostics/shell-quote.ts";
export { onPluginCode, watchPluginCode } from "../diagnostics/watch-code.ts";
export { currentCode } from "../features/guards/current-plugin.ts";
export { handleUncaughtErrors } from "../features/guards/uncaught-errors.ts";
export { mapErrors } from "../features/telemetry/map-errors.ts";
