import { expect } from "chai";
import { describe, it } from "mocha";
import { registerServer } from "./register-webhooks.ts";

describe("registerServer(plane, server, options)", () => {
  it("needs caBundle for a server without a development certificate", async () => {
    const plane = { request: () => expect.fail("it called the API server") };
    const server = { url: "https://127.0.0.1:1", port: 1, caFile: undefined, endpoints: [] };
    const error = await registerServer(plane, server).then(
      () => expect.fail("it registered"),
      (reason: Error) => reason,
    );
    expect(error.message).to.equal("the server has its own certificate: set caBundle to the CA of this certificate");
  });
});
