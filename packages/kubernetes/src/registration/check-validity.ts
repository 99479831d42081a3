/**
 * Webhooks are registered after the rollout, which is too late to stop a version whose webhooks are invalid, for
 * example because a match condition doesn't compile. So a replica of a first installation asks the API server first.
 *
 * Once webhooks are registered, no rollout is stopped. Its manifests may have removed a Role, an egress rule or a backend
 * that the old replicas need, so keeping them in service could fail requests until somebody intervenes.
 */
import type { ClusterError } from "@gatewright/core";
import { createRepeatFilter } from "@gatewright/core/diagnostics";
import {
  belongsToInstallation,
  CONFIGURATION_KINDS,
  CONFIGURATIONS,
  type LiveConfiguration,
  PHASES,
  webhookConfigurations,
} from "../configurations/webhook-configurations.ts";
import { callsServer } from "./ca-bundle.ts";
import type { RegistrationTask } from "./registrar.ts";
import { isOutdated, readConfigurations } from "./write-configurations.ts";

/** Creates a function that returns why a new replica must stop its rollout; empty if it needn't. Never rejects. */
export function createValidityCheck(task: RegistrationTask): () => Promise<string[]> {
  const { log } = task;
  const logFilter = createRepeatFilter();
  let reason: string | undefined;
  return async () => {
    try {
      reason = (await mustServe(task)) ? undefined : await findInvalidConfiguration(task);
    } catch (err) {
      // Keep the last answer, so that a failed call neither stops a rollout nor lets a stopped one continue.
      log.debug({ err }, "cannot check whether the webhooks are valid");
    }
    if (reason === undefined) return [];
    if (logFilter.shouldLog(reason)) log.error({ reason }, "not ready, because the API server rejects the webhooks");
    return [reason];
  };
}

/** Returns whether the API server may already call this installation. */
async function mustServe({ connection, settings, conversions }: RegistrationTask): Promise<boolean> {
  // A CustomResourceDefinition doesn't wait for the rollout, and the old replicas may not know its new version.
  if (conversions.length > 0) return true;
  // An earlier version may have had another `registration.name`, or another Service.
  const lists = await Promise.all(PHASES.map((phase) => connection.list(CONFIGURATIONS[phase])));
  const isOurs = (live: LiveConfiguration) =>
    belongsToInstallation(live, settings.installation) ||
    live.webhooks?.some((webhook) => callsServer(webhook, settings.clientConfig));
  return lists.some(({ items }) => items.some(isOurs));
}

/**
 * Creates the webhook configurations in a dry run, and returns the API server's message if one is invalid.
 *
 * @throws ClusterError if the dry run fails for any other reason
 * @internal
 */
export async function findInvalidConfiguration(
  task: Pick<RegistrationTask, "connection" | "settings" | "endpoints">,
): Promise<string | undefined> {
  const { connection, settings, endpoints } = task;
  const desired = webhookConfigurations(endpoints, settings);
  const live = await readConfigurations(connection, settings.name);
  if (!isOutdated(desired, live)) return undefined;
  for (const phase of PHASES) {
    const wanted = desired.find(({ kind }) => kind === CONFIGURATION_KINDS[phase]);
    if (wanted === undefined) continue;
    // An update may keep a stored expression that is no longer allowed in a new object, as after a downgrade.
    const stored = (live[phase]?.webhooks ?? []).flatMap(({ matchConditions = [] }) => matchConditions);
    for (const webhook of wanted.webhooks) {
      webhook.matchConditions = (webhook.matchConditions ?? []).map((condition) =>
        stored.some(({ expression }) => expression === condition.expression)
          ? { ...condition, expression: "true" }
          : condition,
      );
    }
    try {
      await connection.create(CONFIGURATIONS[phase], wanted, { fieldManager: "gatewright", dryRun: true });
    } catch (error) {
      const { status, cause } = error as ClusterError;
      const { message, details } = (cause ?? {}) as { message?: string; details?: { causes?: { field?: string }[] } };
      // An admission policy also responds with 422, but names no field. It may accept the real write, which has a CA.
      if (status === 422 && details?.causes?.some(({ field }) => field)) return message?.replaceAll(/\s+/g, " ");
      // The API server validates an object before it notices that the name is taken.
      if (status !== 409) throw error;
    }
  }
  return undefined;
}
