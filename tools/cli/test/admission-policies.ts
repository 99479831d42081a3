import { createAdmissionPolicies } from "../src/manifests/objects/admission-policies.ts";
import { parseConfig } from "@gatewright/server/config";

/**
 * Returns the admission policies that `gatewright manifests` writes, and the same plugins as webhooks.
 *
 * @param path - the folder of this path has the plugins
 */
export async function loadBothWays(file: object, path: string) {
  const config = await parseConfig(JSON.stringify(file), path);
  const { objects } = await createAdmissionPolicies(config);
  return { manifests: objects, webhooks: config.options.webhooks };
}
