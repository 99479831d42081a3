import type { IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";
import cors from "@koa/cors";
import { Router } from "@koa/router";
import express from "express";
import Koa from "koa";
import bodyParser from "koa-bodyparser";
import Koa3 from "koa3";
import { createServer } from "../../src/server/create-server.ts";
import { createWebhooks } from "../../src/server/create-webhooks.ts";

interface User {
  user: { name: string };
}

const { koaMiddleware } = await createWebhooks({ webhooks: {} });
new Koa().use(koaMiddleware);
new Koa<User, { tenant: string }>().use(koaMiddleware);
new Router().use(koaMiddleware);
new Koa3().use(cors()).use(koaMiddleware).use(bodyParser());
new Koa3<User, { tenant: string }>().use(koaMiddleware);
export const mounted: [Koa.Middleware, Koa3.Middleware] = [koaMiddleware, koaMiddleware];
// @ts-expect-error: Express needs nodeHandler
express().use(koaMiddleware);

declare const forKoa4: Koa.Middleware;
declare const forKoa3: Koa3.Middleware;
declare const extendedForKoa4: Koa.Middleware<User, { tenant: string }>;
declare const extendedForKoa3: Koa3.Middleware<User, { tenant: string }>;
declare const forExpress: express.RequestHandler;

await createServer({
  webhooks: {},
  middleware: [
    forKoa4,
    forKoa3,
    extendedForKoa4,
    extendedForKoa3,
    new Router().routes(),
    // The types of these two import @types/koa, and the second one adds members to its request.
    cors(),
    bodyParser(),
    (ctx: Koa.Context, next: Koa.Next) => (ctx.path === "/" ? undefined : next()),
    (ctx: Koa3.Context, next: Koa3.Next) => (ctx.path === "/" ? undefined : next()),
    (ctx, next) => (ctx.path === "/" ? forKoa4(ctx, next) : forKoa3(ctx, next)),
    // Koa 3's types allow all of this, and Koa 4's own don't.
    async (ctx, next) => {
      const request: IncomingMessage = ctx.req;
      ctx.request.rawBody = await text(request);
      ctx["requestId"] = ctx.get("X-Request-Id").trim() + ctx.URL.pathname.length;
      ctx.state.user.name = "admin";
      await next();
      ctx.res.shouldKeepAlive = ctx.length > 0;
    },
    (ctx) => {
      // @ts-expect-error: an inline function's context has types
      ctx.status = "200";
    },
    // @ts-expect-error: Koa passes no third argument
    forExpress,
    // @ts-expect-error: not a function
    "cors",
  ],
});
