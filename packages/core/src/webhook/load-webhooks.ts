import { ConfigurationError, createIssue, type LocatedIssue, toJsonPointer } from "../diagnostics/errors.ts";
import { type Logger, silentLogger } from "../diagnostics/logger.ts";
import { watchPluginCode } from "../diagnostics/watch-code.ts";
import { isRecord } from "../json/values.ts";
import { DEFAULT_TIMEOUT_SECONDS } from "../k8s/rule.ts";
import { validateSchema } from "../plugin/config/validate-schema.ts";
import type { Plugin } from "../plugin/define-plugin.ts";
import { runCheck } from "../plugin/run-check.ts";
import { withExamples } from "../plugin/schema-examples.ts";
import { listEndpoints } from "./endpoint.ts";
import { loadPlugin } from "./load-plugin.ts";
import type { LoadedPlugin, LoadedWebhook } from "./loaded-plugin.ts";
import { findEntryIssues, findUnusedSettings, findWebhookIssues } from "./never-matching.ts";
import {
  CONFIGURED_PLUGINS,
  type MarkedWebhook,
  type PluginEntry,
  REGISTRATION_KEYS,
  validateMatchConditions,
  validateSelectors,
  type WebhookOptions,
} from "./options.ts";
import { findDuplicatePaths, findPathIssues } from "./paths.ts";
import { webhooksSchema } from "./schema.ts";
import { splitWebhookByPlugins } from "./separate-versions.ts";

/** What is collected across all webhooks while they load. */
interface LoadState {
  readonly log: Logger;
  readonly issues: LocatedIssue[];
  /** The names of the configured webhooks, and of those that were split off so far. */
  readonly names: Set<string>;
  /** The webhook of each plugin that reconciles. In two webhooks, it would reconcile the same objects twice. */
  readonly reconciling: Map<string, string>;
  /** The JSON pointer of each loaded plugin. */
  readonly pointers: Map<LoadedPlugin, string>;
}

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
  const configured = isRecord(webhooks) ? webhooks : {};
  const state: LoadState = {
    log,
    issues,
    names: new Set(Object.keys(configured)),
    reconciling: new Map(),
    pointers: new Map(),
  };
  const loaded: LoadedWebhook[] = [];
  for (const [name, options] of Object.entries(configured)) {
    // The schema has already reported such a webhook.
    if (!isRecord(options) || !Array.isArray(options.plugins)) continue;
    loaded.push(...(await loadWebhook(name, options, state)));
  }
  // In a part of a configuration, a plugin could miss another one that its `checkConflicts` requires.
  const isPart = Object.values(configured).some((options) => isRecord(options) && CONFIGURED_PLUGINS in options);
  if (!isPart) issues.push(...findConflicts(state.pointers));
  issues.push(...findDuplicatePaths(loaded.flatMap(listEndpoints)));
  if (issues.length > 0) throw new ConfigurationError(issues);
  return loaded;
}

