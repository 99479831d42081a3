import { once } from "node:events";
import { createServer } from "node:net";

/** Returns the error that listening on a loopback port gives, or undefined if the port is free. */
async function probePort(port: number): Promise<NodeJS.ErrnoException | undefined> {
  try {
    const probe = createServer().listen(port, "127.0.0.1");
    await once(probe, "listening");
    await once(probe.close(), "close");
    return undefined;
  } catch (error) {
    return error as NodeJS.ErrnoException;
  }
}

/** Fails before the control plane is started, and with advice that fits `npm start`. */
export async function assertPortIsFree(port: number): Promise<void> {
  const cause = await probePort(port);
  // Leave other errors to the server, which may listen on another address.
  if (cause?.code !== "EADDRINUSE") return;
  const advice = "stop the process that is using it, or use another port: PORT=9443 npm start";
  throw new Error(`cannot listen: ${cause.message}; ${advice}`, { cause });
}

/**
 * Returns the port after the server's, so that an open page reconnects after a restart, or 0 if that isn't free. The
 * inspector's default port is left to `gatewright dev`.
 */
export async function findInspectorPort(serverPort: number): Promise<number> {
  const isFree = serverPort !== 0 && (await probePort(serverPort + 1)) === undefined;
  return isFree ? serverPort + 1 : 0;
}
