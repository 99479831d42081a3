import { filterPlugins, type Webhooks } from "../filter-plugins.ts";
import { toPluginEntry } from "../plugin-entry.ts";
import { getCreationRules } from "./select-resources.ts";

/**
 * These plugins judge who sends a request, and whether their controller has caught up. Kubernetes records neither for
 * an existing object, so they would deny valid ones.
 */
const UNAUDITABLE_PLUGINS = ["namespace-quota", "namespace-tenancy"];

/** Returns the webhooks for `gatewright review --cluster`, and the names of the plugins that it can't run. */
export async function selectWebhooks(
  webhooks: Webhooks,
): Promise<{ selected: Webhooks; pluginsWithController: string[] }> {
  const withController = new Set<string>();
  const filtered = await filterPlugins(webhooks, ({ plugin }, description) => {
    if (getCreationRules(description).length === 0) return false;
    if (plugin.definition.reconcile === undefined || !UNAUDITABLE_PLUGINS.includes(plugin.name)) return true;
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
