export {
  type CodeOptions,
  type Config,
  type ConfigEntry,
  type ConfigWebhook,
  defineConfig,
} from "./config-file/define-config.ts";
export { loadConfigFile, type LoadConfigOptions } from "./config-file/load-config-file.ts";
export { exitCodes, type ExitCode } from "./terminal/errors.ts";
export { processTerminal, type Terminal, type TextSink } from "./terminal/terminal.ts";
export { runGatewright } from "./run-gatewright.ts";
export type { ServerOptions } from "@gatewright/core";
