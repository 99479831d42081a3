import { mock } from "node:test";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { catchError } from "../../../test/test-authority.ts";
import { until, useServices } from "../../../test/test-service.ts";
import type { JsonOptions } from "../../plugin/service-types.ts";

describe("json() with cacheSeconds", () => {
  const { startService, startCaller, skip } = useServices();
  afterEach(() => mock.timers.reset());

  async function start() {
    const service = await startService();
    const caller = await startCaller(service.settings);
    const get = (path = "/", options: JsonOptions<never> = {}) =>
      caller.call((scanner) => scanner.json(path, { cacheSeconds: 60, ...options }));
    return { service, get, ...caller };
  }

  it("reuses an answer for as long as each caller allows, and only on request", async () => {
    const { get } = await start();
    await get();
    skip(30_000);
    expect(await get("/", { cacheSeconds: 600 })).to.deep.equal({ count: 1 });
    expect(await get("/", { cacheSeconds: 0 })).to.deep.equal({ count: 2 });
    expect(await get("/", { cacheSeconds: 20 })).to.deep.equal({ count: 3 });
    skip(60_000);
    expect(await get()).to.deep.equal({ count: 4 });
  });

  it("never mixes the answers to different requests, whether they're concurrent or cached", async () => {
    const { service, get } = await start();
    service.answer = (response, { method, url, headers, body }) =>
      response.end(JSON.stringify([method, url, headers["x-user"], body].join(" ")));
    const getAll = () =>
      Promise.all([
        get("/a"),
        get("/b"),
        get("/a", { query: { user: "alice" } }),
        get("/a", { query: { user: "bob" } }),
        get("/a", { headers: { "x-user": "alice" } }),
        get("/a", { headers: new Headers({ "x-user": "bob" }) }),
        get("/a", { readOnly: true, body: "alice" }),
        get("/a", { readOnly: true, body: "bob" }),
        get("/a", { readOnly: true, body: "bob", method: "QUERY" }),
      ]);
    const answers = await getAll();
    expect(new Set(answers).size).to.equal(9);
    expect(await getAll()).to.deep.equal(answers);
    expect(service.received).to.have.length(9);
  });

  it("sends one request for concurrent callers, and gives each its own object", async () => {
    const { service, get } = await start();
    const [first, second] = await Promise.all([get(), get()]);
    Object.assign(first as object, { count: 9 });
    expect([second, await get()]).to.deep.equal([{ count: 1 }, { count: 1 }]);
    expect(service.received).to.have.length(1);
  });

  it("gives each concurrent caller its own error", async () => {
    const { service, get } = await start();
    service.answer = (response) => response.writeHead(503).end();
    const [first, second] = await Promise.all([catchError(get), catchError(get)]);
    first.message += " for alice";
    expect(second).to.include({ message: 'service "scanner" answered 503', status: 503, isOutage: true });
    expect(service.received).to.have.length(1);
  });

  it("keeps no error and no 404, and then forgets the older answer", async () => {
    const { service, get } = await start();
    const statuses = [503, 404, 200, 404, 200];
    service.answer = (response) => response.writeHead(statuses.shift() ?? 0).end(String(service.received.length));
    const options = { acceptStatuses: [404] };
    await catchError(get);
    expect([await get("/", options), await get(), await get()]).to.deep.equal([2, 3, 3]);
    skip(2_000);
    expect([await get("/", { ...options, cacheSeconds: 1 }), await get()]).to.deep.equal([4, 5]);
  });

  it("checks a hit with the caller's schema, and asks again after a wrong answer", async () => {
    const { get } = await start();
    const schema = { properties: { count: { minimum: 2 } } } as never;
    await catchError(() => get("/", { schema }));
    expect([await get("/", { schema }), await get()]).to.deep.equal([{ count: 2 }, { count: 2 }]);
  });

  it("holds 8 MiB, and drops the least recently used answers", async () => {
    const { service, get } = await start();
    service.answer = (response, { url }) => response.end("1".padEnd((url.endsWith("huge") ? 9 : 3) * 2 ** 20));
    for (const path of ["/a", "/b", "/a", "/c", "/huge", "/huge", "/a", "/c", "/b"]) await get(path);
    expect(service.received.map(({ url }) => url.slice(5)).join(" ")).to.equal("a b c huge huge b");
  });

  it("counts the size of requests too", async () => {
    const { get } = await start();
    const post = () => get("/", { readOnly: true, body: "a".repeat(2 ** 23) });
    expect([await post(), await post()]).to.deep.equal([{ count: 1 }, { count: 2 }]);
  });

  describe("if the service is slow", () => {
    /** Starts calls that time out after the service has received them. */
    async function giveUp({ service, get }: Awaited<ReturnType<typeof start>>, paths: string[]) {
      const expected = service.received.length + paths.length;
      mock.timers.enable({ apis: ["setTimeout"] });
      const errors = paths.map((path) => catchError(() => get(path)));
      await until(() => service.received.length === expected);
      mock.timers.tick(19_751);
      for (const error of await Promise.all(errors)) expect(error).to.include({ isOutage: true });
    }

    it("fills the cache after the review has timed out", async () => {
      const started = await start();
      const owed = started.service.hang();
      await giveUp(started, ["/"]);
      owed[0]?.writeHead(200, { connection: "close" }).end('"late"');
      await until(async () => (await started.service.countConnections()) === 0);
      expect(await started.get()).to.equal("late");
    });

    it("starts again once a caller has given up, and keeps the newer answer", async () => {
      const started = await start();
      const owed = started.service.hang();
      await giveUp(started, ["/"]);
      started.service.answer = (response) => response.writeHead(200, { connection: "close" }).end('"new"');
      expect(await started.get()).to.equal("new");
      owed[0]?.writeHead(200, { connection: "close" }).end('"old"');
      await until(async () => (await started.service.countConnections()) === 0);
      expect(await started.get()).to.equal("new");
    });

    it("lets 32 calls outlive their reviews, for 30 s at most", async () => {
      const started = await start();
      started.service.hang();
      await giveUp(
        started,
        Array.from({ length: 40 }, (_, index) => `/${index}`),
      );
      await until(async () => (await started.service.countConnections()) === 32);
      mock.timers.tick(10_250);
      await until(async () => (await started.service.countConnections()) === 0);
    });

    it("ends a shared call when the server closes, without a retry", async () => {
      const { service, get, pipeline } = await start();
      service.hang();
      const error = catchError(get);
      await until(() => service.received.length === 1);
      await pipeline.close();
      expect((await error).message).to.include("cannot be reached");
      expect(service.received).to.have.length(1);
    });
  });
});
