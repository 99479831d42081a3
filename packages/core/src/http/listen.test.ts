import { createServer } from "node:net";
import { expect } from "chai";
import { describe, it } from "mocha";
import { GatewrightError } from "../diagnostics/errors.ts";
import { listen } from "./listen.ts";

async function getRejection(address: { port: number; host?: string }): Promise<GatewrightError> {
  const server = createServer();
  try {
    await listen(server, address);
  } catch (error) {
    expect(error).to.be.instanceOf(GatewrightError).with.property("code", "GW_LISTEN");
    return error as GatewrightError;
  } finally {
    server.close();
  }
  throw new Error("it listens");
}

describe("listen(server, { port, host }): Promise<number>", () => {
  it("throws GW_LISTEN for an address that this machine does not have", async () => {
    const { message } = await getRejection({ port: 0, host: "192.0.2.1" });
    expect(message).to.equal("cannot listen: listen EADDRNOTAVAIL: address not available 192.0.2.1");
  });

  it("throws GW_LISTEN for an invalid port", async () => {
    expect((await getRejection({ port: 65_536 })).message).to.match(/^cannot listen: .*port/);
  });
});
