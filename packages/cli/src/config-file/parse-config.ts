import { resolve } from "node:path";
import { ConfigurationError, type ServerOptions } from "@gatewright/core";
import { type ConfigurationIssue, createIssue, validateSchema } from "@gatewright/core/internal";
import type { PluginSource } from "./import-plugin.ts";
import { type FileEntry, joinEntries, loadFileWebhooks } from "./load-plugins.ts";
import { type Environment, parseYaml } from "./parse-yaml.ts";
import { type ConfigFile, configFileSchema } from "./schema.ts";
import {
  certificateSettings,
  type FileRegistration,
  registrationSettings,
  toServerOptions,
} from "./to-server-options.ts";

/** The result of `inspectConfigFile`: the content of a configuration file, and the options for `createServer`. */
export interface InspectedConfigFile {
  /** The text of the file. */
  readonly text: string;
  /** The absolute path of the file. */
  readonly path: string;
  /** The checked content, without defaults. */
  readonly file: ConfigFile;
  /** The options of `createServer` with all plugins, for commands that review objects themselves. */
  readonly options: ServerOptions;
  /** The options of the server in a cluster, without the plugins that the API server runs. Undefined if none remains. */
  readonly server: ServerOptions | undefined;
  readonly entries: readonly FileEntry[];
  /** How the webhooks are registered, by the server or by another tool. */
  readonly registration: FileRegistration;
  /** The Secret in which the server stores its certificate; undefined for other kinds of certificates. */
  readonly secretName: string | undefined;
  /** Adds to an issue the line and column of its `pointer`, or of the nearest existing parent. */
  locate(issue: ConfigurationIssue): ConfigurationIssue;
}

/** Options of `inspectConfigFile`. */
export interface InspectOptions {
  readonly importPlugin?: PluginSource["importPlugin"];
  /** Variables for `${NAME:-value}`, if the plugins run on this machine. @default `value`, as in the cluster */
  readonly env?: Environment;
  /** Plugins to leave out, by their names in the file or in reports. */
  readonly skip?: readonly string[] | undefined;
}

/**
 * Parses the text of a configuration file, imports its plugins, and checks everything.
 *
 * @throws ConfigurationError with all mistakes
 */
export async function parseConfig(
  text: string,
  named: string,
  { importPlugin, env, skip = [] }: InspectOptions = {},
): Promise<InspectedConfigFile> {
  const parsed = await parseYaml(text, env);
  if (parsed.value === undefined) throw new ConfigurationError(parsed.issues, named);
  if (parsed.value === null) {
    const message =
      "is empty; the minimum is: webhooks: { pods.example.com: { plugins: [{ plugin: … }] } }";
    throw new ConfigurationError([{ code: "GW_CONFIG_INVALID", pointer: "", message }], named);
  }
  const path = resolve(named);
  const source = { file: path, importPlugin };
  const { entries, issues } = await loadFileWebhooks(parsed.value, source, skip);
  const found = validateSchema(configFileSchema, parsed.value, "");
  const reported = new Set(found.map(({ pointer }) => pointer));
  found.push(...issues.filter(({ pointer }) => !reported.has(pointer)));
  if (found.length === 0) found.push(...findContradictions(parsed.value as ConfigFile));
  if (found.length === 0 && entries.some(({ inApiServer }) => inApiServer)) {
    const { findApiServerIssues } = await import("../api-server/find-issues.ts");
    found.push(...(await findApiServerIssues(entries)));
  }
  if (found.length > 0) {
    throw new ConfigurationError(found.map(parsed.locate).toSorted(byPlace), named);
  }
  const file = parsed.value as ConfigFile;
  const served = entries.filter(({ inApiServer }) => !inApiServer);
  return {
    text,
    path,
    file,
    options: toServerOptions(file, joinEntries(entries), path),
    server: served.length === 0 ? undefined : toServerOptions(file, joinEntries(served), path),
    entries,
    registration: registrationSettings(file),
    secretName: certificateSettings(file)?.secret.name,
    locate: parsed.locate,
  };
}

/** Finds settings that do not fit together. */
function* findContradictions({
  cluster,
  registration,
  reports,
  tls,
}: ConfigFile): Generator<ConfigurationIssue> {
  if (cluster === undefined) {
    const message = "needs a cluster: add cluster: {} to the file";
    if (tls?.secret !== undefined) yield createIssue("/tls/secret", message);
    if (registration !== undefined) yield createIssue("/registration", message);
    if (reports !== undefined) yield createIssue("/reports", message);
  } else if (cluster.inCluster === true && (cluster.kubeconfig ?? cluster.context) !== undefined) {
    yield createIssue("/cluster/inCluster", "cannot be true if kubeconfig or context is set");
  }
  if (registration?.url !== undefined && registration.service !== undefined) {
    yield createIssue("/registration/service", "cannot be set together with url");
  }
}

function byPlace(a: ConfigurationIssue, b: ConfigurationIssue): number {
  return (a.line ?? 0) - (b.line ?? 0) || (a.column ?? 0) - (b.column ?? 0);
}
