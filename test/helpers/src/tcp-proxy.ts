import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { setTimeout as delay } from "node:timers/promises";

/** A proxy between clients and one server on this machine, which simulates network errors. TLS is not decrypted. */
export interface TcpProxy extends AsyncDisposable {
  /** The proxy's port on 127.0.0.1, which never changes. */
  port: number;
  /** Forwards all data, as at the start. Data that `blackHole()` held back is sent now. */
  forward(): Promise<void>;
  /**
   * Accepts connections, but holds back all data, ends and resets of old and new connections. A network that drops
   * packets does the same.
   */
  blackHole(): Promise<void>;
  /** Resets open connections and refuses new ones, as if no process listened on the port. */
  refuse(): Promise<void>;
  /** Resets open connections and closes the proxy. */
  close(): Promise<void>;
}

/**
 * Starts a proxy for a port on 127.0.0.1.
 * While no process listens on this port, the proxy accepts connections and then resets them.
 * Data that is held back is sent later, in order. This is like TCP, which sends lost data again.
 */
export async function startTcpProxy(target: number): Promise<TcpProxy> {
  /** The open sockets, each with the data that waits for the socket. */
  const lanes = new Map<Socket, Lane>();
  let isHeld = false;
  let isClosed = false;
  let server: Server | undefined;
  let port = 0;

  const accept = (client: Socket) => {
    const peer = connect({ host: "127.0.0.1", port: target, allowHalfOpen: true });
    for (const [from, to] of [
      [client, peer],
      [peer, client],
    ] as const) {
      const lane = createLane(to, () => isHeld);
      lanes.set(to, lane);
      to.once("close", () => lanes.delete(to));
      from.setNoDelay(true);
      from.on("data", (chunk: Buffer) => lane.push(chunk));
      from.once("end", () => lane.push("end"));
      // The other side gets a reset instead of the error.
      from.on("error", () => lane.push("reset"));
    }
  };
  const listenOnce = async () => {
    const starting = createServer({ allowHalfOpen: true, noDelay: true }, accept);
    starting.listen(port, "127.0.0.1");
    await once(starting, "listening");
    server = starting;
    port = (starting.address() as AddressInfo).port;
  };
  const listen = async () => {
    // An outgoing connection of another process may use the port for a moment, because the port is ephemeral.
    for (let attempt = 0; server === undefined; attempt++) {
      try {
        await listenOnce();
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== "EADDRINUSE" || attempt >= 50) throw error;
        await delay(100);
      }
    }
  };
  const become = async (held: boolean) => {
    if (isClosed) throw new Error(`the proxy on port ${port} is closed`);
    isHeld = held;
    await listen();
    for (const lane of lanes.values()) lane.flush();
  };
  const refuse = async () => {
    if (!server) return;
    const closed = once(server.close(), "close");
    server = undefined;
    for (const socket of lanes.keys()) reset(socket);
    await closed;
  };
  const close = async () => {
    isClosed = true;
    await refuse();
  };
  await listen();
  return {
    port,
    forward: () => become(false),
    blackHole: () => become(true),
    refuse,
    close,
    [Symbol.asyncDispose]: close,
  };
}

/** Data, the end of one direction, or the reset of the connection. */
type Chunk = Buffer | "end" | "reset";

interface Lane {
  push(chunk: Chunk): void;
  flush(): void;
}

function createLane(to: Socket, isHeld: () => boolean): Lane {
  const waiting: Chunk[] = [];
  const flush = () => {
    while (waiting.length > 0 && !isHeld()) deliver(to, waiting.shift() as Chunk);
  };
  return {
    push(chunk) {
      if (to.destroyed) return;
      waiting.push(chunk);
      flush();
    },
    flush,
  };
}

function deliver(to: Socket, chunk: Chunk): void {
  if (chunk === "reset") reset(to);
  else if (chunk === "end") to.end();
  else if (to.writable) to.write(chunk);
}

/**
 * Resets a connection without `resetAndDestroy()`, which ends the socket first.
 * An error during this shutdown destroys the socket. libuv then refuses the reset, and Node loses the handle.
 * The process waits for this handle at its exit, in an endless loop.
 */
function reset(socket: Socket): void {
  const isShuttingDown = socket.writableEnded && !socket.writableFinished;
  if (!isShuttingDown) Object.assign(socket, { resetAndClosing: true });
  socket.destroy();
}
