import type { ServerOptions } from "./options.ts";
import type { Server } from "./start-server.ts";

export type { Server };

/**
 * Starts the plugins and an HTTPS server that handles admission requests. Resolves once the server is listening, which
 * can be before `/readyz` succeeds.
 *
 * @throws ConfigurationError listing all issues, before anything is started.
 * @throws GatewrightError `GW_NODE_TOO_OLD`, `GW_CLUSTER_CONFIG`, `GW_PLUGIN_SETUP`, `GW_CERTIFICATE` or `GW_LISTEN`,
 *   after closing everything that was started.
 */
export async function createServer(options: ServerOptions): Promise<Server> {
  // Every plugin imports this package, and tools that only review objects need neither Koa nor TLS.
  const { startServer } = await import("./start-server.ts");
  return startServer(options, () => false);
}
