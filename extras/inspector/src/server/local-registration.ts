import type { ClusterSource, WebhookEndpoint } from "@gatewright/core";
import { webhookConfigurations } from "@gatewright/kubernetes/registration";
import type { RegisteredWebhooks } from "./manifests/registration.ts";

/** Returns the webhooks that this server registers, with their default exclusions. */
export async function getLocalRegistration(
  endpoints: readonly WebhookEndpoint[],
  cluster: ClusterSource | undefined,
): Promise<RegisteredWebhooks> {
  const connection = typeof cluster === "function" ? await cluster() : cluster;
  // No server is installed in `default`, which is what a kubeconfig without a namespace yields.
  const namespace =
    connection === undefined || connection.namespace === "default" ? "gatewright-system" : connection.namespace;
  const service = { name: "gatewright", namespace };
  return {
    configurations: webhookConfigurations(endpoints, { ...service, clientConfig: { service } }),
    connection,
    async close() {
      if (connection !== cluster) await connection?.close();
    },
  };
}
