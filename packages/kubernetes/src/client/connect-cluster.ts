import type { ClusterConnection } from "@gatewright/core";
import { assertSupportedNode } from "@gatewright/core/diagnostics";
import type { ConnectClusterOptions } from "./open-connection.ts";

/**
 * Connects to a cluster using a kubeconfig or the Pod's service account, and verifies the credentials with a request.
 * Rotated token and certificate files are picked up automatically.
 *
 * @throws GatewrightError `GW_CLUSTER_CONFIG` if there are no usable credentials. The message names the missing file or
 *   context, and existing ones.
 * @throws ClusterError if the API server cannot be reached (`Unreachable`, `Timeout`) or rejects the credentials
 *   (`Unauthorized`).
 * @example
 * const cluster = await connectCluster({ kubeconfig: "dev.yaml", context: "dev" });
 * const server = await createServer({ cluster, webhooks });
 */
export async function connectCluster(options: ConnectClusterOptions = {}): Promise<ClusterConnection> {
  assertSupportedNode();
  // Import lazily, so that servers without a cluster don't load undici, yaml and `@kubernetes/client-node`.
  const { connect } = await import("./open-connection.ts");
  return connect(options);
}
