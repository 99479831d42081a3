import {
  describeServer,
  type Enforcement,
  type PluginEntry,
  type ServerDescription,
  type WebhookEndpoint,
  type WebhookOptions,
} from "@gatewright/core";
import { withPlugins } from "@gatewright/core/config";
import { toPluginEntry } from "../plugin-entry.ts";
import { getCreationRules } from "./select-resources.ts";

/** The webhooks of a configuration, by name. */
export type Webhooks = Readonly<Record<string, WebhookOptions>>;

/**
 * Returns the webhooks for `gatewright review --cluster`, and the names of the plugins that are left out because they
 * have a controller. Their reviews rely on the work of this controller, which does not run in the command.
 */
export async function selectWebhooks(
  webhooks: Webhooks,
): Promise<{ selected: Webhooks; pluginsWithController: string[] }> {
  const withController = new Set<string>();
  const filtered = await filterPlugins(webhooks, ({ plugin }, description) => {
    if (getCreationRules(description).length === 0) return false;
    if (plugin.definition.reconcile === undefined) return true;
    withController.add(plugin.name);
    return false;
  });
  const selected = Object.fromEntries(
    Object.entries(filtered).map(([name, webhook]) => {
      const plugins = webhook.plugins.map(toPluginEntry).map((entry) => ({
        ...entry,
        enforcement: entry.enforcement ?? webhook.enforcement ?? "enforce",
        // The scan creates the Pods of workloads itself, so that it reports each problem once.
        podTemplates: "off" as const,
      }));
      return [name, { ...webhook, plugins }];
    }),
  );
  return { selected, pluginsWithController: [...withController] };
}

/** Returns the plugins of all webhooks, each with its enforcement. */
export function listEntries(webhooks: Webhooks): (PluginEntry & { enforcement: Enforcement })[] {
  return Object.values(webhooks).flatMap((webhook) =>
    webhook.plugins
      .map(toPluginEntry)
      .map((entry) => ({ ...entry, enforcement: entry.enforcement ?? webhook.enforcement ?? "enforce" })),
  );
}

/** Returns webhooks in which the selected plugins are enforced. The other plugins keep their enforcement. */
export function withEnforced(webhooks: Webhooks, isSelected: (plugin: string) => boolean): Webhooks {
  const enforce = (entry: PluginEntry): PluginEntry =>
    isSelected(entry.plugin.name) ? { ...entry, enforcement: "enforce" } : entry;
  return Object.fromEntries(
    Object.entries(webhooks).map(([name, webhook]) => [
      name,
      { ...webhook, plugins: webhook.plugins.map(toPluginEntry).map(enforce) },
    ]),
  );
}

/** Returns the enforcement of a plugin in one of the endpoints of these webhooks. */
export function getEnforcement(webhooks: Webhooks, endpoint: WebhookEndpoint, plugin: string): Enforcement {
  const webhook = webhooks[endpoint.configuredName ?? endpoint.name];
  const entry = webhook?.plugins.map(toPluginEntry).find((candidate) => candidate.plugin.name === plugin);
  return entry?.enforcement ?? webhook?.enforcement ?? "enforce";
}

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
