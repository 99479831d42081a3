import { parse } from "node:path";
import {
  ConfigurationError,
  type Plugin,
  type PluginEntry,
  type ServerOptions,
  type WebhookOptions,
} from "@gatewright/core";
import {
  createIssue,
  findMissingCluster,
  loadWebhooks,
  type LocatedIssue,
  toJsonPointer,
  toJsonSchema,
  withPlugins,
} from "@gatewright/core/config";
import { silentLogger } from "@gatewright/core/diagnostics";
import { isRecord } from "@gatewright/core/k8s";
import type { ImportProblem } from "./import-plugin.ts";
import jsonPatch from "fast-json-patch";

/** The plugins of a configuration file, and the issues that were found in them. */
export interface FileWebhooks {
  /** Without the skipped plugins. Valid only if there are no issues. */
  readonly webhooks: ServerOptions["webhooks"];
  readonly issues: readonly LocatedIssue[];
}

/** Returns the plugin of the entry at `pointer`, from the entry's keys `plugin` and `config`. */
export type LoadPlugin = (specifier: string, config: unknown, pointer: string) => Promise<Plugin | ImportProblem>;

/**
 * Imports the plugins of a configuration file, and replaces their names by the plugins. Checks the webhooks, the plugins
 * and their configurations, as `createServer` does.
 *
 * @param skip - names of plugins to leave out
 */
export async function loadFileWebhooks(
  file: unknown,
  load: LoadPlugin,
  skip: readonly string[] = [],
): Promise<FileWebhooks> {
  const { webhooks: listed, cluster } = isRecord(file) ? file : {};
  const issues: LocatedIssue[] = [];
  // The file's schema reports this error.
  if (!isRecord(listed)) return { webhooks: {}, issues };
  // The schemas of the plugins' configurations, by the pointer of the plugin.
  const schemas = new Map<string, Plugin["definition"]["config"]>();
  const skipped = new Set<string>();
  const known = new Set<string>();
  const isSkipped = (...names: string[]) => {
    const name = names.find((candidate) => skip.includes(candidate));
    if (name !== undefined) skipped.add(name);
    return name !== undefined;
  };
  const loadEntry = async (entry: unknown, pointer: string): Promise<unknown> => {
    const { plugin: specifier, config, ...settings } = isRecord(entry) ? entry : {};
    // The file's schema reports entries without a plugin.
    if (typeof specifier !== "string" || specifier === "") return undefined;
    // The package of a skipped plugin can be missing on this machine.
    if (isSkipped(specifier, parse(specifier).name)) return undefined;
    const plugin = await load(specifier, config, pointer);
    if ("code" in plugin) {
      issues.push({ ...plugin, pointer: `${pointer}/plugin` });
      return undefined;
    }
    if (isSkipped(plugin.name)) return undefined;
    known.add(plugin.name);
    schemas.set(pointer, plugin.definition.config);
    return { ...settings, plugin };
  };
  const selected: Record<string, WebhookOptions> = {};
  const pairs: [string, unknown][] = [];
  for (const [name, webhook] of Object.entries(listed)) {
    if (!isRecord(webhook) || !Array.isArray(webhook["plugins"])) {
      pairs.push([name, webhook]);
      continue;
    }
    const plugins: unknown[] = [];
    for (const [index, entry] of webhook["plugins"].entries()) {
      const pointer = toJsonPointer("webhooks", name, "plugins", index);
      plugins.push(await loadEntry(entry, pointer));
    }
    const remaining = plugins.filter((plugin) => plugin !== undefined) as PluginEntry[];
    if (remaining.length > 0) selected[name] = withPlugins({ ...webhook, plugins }, remaining);
    pairs.push([name, { ...webhook, plugins }]);
  }
  const webhooks = Object.fromEntries(pairs) as ServerOptions["webhooks"];
  try {
    const loaded = await loadWebhooks(webhooks, silentLogger, true);
    if (cluster === undefined) issues.push(...findMissingCluster(loaded));
  } catch (error) {
    if (!(error instanceof ConfigurationError)) throw error;
    const { stringify } = await import("yaml");
    for (const [index, issue] of error.issues.entries()) {
      const [, entry = "", inEntry = ""] = /^(.*?\/plugins\/\d+)(.*)/s.exec(issue.pointer) ?? [];
      // This entry was already reported.
      if (entry !== "" && !schemas.has(entry)) continue;
      // Only the last of several issues at one place gets the example.
      const isLast = error.issues[index + 1]?.pointer !== issue.pointer;
      const [, inConfig] = /^\/config(.*)$/s.exec(inEntry) ?? [];
      const schema = schemas.get(entry);
      const example =
        inConfig === undefined || !isLast ? undefined : schemaExampleAt(schema && toJsonSchema(schema), inConfig);
      if (example === undefined) issues.push(issue);
      else {
        const { key = "config", value } = example;
        const text = stringify(value, { collectionStyle: "flow", lineWidth: 0 }).trimEnd();
        issues.push({ ...issue, message: `${issue.message}; for example ${key}: ${text}` });
      }
    }
  }
  for (const name of skip.filter((skipName) => !skipped.has(skipName))) {
    issues.push(
      createIssue(
        "/webhooks",
        `no webhook has the plugin ${name} of --skip: use one of ${[...known, ...skipped].join(", ")}`,
      ),
    );
  }
  return { webhooks: selected, issues };
}

/** An example value from a plugin's JSON Schema, and the configuration key of this value. */
interface SchemaExample {
  /** The example's key; undefined for an example of the whole configuration. */
  readonly key: string | undefined;
  readonly value: unknown;
}

/**
 * Returns an example for a value in a plugin's configuration, from the `examples` in the plugin's JSON Schema. If the
 * value has no example, returns the example of its nearest parent.
 *
 * @param pointer - RFC 6901 pointer to the value in the configuration
 */
function schemaExampleAt(schema: unknown, pointer: string): SchemaExample | undefined {
  const segments = pointer.split("/").slice(1);
  let at = schema;
  // The example of the whole configuration does not help with an error in one key.
  let nearest = segments.length === 0 ? (getExample(at, undefined) ?? combineExamples(at)) : undefined;
  let key: string | undefined;
  for (const segment of segments) {
    const name = jsonPatch.unescapePathComponent(segment);
    at = within(at, name);
    if (!isRecord(at)) return undefined;
    if (!/^\d+$/.test(name)) key = name;
    nearest = getExample(at, key) ?? nearest;
  }
  return nearest;
}

function within(schema: unknown, name: string): unknown {
  if (!isRecord(schema)) return undefined;
  const { properties, items, additionalProperties } = schema;
  if (isRecord(properties) && Object.hasOwn(properties, name)) return properties[name];
  return isRecord(items) ? items : additionalProperties;
}

/** Returns an example with all required keys, if each of them has an example. */
function combineExamples(schema: unknown): SchemaExample | undefined {
  const { required } = isRecord(schema) ? schema : {};
  if (!Array.isArray(required) || required.length === 0) return undefined;
  const entries = required.map((key: string) => [key, getExample(within(schema, key), key)?.value]);
  if (entries.some(([, value]) => value === undefined)) return undefined;
  return { key: undefined, value: Object.fromEntries(entries) as unknown };
}

function getExample(schema: unknown, key: string | undefined): SchemaExample | undefined {
  const examples = isRecord(schema) ? schema["examples"] : undefined;
  if (!Array.isArray(examples) || examples.length === 0) return undefined;
  return { key, value: examples[0] as unknown };
}
