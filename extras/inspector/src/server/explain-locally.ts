import type { AdmissionRequest, ClusterSource, WebhookEndpoint } from "@gatewright/core";
import { webhookConfigurations } from "@gatewright/kubernetes/registration";
import { explainRequest, type WebhookMatch } from "@gatewright/simulator";

/** Matches a request against the webhooks that this server registers, with their default exclusions. */
export async function explainLocally(
  endpoints: readonly WebhookEndpoint[],
  cluster: ClusterSource | undefined,
  request: AdmissionRequest,
): Promise<WebhookMatch[]> {
  const connection = typeof cluster === "function" ? await cluster() : cluster;
  try {
    // No server is installed in `default`, which is what a kubeconfig without a namespace yields.
    const namespace =
      connection === undefined || connection.namespace === "default" ? "gatewright-system" : connection.namespace;
    const service = { name: "gatewright", namespace };
    const configurations = webhookConfigurations(endpoints, { ...service, clientConfig: { service } });
    // If the server may not read the Namespace, a selector for its labels is reported as not checked.
    const stored = request.namespace
      ? await connection?.get("v1/namespaces", request.namespace).catch(() => undefined)
      : undefined;
    return explainRequest(configurations, request, stored);
  } finally {
    if (connection !== cluster) await connection?.close();
  }
}
