import type { IncomingMessage, ServerResponse } from "node:http";
import { Router } from "@koa/router";
import Koa, { type DefaultState, type Middleware, type Next } from "koa";
import { createThrottledErrorLog } from "../diagnostics/logger.ts";
import type { HttpContext } from "./body.ts";
import { countRejection, type Route, RouteRunner, type RouteRunnerOptions } from "./route-runner.ts";

const MAX_LOGGED_PATH_LENGTH = 256;

/** How to handle a request to a path that isn't a configured one. */
export interface ResolvedPath {
  /** The path that middleware gets instead. */
  readonly path: string;
  /** Returns a route that takes precedence over the configured one. It gets the path as middleware has left it. */
  findRoute?(path: string): Route | undefined;
}

export interface HttpHandlerOptions extends RouteRunnerOptions {
  /** The routes of the webhooks and conversions by their URL paths. */
  routes: ReadonlyMap<string, Route>;
  /** Resolves a path that `routes` lacks, such as one that is only known at run time. */
  resolvePath(path: string): ResolvedPath | undefined;
  /** Koa middleware that runs before every request. @default none */
  middleware?: readonly ((ctx: never, next: Next) => unknown)[] | undefined;
  /** Returns why the server is not ready; empty if it is ready. */
  notReady(): Promise<string[]>;
  /** Returns the names of deadlocked plugins, which fail the liveness probe because only a restart can fix them. */
  deadlocked(): string[];
}

/** A request handler for `node:http`, `node:https`, Express or Connect. */
type NodeHandler = (request: IncomingMessage, response: ServerResponse, next?: () => void) => void;

/** Admission request handlers to mount in an application: one for Node.js HTTP servers and one for Koa. */
export interface HttpHandler {
  /**
   * Handles admission requests and calls `next` for other paths. Without `next`, it also serves the health probes and
   * returns 404 for anything else.
   */
  readonly nodeHandler: NodeHandler;
  /**
   * Handles admission requests in Koa 3 or 4, and calls `next` for other paths. Earlier middleware can read and change
   * `ctx.status`, the headers and `ctx.body` after `await next()`.
   */
  readonly koaMiddleware: (ctx: object, next: () => Promise<unknown>) => Promise<unknown>;
}

/** Creates the functions that handle HTTP requests: admission requests, and the probes `/healthz` and `/readyz`. */
export function createHttpHandler(options: HttpHandlerOptions): HttpHandler {
  const { routes, resolvePath, isDraining, sanityCheck, log, middleware = [] } = options;
  const runner = new RouteRunner(options);
  const reviewRouter = new Router<DefaultState, HttpContext>({ sensitive: true, strict: true });
  const resolvedPaths = new WeakMap<IncomingMessage, ResolvedPath>();
  const findResolvedRoute = (ctx: HttpContext) => resolvedPaths.get(ctx.req)?.findRoute?.(ctx.path);
  for (const [path, route] of routes) reviewRouter.all(path, (ctx) => runner.run(ctx, findResolvedRoute(ctx) ?? route));
  const koaMiddleware = reviewRouter.routes() as HttpHandler["koaMiddleware"];
  const probeRouter = createProbeRouter(options);
  const logUnknownPath = createThrottledErrorLog(log, "warn");
  const app = new Koa<DefaultState, HttpContext>();
  app.on("error", (error, ctx) => {
    // A review can also fail while Koa serializes its response.
    sanityCheck?.();
    // Don't log client errors and disconnects, which Koa also reports here.
    if (error.expose !== true && error !== ctx?.req.socket.errored) log.error({ err: error }, "internal error");
  });
  app.use(async ({ res }, next) => {
    try {
      await next();
    } finally {
      // Check this last, because shutdown can begin while a middleware is waiting.
      if (isDraining()) res.shouldKeepAlive = false;
    }
  });
  for (const handler of middleware) app.use(handler as Middleware);
  app.use(koaMiddleware);
  app.use((ctx, next) => {
    const route = findResolvedRoute(ctx);
    return route === undefined ? next() : runner.run(ctx, route);
  });
  app.use(async (ctx, next) => {
    await next();
    if (ctx.status !== 404) return;
    // Set the status explicitly, or Koa would change its default 404 to 200 when we set the body.
    ctx.status = 404;
    const message = `there is no webhook at ${ctx.path}`;
    ctx.body = message;
    countRejection(options, 404, message);
    // Only warn about requests that look like a review, not about probes and scanners.
    if (ctx.method !== "POST" || !ctx.is("json")) return;
    logUnknownPath(
      { path: ctx.path.slice(0, MAX_LOGGED_PATH_LENGTH), paths: [...routes.keys()] },
      "received a review at an unknown path; correct the registration, or set the webhook's paths",
    );
  });
  app.use(probeRouter.routes()).use(probeRouter.allowedMethods());
  const handleWithKoa = app.callback();
  return {
    koaMiddleware,
    nodeHandler(request, response, next) {
      const path = getPath(request);
      if (!routes.has(path)) {
        if (next !== undefined) return next();
        const resolved = resolvePath(path);
        if (resolved !== undefined) {
          // Change the URL before Koa reads it, so that middleware gets the configured path, which it may compare.
          request.url = resolved.path + request.url?.slice(path.length);
          resolvedPaths.set(request, resolved);
        }
      }
      void handleWithKoa(request, response);
    },
  };
}

function createProbeRouter({ notReady, deadlocked, sanityCheck, log }: HttpHandlerOptions): Router {
  const logError = createThrottledErrorLog(log);
  return new Router()
    .get("/healthz", (ctx) => {
      sanityCheck?.();
      const plugins = deadlocked();
      if (plugins.length === 0) {
        ctx.status = 200;
        ctx.body = "ok";
        return;
      }
      ctx.status = 503;
      ctx.body = `deadlocked: ${plugins.map((name) => `plugin ${name}`).join(", ")}`;
      logError(
        { plugins },
        "failing the liveness probe, because reviews keep timing out since a handler was terminated",
      );
    })
    .get("/readyz", async (ctx) => {
      const reasons = await notReady();
      ctx.status = reasons.length === 0 ? 200 : 503;
      ctx.body = reasons.length === 0 ? "ok" : `not ready: ${reasons.join(", ")}`;
    });
}

function getPath({ url = "" }: IncomingMessage): string {
  const queryStart = url.indexOf("?");
  return queryStart === -1 ? url : url.slice(0, queryStart);
}
