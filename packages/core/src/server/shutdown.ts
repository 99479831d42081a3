import type { Server } from "node:https";
import type { Socket } from "node:net";
import type { ServerOptions } from "./options.ts";

/**
 * Default time for which a server still handles new requests during its shutdown, in seconds. kube-proxy and API
 * servers need this time to stop sending requests.
 */
export const DEFAULT_GRACE_SECONDS = 10;

/** Shuts a server down without interrupting requests in progress. */
export interface Shutdown {
  /** Tracks the connections of a server. Call it before the server accepts connections. */
  watch(server: Server): void;
  /** Returns whether `close()` was called. Responses then close their connection. */
  isDraining(): boolean;
  /**
   * Handles calls until the end of the grace period, then stops accepting connections and waits for open requests. A
   * second call ends the grace period. Both promises resolve when the last connection is closed.
   */
  close(server: Server): Promise<void>;
}

/**
 * Creates an object that shuts a server down without interrupting requests in progress.
 *
 * @param whileServing - the server handles requests until this function has ended, and at least for the grace period
 */
export function createShutdown(
  { gracePeriodSeconds = DEFAULT_GRACE_SECONDS, drainSeconds = 30 }: NonNullable<ServerOptions["shutdown"]> = {},
  whileServing: () => Promise<void> = async () => {},
): Shutdown {
  // TCP connections and TLS connections. During a TLS handshake, a connection is only in the first set.
  const connections = new Set<Socket>();
  const sessions = new Set<Socket>();
  let closing: Promise<void> | undefined;
  let endGrace = (): void => {};

  async function run(server: Server): Promise<void> {
    const grace = Promise.withResolvers<void>();
    const timer = setTimeout(grace.resolve, gracePeriodSeconds * 1000);
    const cut = Promise.withResolvers<void>();
    endGrace = () => {
      clearTimeout(timer);
      cut.resolve();
    };
    // An error of `whileServing` must not keep the server open.
    await Promise.race([Promise.allSettled([grace.promise, whileServing()]), cut.promise]);
    await stopAccepting(server);
  }

  function stopAccepting(server: Server): Promise<void> {
    return new Promise((resolve) => {
      // Neither a plugin that never responds nor an unfinished handshake may keep the process running.
      const timer = setTimeout(() => destroy(connections), drainSeconds * 1000);
      // This also closes idle connections. The others close after their response, which has `Connection: close`.
      server.close(() => {
        clearTimeout(timer);
        resolve();
      });
      // Node does not count a connection without any data as idle. API servers have such connections: Go opens a second
      // one if the first is slow to open, and may not use both.
      destroy([...sessions, ...connections].filter(({ bytesRead }) => bytesRead === 0));
    });
  }

  return {
    watch(server) {
      server.on("connection", (socket: Socket) => keep(connections, socket));
      server.on("secureConnection", (socket) => keep(sessions, socket));
    },
    isDraining: () => closing !== undefined,
    close(server) {
      if (closing === undefined) closing = run(server);
      else endGrace();
      return closing;
    },
  };
}

function keep(open: Set<Socket>, socket: Socket): void {
  open.add(socket);
  socket.once("close", () => open.delete(socket));
}

function destroy(sockets: Iterable<Socket>): void {
  for (const socket of sockets) socket.destroy();
}

/** Closes a server and all its connections immediately. */
export function closeNow(server: { close(done: () => void): unknown; closeAllConnections(): void }): Promise<void> {
  return new Promise((resolve) => {
    server.close(() => resolve());
    server.closeAllConnections();
  });
}
