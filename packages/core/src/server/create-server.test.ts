import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { type AddressInfo, createServer as createTcpServer } from "node:net";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createReview, plugin } from "../../test/reviews.ts";
import { certificateFolder, until, useServers, WEBHOOK } from "../../test/servers.ts";
import { ConfigurationError } from "../diagnostics/errors.ts";
import { createServer } from "./create-server.ts";
import type { ServerOptions } from "./options.ts";

const PATH = `/validate/${WEBHOOK}`;
const allow = plugin("allow", { validate() {} });

async function getRejection(options: Partial<ServerOptions>): Promise<Error & { code?: string }> {
  const given = {
    webhooks: { [WEBHOOK]: { plugins: [allow] } },
    port: 0,
    host: "127.0.0.1",
    log: "silent" as const,
    ...options,
  };
  try {
    const server = await createServer(given);
    await Promise.all([server.close(), server.close()]);
  } catch (error) {
    return error as Error;
  }
  throw new Error("it started");
}

const countListeners = () => process.getActiveResourcesInfo().filter((type) => type === "TCPServerWrap").length;

describe("createServer(options): Promise<Server>", () => {
  const start = useServers();

  it("exposes its URL, endpoints and CA file", async () => {
    const both = plugin("both", { mutate() {}, validate() {} });
    const { server } = await start([both], { host: "127.0.0.1" });
    expect(server.url).to.equal(`https://127.0.0.1:${server.port}`);
    expect(server.metricsPort).to.be.a("number").and.not.equal(server.port);
    expect(server.endpoints.map(({ path }) => path)).to.deep.equal([`/mutate/${WEBHOOK}`, PATH]);
    expect(await readFile(server.caFile as string, "utf8")).to.match(/^-----BEGIN CERTIFICATE/);
  });

  it("returns a usable URL for wildcard and IPv6 addresses", async () => {
    const getUrl = async (host: string | undefined) => (await start([allow], { host } as never)).server.url;
    expect(await getUrl("0.0.0.0")).to.match(/^https:\/\/127\.0\.0\.1:\d+$/);
    expect(await getUrl("::1")).to.match(/^https:\/\/\[::1\]:\d+$/);
  });

  it("calls aroundReview for each review", async () => {
    const seen: string[] = [];
    const server = await start([allow], {
      aroundReview: async ({ endpoint, request }, next) => {
        seen.push(`${endpoint.phase} ${request.uid}`);
        return next();
      },
    });
    await server.review(PATH, createReview({ uid: "u1" }));
    expect(seen).to.deep.equal(["validate u1"]);
  });

  it("returns 500 and logs the error if aroundReview throws", async () => {
    const around = () => Promise.reject(new Error("no tracer"));
    const server = await start([allow], { aroundReview: around });
    const headers = { "Content-Type": "application/json" };
    const response = await server.call(PATH, { method: "POST", headers, body: createReview() });
    expect(response).to.include({ status: 500, body: "internal error" });
    expect(server.log.written().map(({ message }) => message)).to.deep.equal(["internal error"]);
  });

  it("keeps idle connections for longer than kube-apiserver does", async () => {
    const server = await start([allow]);
    const response = await server.call("/healthz", { headers: { Connection: "keep-alive" } });
    expect(response.headers["keep-alive"]).to.equal("timeout=100");
  });

  it("rejects an invalid configuration before it calls any setup()", async () => {
    const untouched = plugin("untouched", {
      validate() {},
      setup: () => expect.fail("was set up"),
    });
    const webhooks = { [WEBHOOK]: { plugins: [untouched] } };
    const wrong: Record<string, [options: object, pointers: string[]]> = {
      "a webhook's name": [{ webhooks: { short: webhooks[WEBHOOK] } }, ["/webhooks/short"]],
      "no webhooks": [{ webhooks: undefined }, ["/webhooks"]],
      "a middleware that is not a function": [{ webhooks, middleware: ["log"] }, ["/middleware/0"]],
      "an unknown key, and a bad number": [{ webhooks, prot: 1, port: 1.5 }, ["/prot", "/port"]],
    };
    for (const [what, [options, pointers]] of Object.entries(wrong)) {
      const error = await getRejection(options);
      expect(error, what).to.be.instanceOf(ConfigurationError);
      expect((error as ConfigurationError).issues.map(({ pointer }) => pointer)).to.deep.equal(pointers);
    }
  });

  it("closes its plugins and listeners if a port is in use", async () => {
    const other = createTcpServer().listen(0, "127.0.0.1");
    await once(other, "listening");
    const { port } = other.address() as AddressInfo;
    const tls = { development: { folder: await certificateFolder() } };
    const before = countListeners();
    for (const taken of [{ port }, { metrics: { port, host: "127.0.0.1" } }]) {
      const events: string[] = [];
      const testPlugin = plugin("one", {
        validate() {},
        setup: () => events.push("set up"),
        close: () => events.push("closed"),
      });
      const error = await getRejection({
        tls,
        webhooks: { [WEBHOOK]: { plugins: [testPlugin] } },
        ...taken,
      });
      expect(error.code).to.equal("GW_LISTEN");
      expect(events).to.deep.equal(["set up", "closed"]);
      await until("the listeners are closed", () => countListeners() === before);
    }
    other.close();
  });

  for (const ending of ["a block", "a block that throws", "a block that calls close()"]) {
    it(`closes its plugins and listeners once with await using, after ${ending}`, async () => {
      const events: string[] = [];
      const testPlugin = plugin("one", { validate() {}, close: () => events.push("closed") });
      const failure = new Error("failed");
      const before = countListeners();
      async function run(): Promise<void> {
        await using server = await createServer({
          webhooks: { [WEBHOOK]: { plugins: [testPlugin] } },
          port: 0,
          host: "127.0.0.1",
          log: "silent",
          tls: { development: { folder: await certificateFolder() } },
          shutdown: { gracePeriodSeconds: 0 },
        });
        expect(countListeners()).to.equal(before + 1);
        expect(events).to.be.empty;
        if (ending === "a block that throws") throw failure;
        if (ending === "a block that calls close()") await server.close();
      }
      expect(await run().catch((e: unknown) => e)).to.equal(ending === "a block that throws" ? failure : undefined);
      expect(events).to.deep.equal(["closed"]);
      await until("the listener is closed", () => countListeners() === before);
    });
  }

  it("closes the plugins if there is no certificate", async () => {
    const events: string[] = [];
    const testPlugin = plugin("one", { validate() {}, close: () => events.push("closed") });
    const error = await getRejection({
      webhooks: { [WEBHOOK]: { plugins: [testPlugin] } },
      tls: { files: { cert: "/no/such/tls.crt", key: "/no/such/tls.key" } },
    });
    expect(error.code).to.equal("GW_CERTIFICATE");
    expect(events).to.deep.equal(["closed"]);
  });
});