/** Loads one configured webhook, which is split into several if its plugins select different versions. */
async function loadWebhook(
  name: string,
  options: MarkedWebhook<WebhookOptions>,
  state: LoadState,
): Promise<LoadedWebhook[]> {
  const { issues, log } = state;
  const at = toJsonPointer("webhooks", name);
  const matchesSchema = !issues.some(({ pointer }) => pointer.startsWith(`${at}/`));
  if (matchesSchema) {
    const syntaxIssues = [...validateSelectors(options, at), ...validateMatchConditions(options, at)];
    // Whether a selector or condition can ever match is only meaningful if it's well-formed.
    issues.push(...(syntaxIssues.length > 0 ? syntaxIssues : findWebhookIssues(options, at)));
  }
  const {
    plugins: listed,
    enforcement,
    podTemplates,
    exceptions = [],
    failurePolicy,
    timeoutSeconds = DEFAULT_TIMEOUT_SECONDS,
    paths,
    [CONFIGURED_PLUGINS]: configuredCount = listed.length,
    ...otherOptions
  } = options;
  // This fails to compile if a new option is neither read above nor part of `RegistrationOptions`.
  const registration = pickAll(otherOptions, REGISTRATION_KEYS);

  // Load the plugins even if the webhook is invalid, so that all issues are reported at once.
  const inherited = { name, enforcement, podTemplates, exceptions: matchesSchema ? exceptions : [] };
  const plugins: LoadedPlugin[] = [];
  for (const [index, item] of listed.entries()) {
    const pointer = `${at}/plugins/${index}`;
    const entry = toEntry(item);
    const result = await watchPluginCode(entry.plugin?.name, () =>
      loadPlugin(entry, inherited, pointer, log.child({ webhook: name })),
    );
    if (Array.isArray(result)) {
      issues.push(...result);
      continue;
    }
    if (matchesSchema) issues.push(...findEntryIssues(entry, result, options, pointer));
    const duplicate = findDuplicateIssue(result.name, plugins, state);
    if (duplicate !== undefined) issues.push(createIssue(pointer, duplicate));
    if (result.reconcile !== undefined) state.reconciling.set(result.name, name);
    plugins.push(result);
    state.pointers.set(result, pointer);
  }
  if (!matchesSchema) return [];

  // Skip this check if any plugin is missing, because it may be the one that uses a setting.
  const isComplete = plugins.length === configuredCount;
  if (isComplete) issues.push(...findUnusedSettings(options, plugins, at));
  const splitWebhooks = splitWebhookByPlugins(
    { name, failurePolicy, timeoutSeconds, paths, registration, plugins },
    log,
  );
  for (const webhook of splitWebhooks) reserveAddedNames(webhook, name, state);
  if (paths !== undefined) {
    issues.push(...findPathIssues(paths, splitWebhooks.flatMap(listEndpoints), { at, isComplete }));
  }
  return splitWebhooks;
}

/** Copies the properties that `keys` names. The compiler requires it to name every property of `Options`. */
function pickAll<Options extends object>(options: Options, keys: NoInfer<Record<keyof Options, true>>): Options {
  return Object.fromEntries(Object.entries(options).filter(([key]) => Object.hasOwn(keys, key))) as Options;
}

/** Wraps a bare plugin in an entry. It also accepts invalid values such as null, which `loadPlugin` reports. */
function toEntry(item: Plugin | PluginEntry): PluginEntry {
  return "plugin" in Object(item) ? (item as PluginEntry) : { plugin: item as Plugin };
}

function findDuplicateIssue(name: string, siblings: readonly LoadedPlugin[], state: LoadState): string | undefined {
  if (siblings.some((plugin) => plugin.name === name)) {
    return `this webhook already has a plugin named "${name}": list the second one in another webhook`;
  }
  const other = state.reconciling.get(name);
  if (other === undefined) return undefined;
  return `plugin "${name}" is already listed in ${other}: a plugin that reconciles can be listed only once`;
}

/** Reserves the names of the webhooks that were split off from `configured`, and reports any that are taken. */
function reserveAddedNames(webhook: LoadedWebhook, configured: string, { names, issues }: LoadState): void {
  for (const [added, plugin] of listAddedNames(webhook, configured)) {
    if (names.has(added)) {
      const message =
        `rename the webhook ${added}: plugin "${plugin}" needs a webhook with this name, ` +
        "because it selects different versions than the plugins before it";
      issues.push(createIssue(toJsonPointer("webhooks", configured), message));
    }
    names.add(added);
  }
}

/** Returns the names of the webhooks that are registered in addition to `configured`, each with its first plugin. */
function listAddedNames(webhook: LoadedWebhook, configured: string): Map<string, string | undefined> {
  const added = listEndpoints(webhook).filter(({ name }) => name !== configured);
  return new Map(added.map(({ name, plugins }) => [name, plugins[0]]));
}

/** Calls `checkConflicts` of all plugins. The map has the JSON pointer of each plugin. */
function findConflicts(pointers: ReadonlyMap<LoadedPlugin, string>): LocatedIssue[] {
  return [...pointers].flatMap(([plugin, pointer]) => {
    const others = [...pointers.keys()]
      .filter((other) => other !== plugin)
      .map(({ name, config }) => ({ name, config }));
    const issues = runCheck(plugin.definition, "checkConflicts", [plugin.config, others], pointer);
    // Omit the configuration, because a key that its schema has renamed would look missing.
    return withExamples(issues, { definition: plugin.definition, config: undefined }, pointer);
  });
}
