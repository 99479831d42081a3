/**
 * A load generator for short turns. autocannon opens new connections for every load, and abandons the reviews in flight
 * at its end. Both it and undici also need nearly as much CPU time as the fastest server.
 */
import { connect, type TLSSocket } from "node:tls";

/** The duration of a load, or its number of reviews. */
export type LoadLimit = { seconds: number } | { reviews: number };

export interface Clients extends Disposable {
  /**
   * Sends reviews until the limit is reached, and then waits for those in flight. Each client sends one at a time.
   * Returns the number of responses.
   *
   * @throws Error if a status is not 200, or if a connection fails
   */
  send(body: string, limit: LoadLimit): Promise<number>;
}

/** Creates clients with one connection each. The connections outlast a load, so that the next one has no handshakes. */
export function createClients(url: string, count = 16): Clients {
  const target = new URL(url);
  const connections = Array.from({ length: count }, () => new Connection(target));
  return {
    async send(body, limit) {
      const head = [
        `POST ${target.pathname}${target.search} HTTP/1.1`,
        `Host: ${target.host}`,
        "Content-Type: application/json",
        `Content-Length: ${Buffer.byteLength(body)}`,
      ];
      const request = Buffer.from(`${head.join("\r\n")}\r\n\r\n${body}`);
      const startedAt = performance.now();
      let sent = 0;
      const isOver = () =>
        "reviews" in limit ? sent >= limit.reviews : performance.now() - startedAt >= limit.seconds * 1_000;
      await Promise.all(
        connections.map(async (connection) => {
          while (!isOver()) {
            sent++;
            await connection.send(request);
          }
        }),
      );
      return sent;
    },
    [Symbol.dispose]() {
      for (const connection of connections) connection.close();
    },
  };
}

/** A keep-alive connection that reconnects after the server has closed it. */
class Connection {
  readonly #url: URL;
  #socket: TLSSocket | undefined;
  #pending: PromiseWithResolvers<void> | undefined;
  #response = "";

  constructor(url: URL) {
    this.#url = url;
  }

  /** Resolves once the whole response has arrived. */
  send(request: Buffer): Promise<void> {
    if (!this.#socket?.writable) this.#socket = this.#connect();
    this.#pending = Promise.withResolvers();
    this.#response = "";
    this.#socket.write(request);
    return this.#pending.promise;
  }

  close(): void {
    this.#socket?.destroy();
  }

  #connect(): TLSSocket {
    // The benchmark's certificate is self-signed.
    const socket = connect(Number(this.#url.port), this.#url.hostname, { rejectUnauthorized: false });
    const fail = (cause: unknown) => {
      if (socket === this.#socket)
        this.#pending?.reject(new Error(`${this.#url.host}: the connection failed`, { cause }));
    };
    // In Latin-1, the length of a text is its number of bytes.
    socket.setNoDelay().on("data", (chunk: Buffer) => this.#receive(chunk.toString("latin1")));
    return socket.on("error", fail).on("close", () => fail("closed by the server"));
  }

  #receive(text: string): void {
    this.#response += text;
    const headLength = this.#response.indexOf("\r\n\r\n");
    if (headLength === -1) return;
    const head = this.#response.slice(0, headLength);
    const bodyLength = /^content-length: (\d+)/im.exec(head)?.[1];
    if (!head.startsWith("HTTP/1.1 200") || bodyLength === undefined) {
      this.#pending?.reject(
        new Error(`${this.#url.host}: expected status 200 and a Content-Length, got ${this.#response}`),
      );
    } else if (this.#response.length === headLength + "\r\n\r\n".length + Number(bodyLength)) {
      if (/^connection: close/im.test(head)) this.close();
      this.#pending?.resolve();
    }
  }
}
