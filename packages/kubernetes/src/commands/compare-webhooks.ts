/** Compares registered webhooks with those of a configuration file, field by field. */
import type { LabelSelector, Rule, WebhookEndpoint } from "@gatewright/core";
import { type Phase, toPlainPath } from "@gatewright/core/config";
import { readRecord } from "../configurations/record.ts";
import {
  CONFIGURATION_KINDS,
  type ConfiguredWebhook,
  isSameVersion,
  type LiveConfiguration,
  PHASES,
  type WebhookClient,
  type WebhookConfiguration,
  webhookConfigurations,
} from "../configurations/webhook-configurations.ts";
import type { RegistrationSettings } from "../registration/registration-settings.ts";
import {
  isAppliedByUs,
  keepExclusions,
  type LiveConfigurations,
  listExisting,
} from "../registration/write-configurations.ts";

const MAX_ITEM_LENGTH = 200;
const PHASE_NAMES: Readonly<Record<Phase, string>> = { mutate: "mutating", validate: "validating" };

/** Each entry is one line for the user. */
export interface Comparison {
  /** Differences in the plugins that run, or in the requests that they get. */
  readonly differences: string[];
  /** What can't be compared, and differences in settings that often depend on the Pods' environment. */
  readonly warnings: string[];
}

/** A webhook of the file, and the registered one of the same name and phase. */
interface Pair {
  readonly label: string;
  readonly endpoint: WebhookEndpoint;
  readonly wanted: ConfiguredWebhook;
  readonly registered: Partial<ConfiguredWebhook>;
  readonly configuration: LiveConfiguration;
}

/** Ignores what the server also keeps: other clients' webhooks, match conditions and namespace exclusions. */
export function compareWebhooks(
  endpoints: readonly WebhookEndpoint[],
  settings: RegistrationSettings,
  live: LiveConfigurations,
): Comparison {
  const desired = webhookConfigurations(endpoints, settings);
  const differences: string[] = [];
  const pairs: Pair[] = [];
  for (const phase of PHASES) {
    const configuration = live[phase];
    const own = findConfiguration(desired, phase);
    const wantedWebhooks = own === undefined ? [] : keepExclusions(own, configuration).webhooks;
    for (const endpoint of endpoints.filter((candidate) => candidate.phase === phase)) {
      const label = toLabel(phase, endpoint.name);
      const wanted = wantedWebhooks.find(({ name }) => name === endpoint.name);
      const registered = configuration?.webhooks?.find(({ name }) => name === endpoint.name);
      if (configuration && wanted && registered) pairs.push({ label, endpoint, wanted, registered, configuration });
      else differences.push(`${label} is only in the file`);
    }
    for (const { name = "" } of configuration?.webhooks ?? []) {
      const isLeftover = isAppliedByUs(configuration, name) && !wantedWebhooks.some((wanted) => wanted.name === name);
      if (isLeftover) differences.push(`${toLabel(phase, name)} is only in the cluster`);
    }
  }
  differences.push(...pairs.flatMap((pair) => [...comparePlugins(pair), ...compareSelection(pair)]));
  // An exclusion that the Pods have and the file lacks looks like a cloud's. Only the server's hash tells them apart.
  if (differences.length === 0 && !isWrittenFrom(pairs, settings, live)) {
    differences.push(...pairs.flatMap((pair) => compareExclusions(pair, desired)));
  }
  const warnings = pairs.flatMap(compareSettings);
  if (pairs.some(({ endpoint, configuration }) => endpoint.plugins.length > 0 && !readRecord(configuration))) {
    warnings.push(
      "the plugins were not compared, because the registered webhooks don't record them: upgrade Gatewright in the server's image",
    );
  }
  return { differences, warnings };
}

function comparePlugins({ label, endpoint, configuration }: Pair): string[] {
  const record = readRecord(configuration);
  if (record === undefined) return [];
  const recorded = record.calls.find(({ name }) => name === endpoint.name)?.plugins ?? [];
  const names = recorded.map(({ name }) => name);
  const differences = compareValues(`${label}: plugins`, `[${endpoint.plugins.join(", ")}]`, `[${names.join(", ")}]`);
  if (differences.length > 0) return differences;
  // Count, because a webhook can list a plugin twice. The opposite case is no evidence: `alwaysApply` also causes it.
  const unapplied = recorded.filter(({ isApplied }) => !isApplied).map(({ name }) => name);
  const count = (plugins: readonly string[], name: string) => plugins.filter((plugin) => plugin === name).length;
  return [...new Set(unapplied)]
    .filter((name) => count(unapplied, name) > count(endpoint.notEnforced ?? [], name))
    .map((name) => `${label}: ${name} is enforced in the file, but not in the cluster`);
}

/** Compares the fields that decide which requests a webhook gets. */
function compareSelection({ label, wanted, registered, configuration }: Pair): string[] {
  const wantedConditions = wanted.matchConditions ?? [];
  const registeredConditions = (registered.matchConditions ?? []).filter(
    ({ name }) =>
      wantedConditions.some((condition) => condition.name === name) || isAppliedByUs(configuration, wanted.name, name),
  );
  const [fileConditions = [], clusterConditions = []] = [wantedConditions, registeredConditions].map((conditions) =>
    conditions.map(({ name, expression }) => `${name} (${expression})`),
  );
  return [
    ...compareSets(`${label}: rules`, formatRules(wanted.rules), formatRules(registered.rules)),
    ...compareValues(`${label}: matchPolicy`, wanted.matchPolicy, registered.matchPolicy),
    ...(["namespaceSelector", "objectSelector"] as const).flatMap((key) =>
      compareSets(`${label}: ${key}`, formatSelector(wanted[key]), formatSelector(registered[key])),
    ),
    ...compareSets(`${label}: matchConditions`, fileConditions, clusterConditions),
  ];
}

