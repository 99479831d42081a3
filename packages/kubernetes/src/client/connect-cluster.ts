import type { ClusterConnection } from "@gatewright/core";
import type { ConnectClusterOptions } from "./open-connection.ts";

/**
 * Connects to a Kubernetes cluster with a kubeconfig or the pod's service account, and sends a request to check the
 * credentials. If token or certificate files change later, the connection uses the new contents.
 *
 * @throws GatewrightError `GW_CLUSTER_CONFIG` if there is no usable login. The message names the missing file or
 *   context, and existing ones.
 * @throws ClusterError if the API server cannot be reached (`Unreachable`, `Timeout`) or refuses the login
 *   (`Unauthorized`).
 * @example
 * const cluster = await connectCluster({ kubeconfig: "dev.yaml", context: "dev" });
 * const server = await createServer({ cluster, webhooks });
 */
export async function connectCluster(options: ConnectClusterOptions = {}): Promise<ClusterConnection> {
  // Servers that do not connect to a cluster do not load undici, yaml and `@kubernetes/client-node`.
  const { connect } = await import("./open-connection.ts");
  return connect(options);
}
