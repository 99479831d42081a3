export {
  type CodeOptions,
  type Config,
  type ConfigEntry,
  type ConfigWebhook,
  defineConfig,
} from "./config-file/define-config.ts";
export type { ConfigFile } from "./config-file/schema.ts";
export type {
  ConfigInput,
  Plugin,
  PluginEntry,
  ServerOptions,
  WebhookOptions,
} from "@gatewright/core";
