import { describeServer } from "@gatewright/core";
import { resolveRegistrationSettings, type WebhookConfiguration, webhookConfigurations } from "@gatewright/kubernetes";
import type { InspectedConfigFile } from "@gatewright/server/config";
import { getServerIdentity } from "../arguments/cluster.ts";

/**
 * Returns the webhook configurations that a server with this configuration file registers, without the field
 * `caBundle`.
 */
export async function createRegisteredConfigurations(config: InspectedConfigFile): Promise<WebhookConfiguration[]> {
  const { registration, options } = config;
  // `--skip` may have removed every plugin.
  if (Object.keys(options.webhooks).length === 0) return [];
  const { endpoints } = await describeServer(options);
  const settings = resolveRegistrationSettings(registration, getServerIdentity(config.file));
  return webhookConfigurations(endpoints, settings);
}
