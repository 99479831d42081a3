import { createServer, type Server } from "node:http";
import type { Registry } from "@prometheus-io/client";
import { limitConnections, listen } from "../../http/listen.ts";

const MAX_CONNECTIONS = 100;

/** Starts an HTTP server that handles `GET /metrics` for Prometheus. This server has its own port, and uses no TLS. */
export async function listenForMetrics(
  registry: Registry,
  address: { port: number; host?: string },
  onError: (error: unknown) => void,
): Promise<Server> {
  const timeouts = { headersTimeout: 10_000, requestTimeout: 10_000 };
  const server = createServer(timeouts, (request, response) => {
    if (request.url?.split("?")[0] !== "/metrics") {
      response.writeHead(404, { "Content-Type": "text/plain" }).end("the metrics are at /metrics");
      return;
    }
    if (request.method !== "GET" && request.method !== "HEAD") {
      response.writeHead(405, { Allow: "GET, HEAD" }).end();
      return;
    }
    registry.metrics().then(
      (text) => response.writeHead(200, { "Content-Type": registry.contentType }).end(text),
      (error: unknown) => {
        onError(error);
        response.writeHead(500, { "Content-Type": "text/plain" }).end("internal error");
      },
    );
  });
  limitConnections(server, MAX_CONNECTIONS);
  await listen(server, address, "change the metrics.port option");
  // Without this listener, a connection that cannot be accepted would crash the process.
  server.on("error", onError);
  return server;
}
