import { once } from "node:events";
import { createServer, request } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { pipeline } from "node:stream";

/**
 * Starts a forward proxy that sends all requests and tunnels to `target`, such as `127.0.0.1:5000`. Its `tunnels`
 * lists the addresses that clients asked for with CONNECT.
 */
export async function startProxy(target: string) {
  const { hostname, port } = new URL(`http://${target}`);
  const tunnels: string[] = [];
  const server = createServer(({ method, url = "", headers }, response) => {
    const options = { hostname, port, method, headers, path: new URL(url).pathname, agent: false };
    request(options, (upstream) =>
      upstream.pipe(response.writeHead(upstream.statusCode ?? 502, upstream.headers)),
    ).end();
  });
  server.on("connect", ({ url = "" }, socket) => {
    tunnels.push(url);
    socket.write("HTTP/1.1 200 OK\r\n\r\n");
    pipeline(socket, connect(Number(port), hostname), socket, () => {});
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    host: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    tunnels,
    close: () => new Promise((resolve) => server.close(resolve).closeAllConnections()),
  };
}
