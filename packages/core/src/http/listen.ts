import { once } from "node:events";
import type { AddressInfo, Server, Socket } from "node:net";
import { GatewrightError } from "../diagnostics/errors.ts";

/**
 * Makes a server listen on the given address and port. Port 0 selects a free port. Returns the port on which the server
 * listens.
 *
 * @param portHint - how to choose another port, for the error message
 * @throws GatewrightError `GW_LISTEN` if the address cannot be used.
 */
export async function listen(
  server: Server,
  { port, host }: { port: number; host?: string | undefined },
  portHint = "change the port option",
): Promise<number> {
  try {
    server.listen({ port, ...(host === undefined ? {} : { host }) });
    await once(server, "listening");
    return (server.address() as AddressInfo).port;
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException;
    const advice = code === "EADDRINUSE" ? `; stop the process that is using it, or use another port: ${portHint}` : "";
    throw new GatewrightError("GW_LISTEN", `cannot listen: ${message}${advice}`, { cause });
  }
}

/** Limits the number of open connections of a server to `total`. One client can have at most half of them. */
export function limitConnections(server: Server, total: number): void {
  server.maxConnections = total;
  const countsByClient = new Map<string | undefined, number>();
  server.on("connection", (socket: Socket) => {
    const { remoteAddress: client } = socket;
    const count = (countsByClient.get(client) ?? 0) + 1;
    if (count > total / 2) return void socket.destroy();
    countsByClient.set(client, count);
    socket.once("close", () => {
      const remaining = (countsByClient.get(client) ?? 1) - 1;
      if (remaining > 0) countsByClient.set(client, remaining);
      else countsByClient.delete(client);
    });
  });
}
