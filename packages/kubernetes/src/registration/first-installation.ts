/**
 * A first installation registers only the reachability webhook until the API server has called it. Otherwise, a
 * firewall or a mesh would make every request fail that a fail-closed webhook matches.
 */
import type { ClusterConnection } from "@gatewright/core";
import {
  CONFIGURATIONS,
  INSTALLATION_ANNOTATION,
  type LiveConfiguration,
  type WebhookConfiguration,
  type WebhookConfigurationsOptions,
  webhookConfigurations,
} from "../configurations/webhook-configurations.ts";
import {
  createReachabilityEndpoint,
  findPersistentReachabilityError,
  isProbeRejected,
  NOT_CALLED,
  type ProbeOptions,
} from "./reachability.ts";
import { type LiveConfigurations, listExisting, writeConfigurations } from "./write-configurations.ts";

/** Annotation on a configuration that is still waiting for the webhooks of its plugins. @internal */
export const PENDING_ANNOTATION = "gatewright.dev/pending";

/** How the log, `gatewright register` and `gatewright status` report a failed first installation. @internal */
export const NOT_ENFORCED_YET = "nothing is enforced yet, because the API server cannot call the server";

type Connection = Pick<ClusterConnection, "get" | "create" | "apply" | "update" | "delete">;

/** `skipped` means that the probe couldn't run, so it says nothing about the server. */
type FirstInstallationResult =
  { readonly state: "reached" } | { readonly state: "unreachable" | "skipped"; readonly reason: string };

/** Returns whether a configuration has any webhook besides the reachability webhook. */
export function hasPluginWebhook({ metadata, webhooks = [] }: LiveConfiguration): boolean {
  const reachability = createReachabilityEndpoint(metadata?.name ?? "");
  return webhooks.some(({ name }) => name !== reachability.name);
}

/** Returns whether writing `desired` would register the first webhook of a plugin. */
export function isFirstInstallation(desired: readonly WebhookConfiguration[], live: LiveConfigurations): boolean {
  return desired.some(hasPluginWebhook) && !listExisting(live).some(hasPluginWebhook);
}

/**
 * Registers only the reachability webhook, and checks whether the API server can call it. Takes 10 s or more if it
 * can't, so read the configurations again afterward.
 *
 * @throws ClusterError if the API server is unavailable, or rejects the webhook configuration
 */
export async function checkFirstInstallation(
  connection: Connection,
  settings: WebhookConfigurationsOptions,
  { live, ...probeOptions }: ProbeOptions & { readonly live: LiveConfigurations },
): Promise<FirstInstallationResult> {
  const endpoints = [createReachabilityEndpoint(settings.name)];
  for (const configuration of webhookConfigurations(endpoints, settings)) {
    await writeUnlessChanged(connection, configuration, live.validate).catch((error: { status?: number }) => {
      // Every other writer registers the reachability webhook too.
      if (error.status !== 409) throw error;
    });
  }
  const readVersion = async () =>
    (await connection.get(CONFIGURATIONS.validate, settings.name))?.metadata?.resourceVersion;
  const version = await readVersion();
  let reason: string | undefined;
  try {
    reason = await findPersistentReachabilityError(connection, settings, endpoints, probeOptions);
  } catch (error) {
    if (!isProbeRejected(error)) throw error;
    return { state: "skipped", reason: error.message };
  }
  if (reason === undefined) return { state: "reached" };
  // A cloud can exclude the probe's namespace from all webhooks. A deleted or edited webhook looks the same.
  const isExcluded = reason === NOT_CALLED && version !== undefined && version === (await readVersion());
  return { state: isExcluded ? "skipped" : "unreachable", reason };
}

/**
 * Writes the validating configuration, but fails with 409 if it has changed since `live` was read. Two runs of
 * `gatewright register` can overlap, and neither may remove the webhooks that the other has just added.
 */
async function writeUnlessChanged(
  connection: Connection,
  { webhooks, metadata, ...type }: WebhookConfiguration,
  live: LiveConfiguration | undefined,
): Promise<void> {
  const { name, annotations = {} } = metadata;
  // Server-side apply has no precondition for a missing object, so create an empty one first. It gets no other fields,
  // because a later apply couldn't remove them.
  const owner = { [INSTALLATION_ANNOTATION]: annotations[INSTALLATION_ANNOTATION] ?? "" };
  const empty = { ...type, metadata: { name, annotations: owner } };
  const validate = live ?? (await connection.create(CONFIGURATIONS.validate, empty, { fieldManager: "gatewright" }));
  const { resourceVersion = "" } = validate.metadata ?? {};
  const pending = { ...metadata, resourceVersion, annotations: { ...annotations, [PENDING_ANNOTATION]: "true" } };
  await writeConfigurations(connection, [{ ...type, metadata: pending, webhooks }], { mutate: undefined, validate });
}
