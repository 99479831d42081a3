import {
  type Conversion,
  describeServer,
  type Enforcement,
  type PluginEntry,
  type Rule,
  type ServerDescription,
  type WebhookEndpoint,
  type WebhookOptions,
} from "@gatewright/core";
import { withPlugins } from "@gatewright/core/config";
import { includesValue, isStored, matchesResource, toResourceKey } from "@gatewright/core/k8s";
import type { ClusterObjects } from "@gatewright/simulator";
import { toPluginEntry } from "../plugin-entry.ts";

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

/**
 * Returns the rules by which webhooks receive new objects. Rules for subresources such as `pods/eviction` are left out.
 */
export function getCreationRules({ endpoints }: Pick<ServerDescription, "endpoints">): Rule[] {
  return endpoints.flatMap(({ rules }) =>
    rules.filter(
      ({ operations, resources }) =>
        operations.some((operation) => operation === "*" || operation === "CREATE") &&
        resources.some(includesMainResource),
    ),
  );
}

/** Returns the rules by which each plugin receives new objects, by the plugin's name. */
export async function getRulesByPlugin(webhooks: Webhooks): Promise<Map<string, Rule[]>> {
  const rules = new Map<string, Rule[]>();
  for (const [name, webhook] of Object.entries(webhooks)) {
    for (const entry of webhook.plugins.map(toPluginEntry)) {
      const description = await describeServer({ webhooks: { [name]: withPlugins(webhook, [entry]) } });
      rules.set(entry.plugin.name, [...(rules.get(entry.plugin.name) ?? []), ...getCreationRules(description)]);
    }
  }
  return rules;
}

/** Returns whether a rule's pattern covers a resource itself, as `pods` and `pods/*` do. */
function includesMainResource(pattern: string): boolean {
  return !pattern.includes("/") || pattern.endsWith("/*");
}

/** Returns whether a rule matches the objects of a resource, in some version. */
export function selectsResource(
  { apiGroups, resources, scope = "*" }: Rule,
  { group, resource, namespaced }: { group: string; resource: string; namespaced: boolean },
): boolean {
  return (
    includesValue(apiGroups, group) &&
    matchesResource(resources, resource, "") &&
    includesValue([scope], namespaced ? "Namespaced" : "Cluster")
  );
}

/**
 * Returns the stored resources of the cluster that the webhooks select, each as a list of keys such as
 * `["apps/v1/deployments"]`. A resource has several keys if only the cluster can convert its objects for some webhook.
 *
 * @param options.namespace - if set, cluster-scoped resources are left out
 */
export function getResources(
  { endpoints }: Pick<ServerDescription, "endpoints">,
  { resources }: ClusterObjects,
  { namespace, conversions }: { namespace: string | undefined; conversions: readonly Conversion[] },
): string[][] {
  const webhooks = endpoints.map((endpoint) => ({
    rules: getCreationRules({ endpoints: [endpoint] }),
    isExact: endpoint.matchPolicy === "Exact",
  }));
  const keys = new Map<string, Set<string>>();
  for (const served of resources) {
    const { group, resource, versions, namespaced } = served;
    if (!isStored(served) || (namespace !== undefined && !namespaced)) continue;
    const getVersions = (rules: readonly Rule[]) =>
      rules.filter((rule) => selectsResource(rule, served)).flatMap(({ apiVersions }) => apiVersions);
    const selected = getVersions(webhooks.flatMap(({ rules }) => rules));
    // Prefer a version that a rule names explicitly, because plugins that select all versions accept it too.
    const first = versions.find((version) => selected.includes(version)) ?? (selected.includes("*") && versions[0]);
    if (!first) continue;
    // Even without a conversion webhook, a CRD's versions differ, because each schema prunes other fields.
    const isConvertible = conversions.some((conversion) => conversion.resource === `${group}/${resource}`);
    const needed = webhooks.flatMap(({ rules, isExact }) => {
      const named = getVersions(rules);
      return isExact || !(isConvertible || includesValue(named, first)) ? named : [];
    });
    // Both API groups of Events serve the same objects.
    const id = `${group === "events.k8s.io" ? "" : group}/${resource}`;
    const listed = [first, ...versions.filter((version) => needed.includes(version))];
    keys.set(id, new Set([...(keys.get(id) ?? []), ...listed.map((version) => toResourceKey(served, version))]));
  }
  return [...keys.values()].map((listed) => [...listed]);
}
