// Proxies on 127.0.0.1. They connect to 127.0.0.1 whatever the requested host is, so they can reach names without DNS.
import { once } from "node:events";
import { createServer as createHttpServer, type IncomingMessage, request, type Server } from "node:http";
import { createServer as createHttpsServer, type ServerOptions } from "node:https";
import { type AddressInfo, connect, createServer as createTcpServer, type Server as TcpServer } from "node:net";
import { type Duplex, pipeline } from "node:stream";

export const PROXY_LOGIN = { username: "me", password: "p@ss:word" };

export interface Proxies {
  /** Each address is `host:port`. `withLogin` requires `PROXY_LOGIN`. */
  readonly addresses: Record<"http" | "https" | "withLogin" | "socks", string>;
  /** Returns the names of the proxies that have forwarded something since the last call. */
  takeUsed(): string[];
  close(): void;
}

export async function startProxies(tls: ServerOptions): Promise<Proxies> {
  const used = new Set<string>();
  const servers: TcpServer[] = [];
  const tunnel = (name: string, client: Duplex, port: number) => {
    used.add(name);
    pipeline(client, connect(port, "127.0.0.1"), client, () => {});
  };
  const listen = async (server: TcpServer) => {
    servers.push(server);
    await once(server.listen(0, "127.0.0.1"), "listening");
    return `127.0.0.1:${(server.address() as AddressInfo).port}`;
  };
  const startHttp = (name: string, server: Server, authorization?: string) => {
    server.on("connect", ({ url = "", headers }: IncomingMessage, client: Duplex) => {
      client.on("error", () => {});
      if (headers["proxy-authorization"] !== authorization) return void client.end("HTTP/1.1 407 Log in\r\n\r\n");
      client.write("HTTP/1.1 200 OK\r\n\r\n");
      tunnel(name, client, Number(url.split(":").at(-1)));
    });
    // Clients request an http: URL without a tunnel.
    server.on("request", (incoming: IncomingMessage, outgoing) => {
      used.add(name);
      const { method, headers, url = "" } = incoming;
      const forwarded = request(url, { hostname: "127.0.0.1", method, headers, agent: false }, (response) => {
        response.pipe(outgoing.writeHead(response.statusCode ?? 502, response.headers));
      });
      pipeline(incoming, forwarded, () => {});
    });
    return listen(server);
  };
  /** Implements CONNECT without authentication, from RFC 1928. */
  const socks = createTcpServer((client) => {
    client.on("error", () => {});
    client.once("data", () => {
      client.write(Buffer.of(5, 0));
      client.once("data", (command: Buffer) => {
        client.write(Buffer.of(5, 0, 0, 1, 0, 0, 0, 0, 0, 0));
        tunnel("socks", client, command.readUInt16BE(command.length - 2));
      });
    });
  });
  const login = `Basic ${btoa(`${PROXY_LOGIN.username}:${PROXY_LOGIN.password}`)}`;
  return {
    addresses: {
      http: await startHttp("http", createHttpServer()),
      https: await startHttp("https", createHttpsServer(tls)),
      withLogin: await startHttp("withLogin", createHttpServer(), login),
      socks: await listen(socks),
    },
    takeUsed() {
      const names = [...used];
      used.clear();
      return names;
    },
    close() {
      for (const server of servers) server.close();
    },
  };
}
