import { createScopedCluster } from "../cluster/scoped-cluster.ts";
import { ConfigurationError, type LocatedIssue, createIssue, toJsonPointer } from "../errors.ts";
import type { AdmissionRequest } from "../k8s/admission-review.ts";
import { isRecord } from "../json/values.ts";
import { type Logger, silentLogger } from "../logger.ts";
import type { Plugin } from "../plugin/define-plugin.ts";
import {
  type Findings,
  resolveAccess,
  resolveConnections,
  resolveHook,
  resolvePolicyRules,
} from "../plugin/resolve-definition.ts";
import { runCheck } from "../plugin/run-check.ts";
import { isStandardSchema, validateStandardConfig } from "../plugin/standard-schema.ts";
import { watchPluginCode } from "../plugin/watch-code.ts";
import { toFrozenData } from "../json/freeze.ts";
import { type Validated, validateConfig } from "../plugin/validate-config.ts";
import { findPluginIssues } from "../plugin/validate-definition.ts";
import { closed, validateSchema } from "../plugin/validate-schema.ts";
import { listEndpoints } from "./endpoint.ts";
import { loadExceptions } from "./exceptions.ts";
import { joinHooks } from "./join-hooks.ts";
import type { LoadedHook, LoadedPlugin, LoadedWebhook } from "./loaded-plugin.ts";
import { findEntryIssues, findUnusedSettings, findWebhookIssues, validatesPods } from "./never-matching.ts";
import { separateVersions } from "./separate-versions.ts";
import {
  CONFIGURED_PLUGINS,
  type PluginEntry,
  type PluginException,
  pluginSettings,
  validateConditions,
  type WebhookOptions,
  webhooksSchema,
} from "./options.ts";

/**
 * Checks the options of all webhooks and the configurations of their plugins, and adds the default values.
 *
 * @param mayBeEmpty - true for a server with conversions, which needs no admission webhook
 * @throws ConfigurationError listing all issues, before the `setup` of any plugin
 * @internal
 */
export async function loadWebhooks(
  webhooks: Readonly<Record<string, WebhookOptions>>,
  log: Logger = silentLogger,
  mayBeEmpty = false,
): Promise<LoadedWebhook[]> {
  if (mayBeEmpty && isRecord(webhooks) && Object.keys(webhooks).length === 0) return [];
  const issues = validateSchema(webhooksSchema, webhooks, "/webhooks");
  const loaded: LoadedWebhook[] = [];
  // The webhook of each plugin that reconciles. In two webhooks, it would reconcile the same objects twice.
  const reconciling = new Map<string, string>();
  const pointers = new Map<LoadedPlugin, string>();
  const addedNames = new Set<string>();
  for (const [name, options] of Object.entries(isRecord(webhooks) ? webhooks : {})) {
    const at = toJsonPointer("webhooks", name);
    if (!isRecord(options) || !Array.isArray(options.plugins)) continue;
    const isValid = !issues.some(({ pointer }) => pointer.startsWith(`${at}/`));
    if (isValid) {
      const errors = [...validateConditions(options, at)];
      issues.push(...(errors.length > 0 ? errors : findWebhookIssues(options, at)));
    }
    const { plugins: listed, enforcement, podTemplates, exceptions = [], ...others } = options;
    const plugins: LoadedPlugin[] = [];
    for (const [index, item] of listed.entries()) {
      const pointer = `${at}/plugins/${index}`;
      const entry = "plugin" in Object(item) ? (item as PluginEntry) : { plugin: item as Plugin };
      const webhook = { name, enforcement, podTemplates, exceptions: isValid ? exceptions : [] };
      const result = await watchPluginCode(entry.plugin?.name, () =>
        loadPlugin(entry, webhook, pointer, log.child({ webhook: name })),
      );
      if (Array.isArray(result)) {
        issues.push(...result);
        continue;
      }
      if (isValid) issues.push(...findEntryIssues(entry, result, options, pointer));
      const other = reconciling.get(result.name);
      if (plugins.some((plugin) => plugin.name === result.name)) {
        issues.push(
          createIssue(
            pointer,
            `this webhook already has a plugin named "${result.name}": list the second one in another webhook`,
          ),
        );
      } else if (other !== undefined) {
        const message = `plugin "${result.name}" is already listed in ${other}: a plugin that reconciles can be listed only once`;
        issues.push(createIssue(pointer, message));
      }
      if (result.reconcile !== undefined) reconciling.set(result.name, name);
      plugins.push(result);
      pointers.set(result, pointer);
    }
    if (!isValid) continue;
    const {
      failurePolicy,
      timeoutSeconds = 10,
      [CONFIGURED_PLUGINS]: count = listed.length,
      ...registration
    }: typeof others & { [CONFIGURED_PLUGINS]?: number } = others;
    // A missing plugin may be the one that uses a setting.
    if (plugins.length === count) issues.push(...findUnusedSettings(options, plugins, at));
    const webhook = { name, failurePolicy, timeoutSeconds, registration, plugins };
    for (const part of separateVersions(webhook, log)) {
      for (const [added, plugin] of listAddedNames(part, name)) {
        if (Object.hasOwn(webhooks, added) || addedNames.has(added)) {
          const message = `rename the webhook ${added}: plugin "${plugin}" needs a webhook with this name, because it selects different versions than the plugins before it`;
          issues.push(createIssue(at, message));
        }
        addedNames.add(added);
      }
      loaded.push(part);
    }
  }
  issues.push(...findConflicts(pointers));
  if (issues.length > 0) throw new ConfigurationError(issues);
  return loaded;
}

