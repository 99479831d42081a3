import { once } from "node:events";
import { createServer, type RequestListener, type Server } from "node:http";

import type { AddressInfo } from "node:net";
import { expect } from "chai";
import express from "express";
import fastify from "fastify";
import Koa from "koa";
import bodyParser from "koa-bodyparser";
import Koa3 from "koa3";
import { afterEach, describe, it } from "mocha";
import { createRecordingLogger } from "../../test/log-recorder.ts";
import { createReview, plugin, podRequest } from "../../test/reviews.ts";
import { getPlain, WEBHOOK } from "../../test/servers.ts";
import { ConfigurationError } from "../diagnostics/errors.ts";
import { silentLogger } from "../diagnostics/logger.ts";
import { getWatchdog } from "../features/guards/watchdog.ts";
import { definePlugin, type Plugin } from "../plugin/define-plugin.ts";
import { type CreateWebhooksOptions, createWebhooks, type Webhooks } from "./create-webhooks.ts";

const PATH = `/validate/${WEBHOOK}`;
const deny = plugin("deny", { validate: (_request, context) => context.deny("no") });

/** Application with the webhooks and its own route `GET /hello`. */
type Host = (webhooks: Webhooks) => Promise<RequestListener> | RequestListener;

const KOA_VERSIONS = { "Koa 3": Koa3 as unknown as typeof Koa, "Koa 4": Koa };

/** Returns a Koa application that runs `earlier` before the webhooks. */
function inKoa(Application: typeof Koa, ...earlier: Koa.Middleware[]): Host {
  return ({ koaMiddleware }) => {
    const app = new Application();
    for (const middleware of [...earlier, koaMiddleware]) app.use(middleware);
    app.use((ctx) => {
      if (ctx.path === "/hello") ctx.body = "hello";
    });
    const callback = app.callback();
    return (request, response) => void callback(request, response);
  };
}

const hosts: Record<string, Host> = {
  "Koa 3": inKoa(KOA_VERSIONS["Koa 3"]),
  "Koa 4": inKoa(KOA_VERSIONS["Koa 4"]),
  express({ nodeHandler }) {
    const app = express();
    app.use(nodeHandler);
    app.use(express.json());
    app.get("/hello", (_request, response) => void response.send("hello"));
    return app;
  },
  async fastify({ nodeHandler }) {
    const app = fastify();
    app.addHook("onRequest", ({ raw }, reply, next) => nodeHandler(raw, reply.raw, next));
    app.get("/hello", () => "hello");
    await app.ready();
    return app.routing;
  },
  "node:http": ({ nodeHandler }) => {
    return (request, response) =>
      nodeHandler(request, response, () => {
        response.statusCode = request.url === "/hello" ? 200 : 404;
        response.end("hello");
      });
  },
};

