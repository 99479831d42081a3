import type { Server } from "node:https";
import type { Socket } from "node:net";

/**
 * Default time for which a server still handles new requests during its shutdown, in seconds. kube-proxy and API
 * servers need this time to stop sending requests. @internal
 */
export const DEFAULT_GRACE_SECONDS = 10;
/** Default time for which a server then waits for the requests in progress, in seconds. @internal */
export const DEFAULT_DRAIN_SECONDS = 30;
/** Timeout for each plugin's `close`. `gatewright manifests` adds it to `terminationGracePeriodSeconds`. @internal */
export const CLOSE_TIMEOUT_MS = 10_000;

/** Shuts a server down without interrupting requests in progress. */
export interface Shutdown {
  /** Tracks the connections of a server. Call it before the server accepts connections. */
  watch(server: Server): void;
  /** Returns whether `close()` was called. Responses then close their connection. */
  isDraining(): boolean;
  /**
   * Keeps serving until the grace period is over, and then stops accepting connections and drains in-flight requests.
   * Resolves when the last connection has closed.
   */
  close(server: Server): Promise<void>;
  /** Makes a pending `close()` stop accepting connections right away. */
  skipGracePeriod(): void;
}

/**
 * Creates an object that shuts a server down without interrupting requests in progress.
 *
 * @param whileServing - runs when the grace period begins, and extends it until it settles
 */
export function createShutdown(
  {
    gracePeriodSeconds = DEFAULT_GRACE_SECONDS,
    drainSeconds = DEFAULT_DRAIN_SECONDS,
  }: { gracePeriodSeconds?: number; drainSeconds?: number } = {},
  whileServing: () => Promise<void> = async () => {},
): Shutdown {
  // During its TLS handshake, a connection is only in the first set.
  const tcpSockets = new Set<Socket>();
  const tlsSockets = new Set<Socket>();
  const skipped = Promise.withResolvers<void>();
  let closing: Promise<void> | undefined;

  async function shutDown(server: Server): Promise<void> {
    const gracePeriod = Promise.withResolvers<void>();
    const timer = setTimeout(gracePeriod.resolve, gracePeriodSeconds * 1000);
    // Use `allSettled`, so that the server still closes if `whileServing` fails.
    await Promise.race([Promise.allSettled([gracePeriod.promise, whileServing()]), skipped.promise]);
    clearTimeout(timer);
    await stopAccepting(server);
  }

  function stopAccepting(server: Server): Promise<void> {
    return new Promise((resolve) => {
      // Neither a plugin that never responds nor an unfinished handshake may keep the process running.
      const timer = setTimeout(() => destroy(tcpSockets), drainSeconds * 1000);
      // This also closes idle connections. The others close after their response, which has `Connection: close`.
      server.close(() => {
        clearTimeout(timer);
        resolve();
      });
      // Also close connections that were never used, which Node doesn't count as idle. API servers leave them behind,
      // because Go dials a second connection if the first is slow to open.
      destroy([...tlsSockets, ...tcpSockets].filter(({ bytesRead }) => bytesRead === 0));
    });
  }

  return {
    watch(server) {
      server.on("connection", (socket: Socket) => trackUntilClosed(tcpSockets, socket));
      server.on("secureConnection", (socket) => trackUntilClosed(tlsSockets, socket));
    },
    isDraining: () => closing !== undefined,
    close: (server) => (closing ??= shutDown(server)),
    skipGracePeriod: skipped.resolve,
  };
}

function trackUntilClosed(open: Set<Socket>, socket: Socket): void {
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
