export { loadConfigFile, type LoadConfigOptions } from "./config-file/load-config-file.ts";
export type { ServerOptions } from "@gatewright/core";
