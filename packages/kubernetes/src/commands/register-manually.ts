import type { ClusterConnection } from "@gatewright/core";
import { type WebhookConfiguration, webhookConfigurations } from "../configurations/webhook-configurations.ts";
import { writeConversion } from "../registration/conversion-webhooks.ts";
import { getDeployment, setUnregistered } from "../registration/deployment.ts";
import { claimConfigurations, type WebhookPlan, writeWebhooks } from "../registration/write-webhooks.ts";
import { retryOnConflict } from "../retry-on-conflict.ts";
import { type DesiredRegistration, type Failure, readCrds } from "./desired-registration.ts";

/** @internal */
export type ManualRegistrationResult =
  | {
      readonly state: "registered";
      readonly configurations: WebhookConfiguration[];
      readonly warnings: readonly string[];
    }
  /** A first installation can't continue, because the API server can't call the server. */
  | { readonly state: "unreachable"; readonly reason: string }
  | Failure;

/**
 * Writes the conversions and the webhooks of a server that doesn't register itself, and undoes `gatewright unregister`.
 *
 * @param caBundle - PEM, or undefined if cert-manager injects it
 * @param onCheckSkipped - called if a first installation cannot check whether the API server can call the server
 * @throws ClusterError if a write fails
 * @internal
 */
export async function registerManually(
  connection: ClusterConnection,
  registration: DesiredRegistration,
  caBundle: string | undefined,
  onCheckSkipped: (reason: string) => void,
): Promise<ManualRegistrationResult> {
  const claimAndPlan = async (): Promise<WebhookPlan | Failure> => {
    const { settings, endpoints } = registration;
    const deployment = await getDeployment(connection, settings);
    const claim = await claimConfigurations(connection, settings, deployment).catch(toClaimFailure);
    if (claim.state === "failed") return claim;
    const options = { ...claim.options, caBundle };
    return { state: "planned", desired: webhookConfigurations(endpoints, options), live: claim.live, options };
  };
  const plan = await claimAndPlan();
  if (plan.state === "failed") return plan;
  // Register the conversions first, because admission webhooks can depend on them.
  const failure = await writeConversions(connection, registration, caBundle);
  if (failure !== undefined) return failure;
  await setUnregistered(connection, registration.settings, false);
  const result = await writeWebhooks<WebhookPlan, Failure>(connection, plan, {
    prepareAgain: claimAndPlan,
    onCheckSkipped,
  });
  if (result.state !== "written") return result;
  return { state: "registered", configurations: result.plan.desired, warnings: result.warnings };
}

function toClaimFailure(error: Error): Failure {
  if ("status" in error) throw error;
  return { state: "failed", reason: `${error.message}\ncheck deployment.name and deployment.namespace in the file` };
}

async function writeConversions(
  connection: ClusterConnection,
  registration: DesiredRegistration,
  caBundle: string | undefined,
): Promise<Failure | undefined> {
  const { settings } = registration;
  // cert-manager can renew the CA, so leave the `caBundle` to its cainjector.
  const options = { ...settings, caBundle: settings.certManager === undefined ? caBundle : undefined };
  // Other clients also write to CustomResourceDefinitions.
  return retryOnConflict(async () => {
    const result = await readCrds(connection, registration);
    if (result.state === "failed") return result;
    for (const [endpoint, crd] of result.crds) await writeConversion(connection, crd, endpoint, options);
    return undefined;
  });
}
