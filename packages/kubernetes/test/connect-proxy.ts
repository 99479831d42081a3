import { once } from "node:events";
import { createServer } from "node:http";
import { type AddressInfo, connect, type Socket } from "node:net";
import { pipeline } from "node:stream";

/** An HTTP proxy for tests of the kubeconfig option `proxy-url`. */
export interface ConnectProxy extends AsyncDisposable {
  url: string;
  /** The requested targets, as `host:port`. */
  targets: readonly string[];
}

/** Starts a proxy on 127.0.0.1 that tunnels each CONNECT request to its target. */
export async function startConnectProxy(): Promise<ConnectProxy> {
  const targets: string[] = [];
  const sockets = new Set<Socket>();
  // Newer versions of undici don't tunnel plain HTTP.
  const server = createServer((request, response) => {
    targets.push(request.headers.host ?? "");
    response.writeHead(501).end();
  });
  server.on("connect", (request, client: Socket) => {
    const target = request.url ?? "";
    targets.push(target);
    const [host, port] = target.split(":");
    const upstream = connect(Number(port), host);
    const ignoreErrors = () => {};
    for (const socket of [client, upstream]) sockets.add(socket);
    upstream.once("connect", () => client.write("HTTP/1.1 200 OK\r\n\r\n"));
    pipeline(client, upstream, ignoreErrors);
    pipeline(upstream, client, ignoreErrors);
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    targets,
    async [Symbol.asyncDispose]() {
      for (const socket of sockets) socket.destroy();
      server.closeAllConnections();
      server.close();
      await once(server, "close");
    },
  };
}
