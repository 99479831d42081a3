import { once } from "node:events";
import { Agent } from "node:https";
import cors from "@koa/cors";
import { expect } from "chai";
import type { Middleware } from "koa";
import bodyParser from "koa-bodyparser";
import { beforeEach, describe, it } from "mocha";
import { createReview, plugin, podRequest } from "../../test/reviews.ts";
import { type Call, type HttpResponse, post, readAll, useServers, WEBHOOK } from "../../test/servers.ts";
import { stopClock } from "../../test/stopped-clock.ts";
import type { AdmissionResponse } from "../k8s/admission-review.ts";
import { parseTimeout } from "./route-runner.ts";

const PATH = `/validate/${WEBHOOK}`;
const JSON_TYPE = { "Content-Type": "application/json" };
const allow = plugin("allow", { validate() {} });

describe("createHttpHandler(options): HttpHandler", () => {
  const start = useServers();
  beforeEach(() => void stopClock());

  /** Starts a server that allows everything, and returns the response to one call. */
  async function getResponse(path: string, call: Call = {}): Promise<HttpResponse> {
    return (await start([allow])).call(path, call);
  }

  for (const apiVersion of ["admission.k8s.io/v1", "admission.k8s.io/v1beta1"] as const) {
    it(`responds to a review of ${apiVersion} in the same version`, async () => {
      const body = createReview({ uid: "the-uid" }, apiVersion);
      const response = await getResponse(`${PATH}?timeout=10s`, {
        method: "POST",
        headers: JSON_TYPE,
        body,
      });
      expect(response.status).to.equal(200);
      expect(response.headers).to.deep.include({
        "content-type": "application/json",
        "content-length": String(response.body.length),
      });
      expect(JSON.parse(response.body)).to.deep.equal({
        apiVersion,
        kind: "AdmissionReview",
        response: { uid: "the-uid", allowed: true },
      });
    });
  }

  it("returns 500 with the plugin's name and the uid, but not the cause, if a plugin throws", async () => {
    const broken = plugin("broken", {
      validate: () => {
        throw new Error("password=hunter2");
      },
    });
    const server = await start([broken, allow]);
    const response = await server.call(PATH, {
      method: "POST",
      headers: JSON_TYPE,
      body: createReview(),
    });
    expect(response.status).to.equal(500);
    expect(response.headers["content-type"]).to.equal("text/plain; charset=utf-8");
    expect(response.body).to.equal(`plugin "broken" failed (GW_PLUGIN_ERROR): CREATE pods, review ${podRequest().uid}`);
  });

  const big = Buffer.alloc(2_000, 0x20);
  const rejections: Record<string, [path: string, call: Call, status: number, body: string]> = {
    "another method": [PATH, { method: "GET" }, 405, "GET is not allowed: send an AdmissionReview with POST"],
    "a POST of /healthz": ["/healthz", { method: "POST" }, 405, "Method Not Allowed"],
    "another path": [
      "/validate/other.example.com",
      { method: "POST" },
      404,
      "there is no webhook at /validate/other.example.com",
    ],
    "a path in upper case": [PATH.toUpperCase(), {}, 404, `there is no webhook at ${PATH.toUpperCase()}`],
    "a path with a trailing slash": [`${PATH}/`, {}, 404, `there is no webhook at ${PATH}/`],
    // Middleware may compare the path, so no other spelling may reach a webhook.
    "a path with an encoded letter": [
      "/%76alidate/pods.example.com",
      {},
      404,
      "there is no webhook at /%76alidate/pods.example.com",
    ],
    "a path with invalid percent-encoding": ["/%zz/%", {}, 404, "there is no webhook at /%zz/%"],
    "another content type": [
      PATH,
      { method: "POST", headers: { "Content-Type": "application/yaml" }, body: "{}" },
      415,
      "the content type must be application/json",
    ],
    "a compressed body": [
      PATH,
      { method: "POST", headers: { ...JSON_TYPE, "Content-Encoding": "gzip" }, body: "{}" },
      415,
      "the body is compressed: send it without compression",
    ],
    "a body above the limit": [
      PATH,
      { method: "POST", headers: JSON_TYPE, body: big },
      413,
      "the body is larger than 1999 bytes",
    ],
    "a review without an operation": [
      PATH,
      { method: "POST", headers: JSON_TYPE, body: createReview({ operation: undefined as never }) },
      400,
      "invalid AdmissionReview: request.operation is required",
    ],
    "no body": [PATH, { method: "POST", headers: JSON_TYPE }, 400, "the body is not JSON"],
  };
  for (const [what, [path, call, status, body]] of Object.entries(rejections)) {
    it(`returns ${status} to ${what}, and 200 to the next request`, async () => {
      const server = await start([allow], { maxRequestBytes: 1_999 });
      const agent = new Agent({ keepAlive: true, maxSockets: 1 });
      try {
        const response = await server.call(path, { ...call, agent });
        expect(response).to.include({ status, body });
        expect(response.headers["content-type"]).to.equal("text/plain; charset=utf-8");
        if (status === 405) {
          expect(response.headers["allow"]).to.equal(path === "/healthz" ? "HEAD, GET" : "POST");
        }
        const next = { method: "POST", headers: JSON_TYPE, body: createReview(), agent };
        expect((await server.call(PATH, next)).status).to.equal(200);
      } finally {
        agent.destroy();
      }
      expect(server.log.written()).to.deep.equal([]);
    });
  }

  it("accepts a body in chunks, without a Content-Length", async () => {
    const server = await start([allow], { maxRequestBytes: 2_000 });
    const review = createReview();
    const send = (body: string[]) => server.call(PATH, { method: "POST", headers: JSON_TYPE, body });
    expect((await send([review.slice(0, 7), review.slice(7)])).status).to.equal(200);
    expect((await send([review, " ".repeat(2_000)])).status).to.equal(413);
  });

  it("closes a connection that pipelines requests, or whose rejected body is incomplete", async () => {
    const server = await start([allow]);
    const pipelining = await server.connect();
    pipelining.write(post(PATH, createReview()).repeat(2));
    expect(await readAll(pipelining)).not.to.match(/ 200 OK[^]* 200 OK/);
    const endless = await server.connect();
    endless.write(`PUT ${PATH} HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n1\r\n{\r\n`);
    expect(await readAll(endless)).to.match(/^HTTP\/1.1 405 /);
    const next = { method: "POST", headers: JSON_TYPE, body: createReview() };
    expect((await server.call(PATH, next)).status).to.equal(200);
  });

  describe("with the user's middleware", () => {
    const review: Call = { method: "POST", headers: JSON_TYPE, body: createReview() };

    it("runs the middleware before each request, which can handle its own routes", async () => {
      const seen: string[] = [];
      const log: Middleware = async (ctx, next) => {
        ctx.set("X-Request-Id", "7");
        await next();
        seen.push(`${ctx.method} ${ctx.path} ${ctx.status}`);
      };
      const version: Middleware = (ctx, next) => {
        if (ctx.path !== "/version") return next();
        ctx.body = { version: "1.2.3" };
        return undefined;
      };
      const { call } = await start([allow], { middleware: [log, version] });
      const response = await call(PATH, review);
      expect(response.status).to.equal(200);
      expect(response.headers["x-request-id"]).to.equal("7");
      expect((await call("/version")).body).to.equal('{"version":"1.2.3"}');
      for (const path of ["/healthz", "/nowhere", PATH]) await call(path);
      expect(seen).to.deep.equal([
        `POST ${PATH} 200`,
        "GET /version 200",
        "GET /healthz 200",
        "GET /nowhere 404",
        `GET ${PATH} 405`,
      ]);
    });

    it("lets the middleware read and change the response to a review after next()", async () => {
      const change: Middleware = async (ctx, next) => {
        await next();
        const { response } = ctx.body as { response: AdmissionResponse };
        ctx.set("X-Seen", `${ctx.status} ${Reflect.get(ctx, "routerPath")} ${response.allowed}`);
        response.warnings = ["geändert"];
      };
      const { call } = await start([allow], { middleware: [change] });
      const response = await call(PATH, review);
      expect(response.headers["x-seen"]).to.equal(`200 ${PATH} true`);
      expect(JSON.parse(response.body).response.warnings).to.deep.equal(["geändert"]);
    });

    it("runs libraries that were written for Koa 3", async () => {
      const server = await start([allow], { middleware: [cors({ origin: "https://example.com" }), bodyParser()] });
      const response = await server.call(PATH, { method: "POST", headers: JSON_TYPE, body: createReview() });
      expect(response.headers).to.include({ "access-control-allow-origin": "https://example.com" });
      expect(JSON.parse(response.body)).to.have.nested.property("response.allowed", true);
    });

    it("serializes a response once", async () => {
      const { stringify } = JSON;
      const server = await start([allow]);
      let count = 0;
      JSON.stringify = (value: { response?: unknown } | undefined) => {
        if (value?.response !== undefined) count++;
        return stringify(value);
      };
      try {
        expect((await server.call(PATH, review)).status).to.equal(200);
      } finally {
        JSON.stringify = stringify;
      }
      expect(count).to.equal(1);
    });

    it("lets the middleware read and change an error after next()", async () => {
      const change: Middleware = async (ctx, next) => {
        await next();
        ctx.body = { status: ctx.status, text: ctx.body };
        ctx.status = 503;
      };
      const broken = plugin("broken", { validate: () => Promise.reject(new Error("broken")) });
      const { call } = await start([broken], { middleware: [change] });
      const failed = await call(PATH, review);
      expect(failed.status).to.equal(503);
      expect(failed.body).to.match(/^\{"status":500,"text":"plugin .*GW_PLUGIN_ERROR/);
      const rejected = await call(PATH, { ...review, body: "{" });
      expect(rejected).to.include({
        status: 503,
        body: '{"status":400,"text":"the body is not JSON"}',
      });
    });

    for (const moment of ["before", "after"]) {
      it(`sets status 499 if the client aborts its upload ${moment} next()`, async () => {
        const entered = Promise.withResolvers<void>();
        const seen = Promise.withResolvers<number>();
        const log: Middleware = async (ctx, next) => {
          entered.resolve();
          if (moment === "before") await once(ctx.res, "close");
          await next();
          seen.resolve(ctx.status);
        };
        const server = await start([allow], { middleware: [log] });
        const connection = await server.connect();
        connection.write(post(PATH, createReview()).slice(0, -100));
        await entered.promise;
        connection.reset();
        expect(await seen.promise).to.equal(499);
      });
    }

    it("returns 500 and logs an error of the middleware, but returns a thrown 401 without logging", async () => {
      const throws: Middleware = async (ctx, next) => {
        if (ctx.query["at"] === "before") throw new Error("before");
        if (ctx.query["at"] === "access") ctx.throw(401, "who are you?");
        await next();
        if (ctx.query["at"] === "after") throw new Error("after");
      };
      const { call, log } = await start([allow], { middleware: [throws] });
      expect(await call(`${PATH}?at=before`, review)).to.include({
        status: 500,
        body: "Internal Server Error",
      });
      expect((await call(`${PATH}?at=after`, review)).status).to.equal(500);
      expect(await call(`${PATH}?at=access`, review)).to.include({
        status: 401,
        body: "who are you?",
      });
      const errors = log.written().map(({ err }) => (err as Error).message);
      expect(errors).to.deep.equal(["before", "after"]);
    });
  });

  it("counts responses toward the memory limit for bodies", async () => {
    const verbose = plugin("verbose", {
      validate(_, { deny }) {
        for (const letter of "abc") deny(letter.repeat(4_000));
      },
    });
    const server = await start([verbose], { maxRequestBytes: 2_000 });
    const client = await server.connect();
    client.write(post(PATH, createReview(), "Connection: close\r\n"));
    expect(await readAll(client)).to.match(/^HTTP\/1.1 503 .*use too much memory$/s);
    expect(JSON.stringify(server.log.written())).to.include("use too much memory");
  });

  it("returns 413 for bodies of more than 20 MiB by default", async () => {
    const server = await start([allow]);
    const padded = (bytes: number) => createReview().padEnd(bytes, " ");
    const limit = 20 * 1024 * 1024;
    expect((await server.review(PATH, padded(limit))).allowed).to.equal(true);
    // Send only the head, because a client that is still sending can miss the response.
    const connection = await server.connect();
    connection.write(post(PATH, padded(limit + 1)).slice(0, -(limit + 1)));
    expect(await readAll(connection)).to.match(/^HTTP\/1.1 413 /);
  });

  it("handles probes with GET and HEAD, also with a query", async () => {
    const server = await start([allow]);
    for (const path of ["/healthz", "/readyz", "/readyz?verbose"]) {
      expect(await server.call(path)).to.include({ status: 200, body: "ok" });
      expect(await server.call(path, { method: "HEAD" })).to.include({ status: 200, body: "" });
    }
  });

  it("returns 503 to /readyz, with the plugins that are not ready, and 200 to /healthz", async () => {
    let isReady = false;
    const testPlugin = plugin("one", { validate() {}, ready: () => isReady });
    const hangs = plugin("hangs", { validate() {}, ready: () => isReady || new Promise(() => {}) });
    const server = await start([testPlugin, hangs]);
    const body = "not ready: plugin one, plugin hangs";
    expect(await server.call("/readyz")).to.include({ status: 503, body });
    expect((await server.call("/healthz")).status).to.equal(200);
    isReady = true;
    // The plugin that hangs is not asked again, because it never responds.
    expect((await server.call("/readyz")).body).to.equal("not ready: plugin hangs");
  });

  it("keeps serving after a client sends invalid HTTP or TLS", async () => {
    const server = await start([allow]);
    const http = await server.connect();
    http.write("\u0000\u0001 garbage\r\n\r\n");
    expect(await readAll(http)).to.match(/^HTTP\/1\.1 400 /);
    const tls = await server.connectTcp();
    tls.write("GET / HTTP/1.1\r\n\r\n");
    await once(tls.resume(), "close");
    expect((await server.review(PATH, createReview())).allowed).to.equal(true);
    expect(server.log.written()).to.deep.equal([]);
  });
});

describe("parseTimeout(url): number", () => {
  it("subtracts a margin of 10%, up to 500 ms", () => {
    expect(parseTimeout("/a?timeout=10s")).to.equal(9_500);
    expect(parseTimeout("/a?timeout=1s")).to.equal(900);
    expect(parseTimeout("/a?b=c&timeout=2s&d")).to.equal(1_800);
  });

  it("uses the API server's default of 10 s without a valid timeout in the URL", () => {
    for (const url of ["/a", "/a?timeout=soon", "/a?other=1s"]) {
      expect(parseTimeout(url)).to.equal(9_500);
    }
  });
});