/** Calls `checkConflicts` of all plugins. The map has the JSON pointer of each plugin. */
function findConflicts(pointers: ReadonlyMap<LoadedPlugin, string>): LocatedIssue[] {
  return [...pointers].flatMap(([plugin, pointer]) => {
    const others = [...pointers.keys()]
      .filter((other) => other !== plugin)
      .map(({ name, config }) => ({ name, config }));
    return runCheck(plugin.definition, "checkConflicts", [plugin.config, others], pointer);
  });
}

/** Returns the names of the webhooks that are registered in addition to `configured`, each with its first plugin. */
function listAddedNames(webhook: LoadedWebhook, configured: string): Map<string, string | undefined> {
  const added = listEndpoints(webhook).filter(({ name }) => name !== configured);
  return new Map(added.map(({ name, plugins }) => [name, plugins[0]]));
}

const entrySchema = { ...closed, properties: { plugin: {}, ...pluginSettings } };

async function loadPlugin(
  entry: PluginEntry,
  webhook: { name: string; exceptions: readonly PluginException[] } & {
    [Key in "enforcement" | "podTemplates"]: WebhookOptions[Key];
  },
  at: string,
  log: Logger,
): Promise<LoadedPlugin | LocatedIssue[]> {
  const { plugin, timeoutSeconds = Infinity, exceptions = [] } = entry;
  const { enforcement = webhook.enforcement ?? "enforce" } = entry;
  const { podTemplates = webhook.podTemplates ?? "off" } = entry;
  const invalidPlugin = (message: string) => ({ code: "GW_PLUGIN_INVALID", pointer: at, message }) as const;
  const errors = findPluginIssues(plugin);
  if (errors.length > 0) return errors.map(invalidPlugin);
  const { name, definition } = plugin;
  const issues = validateSchema(entrySchema, entry, at);
  const config = await loadConfig(plugin, at);
  if ("issues" in config) return [...issues, ...config.issues];
  const findings: Findings = { issues: [], warnings: [] };
  const load = (phase: "mutate" | "validate") => {
    const declared = definition[phase];
    const hooks = [declared ?? []].flat().map((hook, index) => {
      const path = Array.isArray(declared) ? `${phase}[${index}]` : phase;
      const { exemptUsernames: usernames, ...resolved } = resolveHook(path, hook, config.value, findings);
      const handle: LoadedHook["handle"] = (request, context) =>
        usernames.includes((request as AdmissionRequest).userInfo.username ?? "")
          ? undefined
          : hook.handle(request, context);
      return { ...resolved, exemptions: [{ rules: resolved.rules, usernames }], handle };
    });
    return joinHooks(hooks);
  };
  const mutate = load("mutate");
  const validate = load("validate");
  const access = resolveAccess(definition, config.value, findings.issues);
  const policyRules = resolvePolicyRules(definition, config.value, findings.issues);
  const connections = resolveConnections(definition, config.value, findings.issues);
  issues.push(...findings.issues.map((text) => invalidPlugin(`plugin "${name}": ${text}`)));
  if (issues.length > 0) return issues;
  const pluginLog = log.child({ plugin: name });
  for (const text of findings.warnings) {
    pluginLog.warn(
      `${text}; ignore this warning if the cluster has a newer Kubernetes version that knows the resource`,
    );
  }
  return Object.freeze<LoadedPlugin>({
    name,
    webhook: webhook.name,
    definition,
    config: config.value,
    enforcement,
    podTemplates: validatesPods({ validate }) ? podTemplates : "off",
    exceptions: loadExceptions([...webhook.exceptions, ...exceptions], pluginLog),
    timeoutMs: timeoutSeconds * 1000,
    mutate,
    validate,
    reconcile: definition.reconcile,
    access,
    policyRules,
    connections,
    openCluster: createScopedCluster(name, access, undefined),
    connect: undefined,
    state: undefined,
    log: pluginLog,
    run: (code) => code(),
  });
}

async function loadConfig({ name, config, definition }: Plugin, at: string): Promise<Validated> {
  const pointer = `${at}/config`;
  const { config: schema } = definition;
  if (schema === undefined) {
    if (config === undefined) return { value: undefined };
    return { issues: [createIssue(pointer, `plugin "${name}" has no configuration`)] };
  }
  try {
    const result = isStandardSchema(schema)
      ? await validateStandardConfig(schema, config, pointer)
      : validateConfig(schema, config, pointer);
    if (!("value" in result)) return result;
    const value = toFrozenData(result.value);
    const issues = runCheck(definition, "checkConfig", [value], at);
    return issues.length > 0 ? { issues } : { value };
  } catch (error) {
    const problem = isStandardSchema(schema) ? "cannot be used" : "is not a valid JSON Schema";
    const message = `plugin "${name}": config ${problem}: ${(error as Error).message}`;
    return { issues: [{ code: "GW_PLUGIN_INVALID", pointer: at, message }] };
  }
}
