/** Writes the `gatewright.yaml` of an exported project. */
import type { Plugin, PluginEntry } from "@gatewright/core";
import { toYaml } from "@gatewright/ui/yaml";
import type { SandboxResponse } from "../messages.ts";
import { SERVER_NAME } from "../state.ts";
import { hasPodValidator } from "./start-plugins.ts";

export interface ConfiguredPlugin {
  /** The name of the plugin's module in `gatewright.yaml`. */
  readonly module: string;
  readonly config: object | undefined;
  readonly plugin: Plugin;
  readonly settings?: Pick<PluginEntry, "podTemplates" | "services"> | undefined;
}

const isBuiltIn = ({ module }: ConfiguredPlugin) => module.startsWith("@gatewright/");

/**
 * Returns the webhook with the server settings of the project templates. As there, built-in policies start in warn mode
 * unless the user has chosen a mode, because they would deny the replacement Pods of existing workloads.
 */
export async function toConfigFile(
  settings: Record<string, unknown>,
  entries: readonly ConfiguredPlugin[],
): Promise<Pick<SandboxResponse, "configFile" | "addsWarnMode">> {
  const warning = "enforcement" in settings ? [] : entries.filter(isBuiltIn);
  const others = entries.filter((entry) => !warning.includes(entry));
  // Use two webhooks, because one with an enforced plugin fails closed, also for the resources of its other plugins.
  const webhooks = {
    [`built-in.${SERVER_NAME}.example.com`]: await toWebhook({ enforcement: "warn", ...settings }, warning),
    [`${SERVER_NAME}.example.com`]: await toWebhook(settings, others),
  };
  const configFile = toYaml({
    apiVersion: "gatewright.dev/v1",
    kind: "Configuration",
    metrics: { port: 9090 },
    deployment: { name: SERVER_NAME },
    webhooks,
  });
  return { configFile, addsWarnMode: warning.length > 0 };
}

/** Returns undefined for a webhook without plugins. */
async function toWebhook(settings: Record<string, unknown>, entries: readonly ConfiguredPlugin[]) {
  if (entries.length === 0) return undefined;
  // A server accepts only `podTemplates: off` if none of the webhook's plugins validates Pods. It has the same effect as
  // `warn` on a mutator's denial in `gatewright review`.
  const podTemplates = (settings["podTemplates"] ?? "deny") === "deny" ? undefined : "off";
  const hasPods = await hasPodValidator(entries.map(({ plugin }) => plugin));
  const plugins = entries.map((entry) => ({ plugin: entry.module, ...entry.settings, config: entry.config }));
  return { ...settings, ...(!hasPods && { podTemplates }), plugins };
}
