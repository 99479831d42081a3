import type { Socket } from "node:net";

/** How long after its first response a connection is retired. */
const MAX_AGE_MS = 10_000;

/** Minimum time between retiring two connections, because each replacement costs a TLS handshake. */
const RETIRE_INTERVAL_MS = 100;

/**
 * Creates a function that returns whether a response must be the last one of its connection. A Service chooses a
 * replica only for a new connection, and a busy API server keeps its connections, so new replicas would get no reviews.
 *
 * Only a response can end a connection safely. If the server closed an idle one, a request on its way would fail.
 */
export function createConnectionAging(): (socket: Socket) => boolean {
  const firstResponseTimes = new WeakMap<Socket, number>();
  let lastRetiredAt = -Infinity;
  return (socket) => {
    const now = performance.now();
    const firstResponseAt = firstResponseTimes.get(socket);
    if (firstResponseAt === undefined) {
      firstResponseTimes.set(socket, now);
      return false;
    }
    if (now < firstResponseAt + MAX_AGE_MS || now < lastRetiredAt + RETIRE_INTERVAL_MS) return false;
    lastRetiredAt = now;
    return true;
  };
}
