import type { ClusterConnection } from "@gatewright/core";
import { type ClusterOptions, openCluster, toConnectOptions } from "../arguments/cluster.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** Says which cluster is about to change, and runs `work` with a connection to it. */
export async function withNamedCluster<Options extends ClusterOptions>(
  terminal: Terminal,
  options: Options,
  work: (connection: ClusterConnection, options: Options) => Promise<void>,
): Promise<void> {
  const { findLogin } = await import("@gatewright/kubernetes/kubeconfig");
  const { context, description, server } = await findLogin(toConnectOptions(terminal, options));
  terminal.stderr.write(`${description}: ${server}\n`);
  // Pin the context, because `kubectl config use-context` in another terminal would redirect later connections.
  const pinned = context === undefined ? options : { ...options, context };
  const connection = await openCluster(terminal, pinned);
  try {
    await work(connection, pinned);
  } finally {
    await connection.close();
  }
}
