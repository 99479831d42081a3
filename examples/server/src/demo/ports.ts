import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";

/** Listens on a loopback port, releases it, and returns its number. Port 0 selects a free one. */
export async function probePort(port: number): Promise<number> {
  const probe = createServer().listen(port, "127.0.0.1");
  await once(probe, "listening");
  const address = probe.address() as AddressInfo;
  await once(probe.close(), "close");
  return address.port;
}
