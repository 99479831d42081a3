/** Writes the `gatewright.yaml` of an exported project. */
import type { Plugin, PluginEntry } from "@gatewright/core";
import { toYaml } from "@gatewright/ui/yaml";

export interface ConfiguredPlugin {
  /** The name of the plugin's module in `gatewright.yaml`. */
  readonly module: string;
  readonly config: object | undefined;
  readonly plugin: Plugin;
  readonly settings?: Pick<PluginEntry, "podTemplates" | "services"> | undefined;
}

/** The webhook that the page runs, and that an exported project serves. */
export interface ConfiguredWebhook {
  readonly settings: Readonly<Record<string, unknown>>;
  readonly entries: readonly ConfiguredPlugin[];
}

/** Returns the webhook with the server settings of the project templates. */
export function toConfigFile({ settings, entries }: ConfiguredWebhook, serverName: string): string {
  const plugins = entries.map((entry) => ({ plugin: entry.module, ...entry.settings, config: entry.config }));
  return toYaml({
    apiVersion: "gatewright.dev/v1",
    kind: "Configuration",
    metrics: { port: 9090 },
    deployment: { name: serverName },
    webhooks: { [`${serverName}.example.com`]: escapeVariables({ ...settings, plugins }) },
  });
}

/** Escapes `${` in all values. It's plain text on the page, but starts an environment variable in `gatewright.yaml`. */
function escapeVariables(data: object): unknown {
  return JSON.parse(JSON.stringify(data), (_, value: unknown) =>
    typeof value === "string" ? value.replaceAll(/\$\{/g, (start) => `$${start}`) : value,
  );
}