function compareExclusions({ label, endpoint, registered }: Pair, desired: readonly WebhookConfiguration[]): string[] {
  const own = findConfiguration(desired, endpoint.phase)?.webhooks.find(({ name }) => name === endpoint.name);
  const requirements = formatSelector(own?.namespaceSelector);
  return compareSets(`${label}: namespaceSelector`, requirements, formatSelector(registered.namespaceSelector));
}

function compareSettings({ label, wanted, registered }: Pair): string[] {
  return [
    ...(["failurePolicy", "timeoutSeconds", "sideEffects", "reinvocationPolicy"] as const).flatMap((key) =>
      compareValues(`${label}: ${key}`, wanted[key], registered[key]),
    ),
    ...compareAddresses(label, wanted.clientConfig, registered.clientConfig),
  ];
}

/** Returns whether the server has computed the file's webhooks, apart from what `compareSettings` reports. */
function isWrittenFrom(pairs: readonly Pair[], settings: RegistrationSettings, live: LiveConfigurations): boolean {
  const endpoints = pairs.map(({ endpoint, wanted, registered }): WebhookEndpoint => {
    const { failurePolicy, timeoutSeconds, sideEffects, reinvocationPolicy } = { ...wanted, ...registered };
    const path = getPath(registered.clientConfig);
    return {
      ...endpoint,
      path,
      failurePolicy,
      timeoutSeconds,
      sideEffects,
      ...(reinvocationPolicy && { reinvocationPolicy }),
    };
  });
  const clientConfig = toClient(pairs[0]?.registered.clientConfig) ?? settings.clientConfig;
  const [written] = webhookConfigurations(endpoints, { ...settings, clientConfig });
  return written !== undefined && listExisting(live).every((existing) => isSameVersion(existing, written));
}

type ClientConfig = ConfiguredWebhook["clientConfig"] | undefined;

function toClient({ service, url }: ClientConfig = {}): WebhookClient | undefined {
  if (service !== undefined)
    return { service: { name: service.name, namespace: service.namespace, port: service.port } };
  return url === undefined ? undefined : { url: url.slice(0, url.length - getPath({ url }).length) };
}

function getPath({ service, url }: ClientConfig = {}): string {
  return service?.path ?? (url === undefined ? "/" : new URL(url).pathname);
}

/** Compares where the API server sends its calls, without the suffix that a server adds to its paths. */
export function compareAddresses(label: string, wanted: ClientConfig, registered: ClientConfig): string[] {
  const format = (clientConfig: ClientConfig) => {
    const { service, url = "" } = toClient(clientConfig) ?? {};
    const host = service === undefined ? url : `${service.name}.${service.namespace}.svc:${service.port}`;
    return `${host}${toPlainPath(getPath(clientConfig))}`;
  };
  return compareValues(`${label}: address`, format(wanted), format(registered));
}

function compareValues(subject: string, wanted: string | number = "", registered: string | number = ""): string[] {
  return wanted === registered ? [] : [`${subject}: ${wanted} in the file, but ${registered} in the cluster`];
}

function compareSets(subject: string, wanted: readonly string[], registered: readonly string[]): string[] {
  const describe = (items: readonly string[], others: readonly string[], place: string) => {
    const extra = [...new Set(items)].filter((item) => !others.includes(item));
    return extra.length === 0 ? [] : [`${subject}: only in the ${place}: ${extra.map(shorten).join(", ")}`];
  };
  return [...describe(wanted, registered, "file"), ...describe(registered, wanted, "cluster")];
}

/** A match condition can have several lines, and a generated one has thousands of characters. */
function shorten(item: string): string {
  const line = item.replaceAll(/\s+/g, " ");
  return line.length > MAX_ITEM_LENGTH ? `${line.slice(0, MAX_ITEM_LENGTH)}…` : line;
}

/** Returns one entry for each operation on each resource, such as `CREATE apps/v1/deployments`. */
function formatRules(rules: readonly Rule[] = []): string[] {
  return rules.flatMap(({ apiGroups, apiVersions, resources, operations, scope = "*" }) => {
    const prefixes = apiGroups.flatMap((group) =>
      apiVersions.map((version) => (group ? `${group}/${version}` : version)),
    );
    const keys = prefixes.flatMap((prefix) => resources.map((resource) => `${prefix}/${resource}`));
    const suffix = scope === "*" ? "" : ` (${scope})`;
    return keys.flatMap((key) => operations.map((operation) => `${operation} ${key}${suffix}`));
  });
}

/** Returns one entry for each requirement, such as `team=a` or `stage NotIn [dev, test]`. */
function formatSelector({ matchLabels = {}, matchExpressions = [] }: LabelSelector = {}): string[] {
  return [
    ...Object.entries(matchLabels).map(([key, value]) => `${key}=${value}`),
    ...matchExpressions.map(({ key, operator, values = [] }) =>
      values.length === 0 ? `${key} ${operator}` : `${key} ${operator} [${values.toSorted().join(", ")}]`,
    ),
  ];
}

function findConfiguration(desired: readonly WebhookConfiguration[], phase: Phase): WebhookConfiguration | undefined {
  return desired.find(({ kind }) => kind === CONFIGURATION_KINDS[phase]);
}

function toLabel(phase: Phase, name: string): string {
  return `${PHASE_NAMES[phase]} webhook ${name}`;
}
