import type { Enforcement, PluginEntry, WebhookEndpoint } from "@gatewright/core";
import type { Webhooks } from "../filter-plugins.ts";
import { toPluginEntry } from "../plugin-entry.ts";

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
