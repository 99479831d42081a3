export {
  type CodeOptions,
  type Config,
  type ConfigEntry,
  type ConfigFile,
  type ConfigWebhook,
  defineConfig,
} from "@gatewright/server";
export type {
  ConfigInput,
  Plugin,
  PluginEntry,
  ServerOptions,
  WebhookOptions,
} from "@gatewright/core";
