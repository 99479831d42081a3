import { describeServer, type PluginEntry, type ServerDescription, type WebhookOptions } from "@gatewright/core";
import { withPlugins } from "@gatewright/core/config";
import { toPluginEntry } from "./plugin-entry.ts";

/** The webhooks of a configuration, by name. */
export type Webhooks = Readonly<Record<string, WebhookOptions>>;

/**
 * Keeps only the selected plugins, and drops webhooks that become empty. The result is keyed by registered webhook
 * name, which differs from the configured name for a plugin that gets a separate webhook for its API versions.
 */
export async function filterPlugins(
  webhooks: Webhooks,
  isSelected: (entry: PluginEntry, description: ServerDescription) => boolean,
): Promise<Record<string, WebhookOptions>> {
  const selected: Record<string, WebhookOptions> = {};
  for (const [name, webhook] of Object.entries(webhooks)) {
    const { endpoints } = await describeServer({ webhooks: { [name]: withPlugins(webhook, webhook.plugins) } });
    const plugins: PluginEntry[] = [];
    for (const entry of webhook.plugins.map(toPluginEntry)) {
      const isolated = { [name]: withPlugins(webhook, [entry]) };
      if (isSelected(entry, await describeServer({ webhooks: isolated }))) plugins.push(entry);
    }
    const getRegisteredName = ({ plugin }: PluginEntry) =>
      endpoints.find((endpoint) => endpoint.plugins.includes(plugin.name))?.name ?? name;
    for (const [registered, entries] of Map.groupBy(plugins, getRegisteredName)) {
      selected[registered] = withPlugins(webhook, entries);
    }
  }
  return selected;
}
