/** Logs errors as a server does, and tells which plugin's code is running. */
export { currentCode, type PluginCode } from "../watchdog/current-plugin.ts";
export { silentLogger } from "../logger.ts";
export { describeError, formatCause } from "../pipeline/format-cause.ts";
export { onPluginCode, type PluginCodeListener, watchPluginCode } from "../plugin/watch-code.ts";
export { createLogger } from "../server/create-logger.ts";
export { logUncaughtErrors } from "../server/serve.ts";
