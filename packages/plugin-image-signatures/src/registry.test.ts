import { expect } from "chai";
import { describe, it } from "mocha";
import { readServerNames } from "../../core/test/server-names.ts";
import { createDispatcher } from "./registry.ts";

describe("createDispatcher()", () => {
  it("does not send the IP address of an HTTPS proxy as SNI", async () => {
    const { env } = process;
    const names = await readServerNames(async (proxyUrl) => {
      process.env = { HTTPS_PROXY: proxyUrl };
      const dispatcher = createDispatcher();
      process.env = env;
      try {
        await dispatcher.request({ origin: "https://registry.invalid", method: "GET", path: "/" });
      } finally {
        await dispatcher.destroy();
      }
    });
    expect(names).to.deep.equal([]);
  });
});
