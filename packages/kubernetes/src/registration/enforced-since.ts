import type { ClusterConnection, WebhookEndpoint } from "@gatewright/core";
import { isEqualData } from "@gatewright/core/internal";
import {
  CONFIGURATIONS,
  isSameVersion,
  type LiveConfiguration,
  type RegisteredWebhook,
  type WebhookConfiguration,
} from "./webhook-configurations.ts";

/**
 * Annotation on a ValidatingWebhookConfiguration with the time since which each enforced plugin has reviewed all
 * requests of its webhook, such as `{"pods.example.com/no-latest-tag":"2026-12-22T07:00:00Z"}`. Before this time, users
 * could write data that the plugin trusts.
 */
export const ENFORCED_SINCE_ANNOTATION = "gatewright.dev/enforced-since";

type Times = Readonly<Record<string, string>>;

/** Returns the webhook and the name of each enforced plugin, such as `pods.example.com/no-latest-tag`. */
export function listEnforced(endpoints: readonly WebhookEndpoint[]): string[] {
  return endpoints
    .filter(({ phase }) => phase === "validate")
    .flatMap(({ name, plugins, notEnforced = [] }) =>
      plugins
        .filter((plugin) => !notEnforced.includes(plugin))
        .map((plugin) => `${name}/${plugin}`),
    );
}

function getTimes(live: LiveConfiguration | undefined): Times {
  try {
    return JSON.parse(live?.metadata?.annotations?.[ENFORCED_SINCE_ANNOTATION] ?? "{}") as Times;
  } catch {
    return {};
  }
}

/**
 * Returns the new value of the annotation. A plugin keeps its time if its webhook was registered without interruption.
 *
 * @param desired - the configuration that is written next
 * @param isRolledOut - whether all replicas have the enforced plugins. Until then, no plugin gets a time
 */
export function getEnforcedSince(
  desired: WebhookConfiguration,
  live: LiveConfiguration | undefined,
  enforced: readonly string[],
  isRolledOut: boolean,
): string {
  const isSame = isSameVersion(live, desired);
  const times = getTimes(live);
  // Objects have a `creationTimestamp` without milliseconds.
  const now = isRolledOut ? `${new Date().toISOString().slice(0, 19)}Z` : undefined;
  const entries = enforced.map((key) => {
    const webhook = desired.webhooks.find(({ name }) => key.startsWith(`${name}/`));
    const there = live?.webhooks?.find(({ name }) => name === webhook?.name);
    if (webhook === undefined || there === undefined) return [key, now];
    // The registration cannot remove match conditions of other clients, and they let requests bypass the plugin.
    if (isSame && hasOtherConditions(there, webhook)) return [key, undefined];
    const isChanged =
      there.failurePolicy !== webhook.failurePolicy ||
      !isEqualData(there.namespaceSelector, webhook.namespaceSelector) ||
      (isSame && !isEqual(there, webhook));
    return [key, isChanged ? now : (times[key] ?? now)];
  });
  return JSON.stringify(Object.fromEntries(entries));
}

const hasOtherConditions = (there: Partial<RegisteredWebhook>, own: RegisteredWebhook) =>
  (there.matchConditions ?? []).some(
    ({ name }) => !own.matchConditions?.some((one) => one.name === name),
  );

/** Returns whether the API server sends the same requests to two webhooks. */
const isEqual = (there: Partial<RegisteredWebhook>, own: RegisteredWebhook) =>
  (
    ["rules", "matchPolicy", "namespaceSelector", "objectSelector", "matchConditions"] as const
  ).every((key) => isEqualData(there[key], own[key]));

/** Returns whether a registered plugin is missing or not enforced in this server, for example during a rollout. */
export function hasEndedPlugins(live: LiveConfiguration, enforced: readonly string[]): boolean {
  return Object.keys(getTimes(live)).some((key) => !enforced.includes(key));
}

/** Removes the times of plugins that are missing or not enforced in this server, before it answers the first review. */
export async function removeEndedPlugins(
  connection: Pick<ClusterConnection, "get" | "update">,
  name: string,
  enforced: readonly string[],
): Promise<void> {
  const live: LiveConfiguration | undefined = await connection.get(CONFIGURATIONS.validate, name);
  if (live === undefined || !hasEndedPlugins(live, enforced)) return;
  const times = Object.entries(getTimes(live)).filter(([key]) => enforced.includes(key));
  const annotations = {
    ...live.metadata?.annotations,
    [ENFORCED_SINCE_ANNOTATION]: JSON.stringify(Object.fromEntries(times)),
  };
  const changed = { ...live, metadata: { ...live.metadata, annotations } };
  await connection.update(CONFIGURATIONS.validate, changed, { fieldManager: "gatewright" });
}
