// Finds settings that pass the schema but can never match a request, so that the server rejects them at startup.
import { createIssue, type LocatedIssue } from "../diagnostics/errors.ts";
import { builtinResources } from "../k8s/builtin-resources.ts";
import {
  explainUnsatisfiable,
  listRequirements,
  matchesLabels,
  NAME_LABEL,
  NAMESPACE_NAME,
} from "../k8s/label-selector.ts";
import { POD_CONTROLLERS, POD_CREATION } from "../k8s/pod-template.ts";
import { matchesRule, type Rule } from "../k8s/rule.ts";
import { stripCommentsAndStrings } from "./cel.ts";
import { getEndOfDay } from "./exceptions.ts";
import type { LoadedPlugin } from "./loaded-plugin.ts";
import type { PluginEntry, PluginException, WebhookOptions } from "./options.ts";
import { validatesPods } from "./template-mutators.ts";

/** Fields of a request in CEL, with the values that they can have. */
const FIELD_VALUES: Readonly<Record<string, { pattern: RegExp; example: string }>> = {
  operation: { pattern: /^(?:CREATE|UPDATE|DELETE|CONNECT)$/, example: "CREATE" },
  namespace: { pattern: /^[a-z0-9-]*$/, example: "team-a" },
  subResource: { pattern: /^[^A-Z/*]*$/, example: "status" },
  "resource.resource": { pattern: /^[^A-Z/*]+$/, example: "pods" },
  "resource.group": { pattern: /^(?!core$)[^A-Z/*]*$/, example: "apps" },
  "kind.group": { pattern: /^(?!core$)[^A-Z/*]*$/, example: "apps" },
  "kind.kind": { pattern: /^[^A-Z/*]*[A-Z][^/*]*$/, example: "Pod" },
  "userInfo.username": { pattern: /^[^*]*$/, example: "alice" },
};

/** A CEL string literal in single or double quotes. */
const LITERAL = /"[^"]*"|'[^']*'/g;

/**
 * Matches `request.field == "a"`, `request.field != "a"` and `request.field in ["a", "b"]`, and captures the field, the
 * single literal and the list. Skips a single literal followed by `+` or `.`, which is only part of an expression.
 */
const COMPARISON = new RegExp(
  String.raw`(?<![\w."'])request\.([\w.]+)\s*` +
    String.raw`(?:[=!]=\s*(${LITERAL.source})(?!\s*[+.])` +
    String.raw`|in\s*\[\s*((?:(?:${LITERAL.source})\s*(?:,\s*)?)*)\])`,
  "g",
);

/** Matches the variable `namespaceObject`, but not a field with that name. */
const NAMESPACE_OBJECT = /(?<!\.\??\s*)\bnamespaceObject\b/;

const DEPLOYMENT_CREATION = { ...POD_CREATION, group: "apps", resource: "deployments" };

/** The options of a CONNECT have no metadata, and match only an empty selector (predicates/object/matcher.go). */
const CONNECT_SUBRESOURCES = /\/(?:attach|exec|portforward|proxy)$/;
/** A Scale, an Eviction, a Binding and a TokenRequest lack the labels of their object. */
const UNLABELED_SUBRESOURCES = /\/(?:scale|eviction|binding|token)$/;

/** Characters of regular expressions and of other wildcard syntaxes, which an exception's `name` doesn't support. */
const PATTERN_CHARACTERS = /[?[\]{}()|^$,\\%]/;

/** Finds selectors, conditions and exceptions of a webhook that can never match. */
export function* findWebhookIssues(options: WebhookOptions, at: string): Generator<LocatedIssue> {
  for (const key of ["namespaceSelector", "objectSelector"] as const) {
    const issue = explainUnsatisfiable(listRequirements(options[key]));
    if (issue !== undefined) yield createIssue(`${at}/${key}`, issue);
  }
  for (const [index, { expression }] of (options.matchConditions ?? []).entries()) {
    for (const issue of findConditionIssues(expression)) {
      yield createIssue(`${at}/matchConditions/${index}/expression`, issue);
    }
  }
  yield* findExceptionIssues(options.exceptions, options, at);
}

/** Finds settings of a webhook that have no effect on any of its plugins. */
export function* findUnusedSettings(
  { podTemplates = "off", reinvocationPolicy, exceptions, namespaceSelector }: WebhookOptions,
  plugins: readonly LoadedPlugin[],
  at: string,
): Generator<LocatedIssue> {
  const toIssue = (key: keyof WebhookOptions, action: string) =>
    createIssue(`${at}/${key}`, `has no effect, because no plugin of this webhook ${action}: remove it`);
  if (podTemplates !== "off" && !plugins.some(validatesPods)) {
    yield toIssue("podTemplates", "validates the creation of Pods");
  }
  if (reinvocationPolicy === "Never" && plugins.every(({ mutate }) => mutate === undefined)) {
    yield toIssue("reinvocationPolicy", "changes objects");
  }
  const rules = plugins.flatMap(getRules);
  if (!rules.every(isClusterScoped)) return;
  if (exceptions?.some(isActive)) yield toIssue("exceptions", "reviews objects in namespaces");
  // The API server ignores the selector for cluster-scoped objects except Namespaces. Still accept it if a plugin has a
  // `setup`, which can read the selector.
  const hasSetup = plugins.some(({ definition }) => definition.setup !== undefined);
  if (listRequirements(namespaceSelector).length > 0 && !hasSetup && !rules.some(selectsNamespaces)) {
    yield toIssue("namespaceSelector", "reviews Namespaces or objects in namespaces");
  }
}

function getRules({ mutate, validate }: LoadedPlugin): Rule[] {
  return [...(mutate?.rules ?? []), ...(validate?.rules ?? [])];
}

/** Returns whether a rule lists `namespaces` or `*`, with or without a subresource. */
function selectsNamespaces({ resources }: Rule): boolean {
  return resources.some((resource) => /^(?:namespaces|\*)(?:\/|$)/.test(resource));
}

/** Finds settings that have no effect on one plugin, or that keep requests from reaching it. */
export function* findEntryIssues(
  entry: PluginEntry,
  plugin: LoadedPlugin,
  options: WebhookOptions,
  at: string,
): Generator<LocatedIssue> {
  const { name } = plugin;
  const rules = getRules(plugin);
  // The two differ only if `loadPlugin` has turned the setting off.
  if (entry.podTemplates !== undefined && entry.podTemplates !== plugin.podTemplates) {
    const message = `has no effect, because plugin "${name}" does not validate the creation of Pods: remove it`;
    yield createIssue(`${at}/podTemplates`, message);
  }
  if (plugin.podTemplates !== "off" && skipsWorkloads(plugin)) {
    const message =
      `podTemplates has no effect on plugin "${name}", because it exempts the controllers that create Pods: ` +
      "remove these controllers from its exemptUsernames, or set podTemplates: off for this plugin";
    yield createIssue(entry.podTemplates === undefined ? at : `${at}/podTemplates`, message);
  }
  yield* findExceptionIssues(entry.exceptions, options, at);
  if (entry.exceptions?.some(isActive) && rules.every(isClusterScoped)) {
    const message = `can never apply, because plugin "${name}" reviews no objects in namespaces: remove them`;
    yield createIssue(`${at}/exceptions`, message);
  }
  const requirements = listRequirements(options.objectSelector);
  if (requirements.length === 0 || options.allowExclusions === true) return;
  const needsLabels = !matchesLabels(requirements, {});
  const neverMatches = (key: string) =>
    CONNECT_SUBRESOURCES.test(key) || (needsLabels && UNLABELED_SUBRESOURCES.test(key));
  const resource = rules.flatMap(({ resources }) => resources).find(neverMatches);
  if (resource !== undefined) {
    const message =
      `plugin "${name}" reviews ${resource}, whose requests have no labels and never match the ` +
      "webhook's objectSelector: list the plugin in a webhook without objectSelector, or set allowExclusions: true";
    yield createIssue(at, message);
  }
}

/** Returns whether a plugin validates neither the Pods that controllers create, nor Deployments themselves. */
function skipsWorkloads({ validate }: LoadedPlugin): boolean {
  if (validate === undefined || validate.rules.some((rule) => matchesRule(rule, DEPLOYMENT_CREATION))) return false;
  return validate.exemptions
    .filter(({ rules }) => rules.some((rule) => matchesRule(rule, POD_CREATION)))
    .every(({ usernames }) => POD_CONTROLLERS.every((controller) => usernames.includes(controller)));
}

/**
 * Returns whether an exception still applies. An expired exception is not checked, so that it cannot prevent the start
 * of a server.
 */
function isActive({ until }: PluginException): boolean {
  return getEndOfDay(until) > Date.now();
}

function* findExceptionIssues(
  exceptions: readonly PluginException[] = [],
  { namespaceSelector }: WebhookOptions,
  at: string,
): Generator<LocatedIssue> {
  const nameRequirements = listRequirements(namespaceSelector).filter(({ key }) => key === NAME_LABEL);
  for (const [index, exception] of exceptions.entries()) {
    if (!isActive(exception)) continue;
    const { namespace, name = "" } = exception;
    const exceptionPointer = `${at}/exceptions/${index}`;
    // Substitute a letter for each wildcard, to check the rest of the name.
    if (!NAMESPACE_NAME.test(namespace.replaceAll("*", "x"))) {
      yield createIssue(`${exceptionPointer}/namespace`, "no namespace can have such a name");
    } else if (!namespace.includes("*") && !matchesLabels(nameRequirements, { [NAME_LABEL]: namespace })) {
      const message = "the webhook's namespaceSelector excludes this namespace: remove the exception";
      yield createIssue(`${exceptionPointer}/namespace`, message);
    }
    // The schema ignores undefined. Don't default to `*`, or an unset variable would exempt the whole namespace.
    if ("name" in exception && exception.name === undefined) {
      const message = "is undefined: set a name, or remove the key to exempt all objects in the namespace";
      yield createIssue(`${exceptionPointer}/name`, message);
    }
    if (PATTERN_CHARACTERS.test(name)) {
      const message = "must be one name, in which only * is a wildcard: batch-*";
      yield createIssue(`${exceptionPointer}/name`, message);
    }
  }
}

/** Returns whether a rule is known to select only cluster-scoped objects. */
function isClusterScoped({ apiGroups, resources, scope }: Rule): boolean {
  if (scope === "Cluster") return true;
  const clusterScoped = builtinResources.filter(({ group, namespaced }) => !namespaced && apiGroups.includes(group));
  return resources.every((key) => clusterScoped.some(({ resource }) => resource === key.split("/")[0]));
}

/** Finds uses of values that no request has. The server does not evaluate CEL, so it finds no other errors. */
function* findConditionIssues(expression: string): Generator<string> {
  if (expression.trim() === "false") yield "is never true, so the webhook gets no requests";
  // The API server compiles this variable for webhooks too, but doesn't set it (webhook/matchconditions/matcher.go).
  if (NAMESPACE_OBJECT.test(stripCommentsAndStrings(expression))) {
    yield "namespaceObject is always null for a webhook: use namespaceSelector or request.namespace";
  }
  for (const [, field = "", single, list] of expression.matchAll(COMPARISON)) {
    if (!Object.hasOwn(FIELD_VALUES, field)) continue;
    const { pattern, example } = FIELD_VALUES[field] ?? {};
    for (const [literal] of (single ?? list ?? "").matchAll(LITERAL)) {
      if (pattern?.test(literal.slice(1, -1))) continue;
      yield `request.${field} is never ${literal}: write a value such as "${example}"`;
    }
  }
}
