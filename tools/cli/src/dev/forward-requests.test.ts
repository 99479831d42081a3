import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "node:tls";
import { expect } from "chai";
import { describe, it } from "mocha";
import { forwardRequests } from "./forward-requests.ts";

describe("forwardRequests(folder, options, getPort)", () => {
  it("accepts only AEAD cipher suites", async () => {
    const host = "127.0.0.1";
    const folder = await mkdtemp(join(tmpdir(), "gatewright-forward-"));
    const forwarder = await forwardRequests(folder, { host, hosts: [host], secretPath: "/a" }, () => undefined);
    const accepts = (ciphers: string) => {
      const socket = connect({ host, port: forwarder.port, ca: forwarder.ca, ciphers, maxVersion: "TLSv1.2" });
      return once(socket, "secureConnect")
        .then(
          () => true,
          () => false,
        )
        .finally(() => socket.destroy());
    };
    const results = [await accepts("AESGCM"), await accepts("SHA1:SHA256:SHA384")];
    forwarder.close();
    await rm(folder, { recursive: true });
    expect(results).to.deep.equal([true, false]);
  });
});
