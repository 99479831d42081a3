import type { Plugin, PluginEntry, ServiceMock, WebhookOptions } from "@gatewright/core";
import { isPlugin, suggestKey } from "@gatewright/core/config";

type Webhooks = Readonly<Record<string, WebhookOptions>>;
type Mocks = Readonly<Record<string, ServiceMock>>;

/**
 * Returns webhooks in which each mock replaces the settings of its service, in every plugin that declares it.
 *
 * @throws TypeError if a mock is misspelled or isn't a function, or if a plugin without settings lacks one
 */
export function withMocks(webhooks: Webhooks, mocks: Mocks = {}): Webhooks {
  // Leave malformed webhooks to the pipeline's validation.
  if (!Object.values(webhooks ?? {}).every((webhook) => Array.isArray(webhook?.plugins))) return webhooks;
  const declared = Object.values(webhooks ?? {}).flatMap(({ plugins }) => plugins.flatMap(listServices));
  for (const [name, mock] of Object.entries(mocks)) {
    if (!declared.includes(name)) {
      throw new TypeError(`services has a mock for "${name}", which no plugin declares${suggestKey(name, declared)}`);
    }
    if (typeof mock !== "function")
      throw new TypeError(`the mock for "${name}" must be a function: ${toExample(name)}`);
  }
  if (declared.length === 0) return webhooks;
  return Object.fromEntries(
    Object.entries(webhooks).map(([name, webhook]) => [
      name,
      { ...webhook, plugins: webhook.plugins.map((item) => addMocks(item, mocks)) },
    ]),
  );
}

/** Returns mocks for a plugin that is only loaded or started, and so never calls its services. */
export function mockOutages(plugin: Plugin): Mocks {
  return Object.fromEntries(listServices(plugin).map((name) => [name, () => Response.error()]));
}

function addMocks(item: Plugin | PluginEntry, mocks: Mocks): Plugin | PluginEntry {
  const names = listServices(item);
  if (names.length === 0) return item;
  const entry = toEntry(item);
  const own = Object.fromEntries(Object.entries(mocks).filter(([name]) => names.includes(name)));
  const missing = names.find((name) => !Object.hasOwn(own, name));
  // The pipeline reports incomplete settings, as a server would.
  if (missing !== undefined && entry.services === undefined) {
    throw new TypeError(`plugin "${entry.plugin.name}" needs a mock for "${missing}": add ${toExample(missing)}`);
  }
  return { ...entry, services: { ...entry.services, ...own } };
}

function listServices(item: Plugin | PluginEntry): readonly string[] {
  const plugin: unknown = toEntry(item)?.plugin;
  const services = isPlugin(plugin) ? plugin.definition?.services : undefined;
  return Array.isArray(services) ? services : [];
}

function toEntry(item: Plugin | PluginEntry): PluginEntry {
  return isPlugin(item) ? { plugin: item } : item;
}

function toExample(name: string): string {
  return `services: { ${name}: (request) => ({ … }) }`;
}
