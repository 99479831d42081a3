import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import { type AddressInfo, connect, type Socket } from "node:net";
import { inspect } from "node:util";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createCa, issuePair } from "../../../test/company-pki.ts";
import { catchError, createAuthority } from "../../../test/test-authority.ts";
import { issuingCa, rootCa, TOKEN, useServices } from "../../../test/test-service.ts";
import type { Service } from "../../plugin/service-types.ts";

const get = (scanner: Service) => scanner.json("/");

describe("the connection to a service", () => {
  const { startService, startCaller, write, skip, defer } = useServices();

  describe("the token", () => {
    it("is read again within a second, from a file as Windows saves it too", async () => {
      const service = await startService();
      const { call } = await startCaller(service.settings);
      await call(get);
      write("token", "\uFEFFrotated\r\n");
      skip(1_000);
      await call(get);
      const [first, second] = service.received;
      expect([first?.headers.authorization, second?.headers.authorization]).to.deep.equal([
        `Bearer ${TOKEN}`,
        "Bearer rotated",
      ]);
      expect(second?.port).to.equal(first?.port);
    });

    it("goes into tokenHeader, without Bearer", async () => {
      const service = await startService();
      const { call } = await startCaller({ ...service.settings, tokenHeader: "X-API-Key" });
      await call((scanner) => scanner.json("/", { headers: { "x-api-KEY": "placeholder" } }));
      expect(service.received[0]?.headers).to.include({ "x-api-key": TOKEN }).and.not.to.have.property("authorization");
    });
  });

  const badFiles = {
    "an empty token": ["token", "\n", "token is empty"],
    "a token with two lines": ["token", `${TOKEN}\nmore`, "token must have one line of ASCII text"],
    "a token in UTF-16": ["token", Buffer.from(`\uFEFF${TOKEN}`, "utf16le"), "be saved as UTF-8"],
    "a token in place of the CA": ["ca.crt", TOKEN, "ca.crt has no PEM certificate"],
    "another certificate's key": [
      "tls.key",
      issuePair(rootCa, "other").key,
      "a PEM certificate and its unencrypted key",
    ],
  } as const;
  for (const [problem, [file, content, cause]] of Object.entries(badFiles)) {
    it(`names the file for ${problem}, without quoting it or sending anything`, async () => {
      const service = await startService();
      const { cert, key } = issuePair(rootCa, "client");
      const files = { certFile: write("tls.crt", cert), keyFile: write("tls.key", key) };
      const { call, log } = await startCaller({ ...service.settings, ...files });
      write(file, content);
      const error = await catchError(() => call(get));
      const message = 'service "scanner" has a missing or malformed token or certificate';
      expect(error).to.include({ message, isOutage: false });
      expect(log.lines[0]?.["cause"]).to.include(cause);
      expect(inspect([error, log.lines], { depth: null })).not.to.match(/s.?3.?c.?r|PRIVATE KEY/);
      expect(service.received).to.deep.equal([]);
    });
  }

  it("trusts only caFile, which may be an intermediate, and follows its rotation", async () => {
    const service = await startService();
    const { call } = await startCaller(service.settings);
    write("ca.crt", issuingCa.pem.replaceAll("\n", "\r\n"));
    await call(get);
    write("ca.crt", createCa("Other").pem);
    skip(1_000);
    expect((await catchError(() => call(get))).message).to.match(/cannot be reached \(UNABLE_TO_\w+\)$/);
    expect(service.received).to.have.length(1);
  });

  it("sends no token to a service with an unknown CA or another name", async () => {
    const authority = await createAuthority();
    const { settings, received } = await startService(await authority.issue({ hosts: ["other.example.com"] }));
    const unknown = await startCaller({ url: settings.url, tokenFile: settings.tokenFile });
    expect((await catchError(() => unknown.call(get))).message).to.include("UNABLE_TO_VERIFY_LEAF_SIGNATURE");
    expect(unknown.log.lines[0]?.["cause"]).to.include("put it in caFile");
    const misnamed = await startCaller({ ...settings, caFile: write("ca.crt", authority.cert) });
    const headers = { host: "other.example.com" };
    const error = await catchError(() => misnamed.call((scanner) => scanner.json("/", { headers })));
    expect(error.message).to.include("ERR_TLS_CERT_ALTNAME_INVALID");
    expect(received).to.deep.equal([]);
  });

  it("presents a client certificate, and follows its rotation", async () => {
    const service = await startService({ requestCert: true, ca: rootCa.pem });
    const issue = (name: string) => {
      const { cert, key } = issuePair(rootCa, name);
      return { certFile: write("tls.crt", cert), keyFile: write("tls.key", key) };
    };
    const { call } = await startCaller({ ...service.settings, ...issue("first") });
    await call(get);
    issue("second");
    skip(1_000);
    await call(get);
    await catchError(async () => (await startCaller(service.settings)).call(get));
    expect(service.received.map(({ client }) => client)).to.deep.equal(["first", "second"]);
  });

  describe("with HTTPS_PROXY", () => {
    /** Starts a proxy that tunnels to a port of this machine, or rejects every tunnel without one. */
    async function startProxy(port: number | undefined): Promise<IncomingMessage[]> {
      const requests: IncomingMessage[] = [];
      const sockets: Socket[] = [];
      const proxy = createServer((request, response) => response.end(String(requests.push(request))));
      proxy.on("connect", (request, client: Socket) => {
        requests.push(request);
        if (port === undefined) return void client.end("HTTP/1.1 403 Forbidden\r\n\r\n");
        const upstream = connect(port, "127.0.0.1");
        for (const socket of [client, upstream]) sockets.push(socket.on("error", () => {}));
        client.write("HTTP/1.1 200 OK\r\n\r\n");
        client.pipe(upstream).pipe(client);
      });
      await once(proxy.listen(0, "127.0.0.1"), "listening");
      const { env } = process;
      const url = `http://user:pr0xy-password@127.0.0.1:${(proxy.address() as AddressInfo).port}`;
      process.env = { HTTPS_PROXY: url, HTTP_PROXY: url };
      defer(async () => {
        process.env = env;
        for (const socket of sockets) socket.destroy();
        await once(proxy.close(), "close");
      });
      return requests;
    }

    it("tunnels to an external service with its CA, and the proxy doesn't see the token", async () => {
      const service = await startService();
      const requests = await startProxy(service.port);
      const { call } = await startCaller({ ...service.settings, url: "https://scanner.example.com" });
      expect(await call(get)).to.deep.equal({ count: 1 });
      expect(requests.map(({ url }) => url)).to.deep.equal(["scanner.example.com:443"]);
      expect(String(requests[0]?.rawHeaders)).not.to.include(TOKEN);
    });

    it("keeps the proxy's password out of errors", async () => {
      await startProxy(undefined);
      const { call, log } = await startCaller({ url: "https://scanner.example.com" });
      const error = await catchError(() => call(get));
      expect(error.message).to.include("ERR_PROXY_TUNNEL");
      expect(inspect([error, log.lines], { depth: null })).not.to.include("pr0xy");
    });

    it("bypasses it for loopback, and for plain HTTP", async () => {
      const service = await startService();
      const requests = await startProxy(service.port);
      await (await startCaller(service.settings)).call(get);
      await catchError(async () => (await startCaller({ url: "http://[::ffff:127.0.0.1]:1" })).call(get));
      expect(requests).to.deep.equal([]);
    });
  });

  describe("a mock", () => {
    it("gets a Request, and can return the same Response each time", async () => {
      const seen: string[] = [];
      const response = Response.json("yes");
      const { call } = await startCaller(async (request) => {
        seen.push(`${request.method} ${request.url} ${await request.text()}`);
        return response;
      });
      expect([await call(get), await call((scanner) => scanner.json("/a", { body: 1, readOnly: true }))]).to.deep.equal(
        ["yes", "yes"],
      );
      expect(seen).to.deep.equal(["GET https://scanner.invalid/ ", "POST https://scanner.invalid/a 1"]);
    });

    it("doesn't cause an outage by throwing", async () => {
      const { review } = await startCaller(() => expect.fail("unexpected call"));
      expect((await review(get)).errors[0]).to.include({ code: "GW_PLUGIN_ERROR" });
    });
  });
});
