export { loadConfigFile, type LoadConfigOptions } from "@gatewright/server";
export type { ServerOptions } from "@gatewright/core";
