import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import type { ClusterConnection } from "@gatewright/core";
import { afterEach } from "mocha";
import { createConnection } from "../src/client/connection.ts";
import { createConnectionPools } from "../src/client/connection-pools.ts";
import type { CredentialProvider } from "../src/client/credentials.ts";
import { createHttpClient } from "../src/client/http-client.ts";

/** A test server that responds like a broken API server, and a connection to it. */
export interface FaultyServer {
  url: string;
  cluster: ClusterConnection;
  close(): Promise<void>;
}

/** Returns a function that starts broken API servers in a test. The servers are closed after each test. */
export function useFaultyServers(): typeof startFaultyServer {
  const started: FaultyServer[] = [];
  afterEach(async () => {
    for (const faulty of started.splice(0)) await faulty.close();
  });
  return async (...options) => {
    const faulty = await startFaultyServer(...options);
    started.push(faulty);
    return faulty;
  };
}

/** Starts an HTTP server on 127.0.0.1 and connects to it without credentials. `prefix` is the path of its URL. */
async function startFaultyServer(
  listener: RequestListener,
  { timeoutMs = 60_000, prefix = "" } = {},
): Promise<FaultyServer> {
  const server = createServer(listener).listen(0, "127.0.0.1");
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}${prefix}`;
  const anonymous = { headers: {}, tls: {}, digest: url };
  const credentials: CredentialProvider = {
    current: async () => anonymous,
    renew: async () => anonymous,
  };
  const pools = createConnectionPools(url);
  const httpClient = createHttpClient(url, credentials, pools);
  const cluster = createConnection({
    url,
    namespace: "default",
    client: httpClient,
    pools,
    timeoutMs,
  });
  return {
    url,
    cluster,
    async close() {
      await cluster.close();
      server.close();
      await once(server, "close");
    },
  };
}
