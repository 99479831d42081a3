import { filterPlugins, type Webhooks } from "../filter-plugins.ts";
import { toPluginEntry } from "../plugin-entry.ts";
import { getCreationRules } from "./select-resources.ts";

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