describe("createWebhooks(options): Promise<Webhooks>", () => {
  const opened: { close(): unknown }[] = [];
  afterEach(async () => {
    for (const resource of opened.splice(0).toReversed()) await resource.close();
  });

  async function open(
    plugins: readonly Plugin[] = [deny],
    options: Partial<CreateWebhooksOptions> = {},
  ): Promise<Webhooks> {
    const log = createRecordingLogger();
    const webhooks = await createWebhooks({
      webhooks: { [WEBHOOK]: { plugins } },
      log,
      ...options,
    });
    opened.push(webhooks);
    return webhooks;
  }

  async function listen(listener: RequestListener): Promise<{ url: string; port: number }> {
    const server: Server = createServer(listener).listen(0, "127.0.0.1");
    await once(server, "listening");
    opened.push({
      close: () => {
        server.closeAllConnections();
        server.close();
      },
    });
    const { port } = server.address() as AddressInfo;
    return { url: `http://127.0.0.1:${port}`, port };
  }

  async function send(url: string, body = createReview(), type = "application/json") {
    const response = await fetch(url, { method: "POST", headers: { "Content-Type": type }, body });
    return { status: response.status, body: await response.text() };
  }

  it("doesn't start the watchdog, and rejects its option", async () => {
    await open();
    expect(getWatchdog(silentLogger)).to.equal(undefined);
    const error = await open([deny], { watchdog: true } as never).catch(String);
    expect(error).to.include("/watchdog: is only an option of serve() and createServer()");
  });

  for (const [name, host] of Object.entries(hosts)) {
    it(`handles reviews in ${name}, and leaves other paths to the application`, async () => {
      const { url } = await listen(await host(await open()));
      const response = await send(`${url}${PATH}?timeout=10s`);
      expect(response.status).to.equal(200);
      expect(JSON.parse(response.body)).to.have.nested.property("response.status.message", "no");
      expect(await (await fetch(`${url}/hello`)).text()).to.equal("hello");
      expect((await fetch(`${url}/healthz`)).status).to.equal(404);
      expect((await send(`${url}/validate/other.example.com`)).status).to.equal(404);
    });
  }

  it("treats an Eviction with deleteOptions.dryRun as a dry run in review(), too", async () => {
    const reporting = definePlugin({
      name: "reporting",
      validate: { on: { "v1/pods/eviction": ["CREATE"] }, handle: ({ dryRun }, { warn }) => warn(String(dryRun)) },
    });
    const request = podRequest({ subResource: "eviction", object: { deleteOptions: { dryRun: ["All"] } } });
    const webhooks = await open([reporting()]);
    expect((await webhooks.review(PATH, request)).warnings).to.deep.equal(["true"]);
    expect(request.dryRun).to.equal(false);
  });

  it("applies the same limits, error handling and metrics as a standalone server", async () => {
    const options = { maxRequestBytes: 1_999, metrics: { port: 0, host: "127.0.0.1" } };
    const broken = plugin("broken", { validate: () => Promise.reject(new Error("broken")) });
    const webhooks = await open([broken], options);
    const { url } = await listen(webhooks.nodeHandler);
    expect((await send(url + PATH)).body).to.match(/^plugin "broken" .*GW_PLUGIN_ERROR/);
    expect((await send(url + PATH, " ".repeat(2_000))).status).to.equal(413);
    const metrics = await getPlain(`http://127.0.0.1:${webhooks.metricsPort}/metrics`);
    expect(metrics.body).to.match(/gatewright_bad_requests_total\{status="413"\} 1/);
  });

  it("leaves the process and its built-ins as they are", async () => {
    const { emit, exit } = process;
    const listeners = () => process.eventNames().map((name) => process.listenerCount(name));
    const before = listeners();
    const { url } = await listen((await open()).nodeHandler);
    await send(url + PATH);
    expect(process).to.include({ emit, exit });
    expect(listeners()).to.deep.equal(before);
    expect([Object.prototype, Array.prototype.push, JSON].some(Object.isFrozen)).to.equal(false);
  });

  it("returns 503 after close()", async () => {
    const webhooks = await open();
    const { url } = await listen(webhooks.nodeHandler);
    expect(await webhooks.notReady()).to.deep.equal([]);
    await webhooks.close();
    expect(await webhooks.notReady()).to.deep.equal(["shutting down"]);
    expect((await send(url + PATH)).status).to.equal(503);
  });

  it("calls onStart after the plugins' setup(), and the returned function before their close()", async () => {
    const events: string[] = [];
    const testPlugin = plugin("one", { validate() {}, close: () => events.push("plugin closed") });
    const webhooks = await open([testPlugin], {
      async onStart({ endpoints }) {
        events.push(...endpoints.map(({ path }) => path));
        return async () => void events.push("stopped");
      },
    });
    expect(events).to.deep.equal([PATH]);
    await webhooks.close();
    expect(events).to.deep.equal([PATH, "stopped", "plugin closed"]);
  });

  for (const ending of ["a block", "a block that throws", "a block that calls close()"]) {
    it(`closes everything once with await using, after ${ending}`, async () => {
      const events: string[] = [];
      const testPlugin = plugin("one", { validate() {}, close: () => events.push("plugin closed") });
      const failure = new Error("failed");
      async function run(): Promise<void> {
        await using webhooks = await createWebhooks({
          webhooks: { [WEBHOOK]: { plugins: [testPlugin] } },
          log: "silent",
          metrics: { port: 0, host: "127.0.0.1" },
          onStart: async () => async () => void events.push("stopped"),
        });
        expect(events).to.be.empty;
        if (ending === "a block that throws") throw failure;
        if (ending === "a block that calls close()") await webhooks.close();
      }
      expect(await run().catch((e: unknown) => e)).to.equal(ending === "a block that throws" ? failure : undefined);
      expect(events).to.deep.equal(["stopped", "plugin closed"]);
    });
  }

  it("responds below the path where Express mounts the webhooks", async () => {
    const { nodeHandler } = await open();
    const { url } = await listen(express().use("/admission", nodeHandler));
    expect((await send(`${url}/admission${PATH}`)).status).to.equal(200);
    expect((await send(url + PATH)).status).to.equal(404);
  });

  it("handles probes without an application", async () => {
    const { nodeHandler } = await open();
    const { url } = await listen(nodeHandler);
    expect((await send(url + PATH)).status).to.equal(200);
    expect(await (await fetch(`${url}/readyz`)).text()).to.equal("ok");
    expect((await fetch(`${url}/nowhere`)).status).to.equal(404);
  });

  for (const [name, Application] of Object.entries(KOA_VERSIONS)) {
    it(`lets the middleware of a ${name} application change the response, and leaves other contexts alone`, async () => {
      const host = inKoa(Application, async (ctx, next) => {
        await next();
        ctx.body = { status: ctx.status, seen: ctx.body, params: Reflect.get(ctx, "params") };
        ctx.status = 202;
      });
      const { url } = await listen(await host(await open()));
      const { status, body } = await send(url + PATH);
      expect(status).to.equal(202);
      expect(JSON.parse(body)).to.nested.include({ status: 200, "seen.response.allowed": false });
      expect((await send(`${url}/validate/email`)).body).to.equal('{"status":404}');
    });
  }

  const readers: Record<string, Host> = {
    "req.rawBody": ({ nodeHandler }) => {
      const parser = express.json({
        verify: (req, _res, rawBody) => Object.assign(req, { rawBody }),
      });
      return express().use(parser, nodeHandler);
    },
    "req.body": ({ nodeHandler }) => express().use(express.raw({ type: "*/*" }), nodeHandler),
    "ctx.request.rawBody of Koa 3": inKoa(KOA_VERSIONS["Koa 3"], bodyParser() as unknown as Koa.Middleware),
    "ctx.request.rawBody of Koa 4": inKoa(KOA_VERSIONS["Koa 4"], bodyParser() as unknown as Koa.Middleware),
  };
  for (const [name, host] of Object.entries(readers)) {
    it(`takes the body from ${name} if the application has read it`, async () => {
      const { url } = await listen(await host(await open([deny], { maxRequestBytes: 1_999 })));
      expect((await send(url + PATH)).body).to.include('"allowed":false');
      expect((await send(url + PATH, createReview().padEnd(2_000))).status).to.equal(413);
      expect((await send(url + PATH, "")).status).to.equal(400);
    });
  }

  it("returns 500 with an explanation if a body parser runs first", async () => {
    const { nodeHandler } = await open();
    const { url } = await listen(express().use(express.json(), nodeHandler));
    expect(await send(url + PATH)).to.deep.equal({
      status: 500,
      body: "a middleware has already read the body: add the webhooks before body parsers",
    });
  });

  it("rejects the options that only a server has", async () => {
    const options = { port: 8443, clientCertificates: { ca: "PEM" } } as Partial<CreateWebhooksOptions>;
    const error = await open([deny], options).catch((e: unknown) => e);
    expect(error).to.be.instanceOf(ConfigurationError);
    const pointers = (error as ConfigurationError).issues.map(({ pointer }) => pointer);
    expect(pointers).to.deep.equal(["/port", "/clientCertificates"]);
  });
});
