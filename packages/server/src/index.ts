export {
  type CodeOptions,
  type Config,
  defineConfig,
} from "./loader/define-config.ts";
export { loadConfigFile, type LoadConfigOptions } from "./loader/load-config-file.ts";
export type { ConfigFile } from "./config/schema.ts";
