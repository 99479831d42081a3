import type { AdmissionRequest, ClusterConnection } from "@gatewright/core";
import { explainRequest, type WebhookMatch } from "@gatewright/simulator";

/** Says for each registered webhook whether the API server calls it for a request, and otherwise why not. */
export async function explainMatch(
  connection: Pick<ClusterConnection, "get">,
  configurations: readonly object[],
  request: AdmissionRequest,
): Promise<WebhookMatch[]> {
  const namespace = request.namespace ? await connection.get("v1/namespaces", request.namespace) : undefined;
  return explainRequest(configurations, request, namespace);
}
