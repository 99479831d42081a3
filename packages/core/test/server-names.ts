import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { createServer } from "node:tls";
import { expect } from "chai";
import { altNames, build } from "./build-certificate.ts";

/**
 * Returns the SNI that a client sends to a TLS server at 127.0.0.1. The client must reject the server's self-signed
 * certificate. Node.js rejects an IP address as SNI.
 */
export async function readServerNames(connect: (url: string) => Promise<unknown>): Promise<string[]> {
  const { pem, key } = build({ extensions: [altNames("127.0.0.1")] });
  const names: string[] = [];
  const server = createServer({
    cert: pem,
    key: key.export({ type: "pkcs8", format: "pem" }),
    SNICallback(name, done) {
      names.push(name);
      done(null);
    },
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const error = await connect(`https://127.0.0.1:${port}`).catch((cause) => cause);
  await once(server.close(), "close");
  expect(error).to.have.property("code", "DEPTH_ZERO_SELF_SIGNED_CERT");
  return names;
}
