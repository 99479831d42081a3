import type { RequestListener } from "node:http";
import { createServer, type Server } from "node:https";
import type { TlsOptions } from "node:tls";
import { limitConnections } from "./listen.ts";

/**
 * How long an idle connection stays open. This must exceed the 90 s after which kube-apiserver (client-go's transport)
 * closes it, because a new request could fail if we closed the connection first.
 */
const KEEP_ALIVE_MS = 100_000;

/** One client gets half of these connections. An API server opens at most 600: one for each request in flight. */
const MAX_CONNECTIONS = 2_000;

/** Creates an HTTPS server whose timeouts and connection limits suit kube-apiserver. */
export function createHttpsServer(tls: TlsOptions, listener: RequestListener): Server {
  const server = createServer(
    {
      ...tls,
      keepAliveTimeout: KEEP_ALIVE_MS,
      // Longer than keepAliveTimeout, or Node closes a connection on which a request has just begun.
      headersTimeout: KEEP_ALIVE_MS + 5_000,
      requestTimeout: 120_000,
      // Leave a busy server enough time for the many connections that an API server opens at once.
      handshakeTimeout: 30_000,
    },
    listener,
  );
  // Disconnect clients that don't read their response.
  server.timeout = 120_000;
  limitConnections(server, MAX_CONNECTIONS);
  return server;
}
