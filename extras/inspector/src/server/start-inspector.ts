import { timingSafeEqual } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname } from "node:path";
import { Router } from "@koa/router";
import Koa from "koa";
import type { InspectorEvent, InspectorState } from "../protocol/api.ts";
import { EventStreams } from "./event-streams.ts";
import { createRequestRouter, type RequestBackend } from "./request-routes.ts";
import type { ReviewStore } from "./review-store.ts";

/** Options of `startInspector`: the recorded reviews, and functions that review and explain requests. @internal */
export interface InspectorOptions extends RequestBackend {
  readonly store: ReviewStore;
  /** Port on 127.0.0.1. 0 selects a free port. @default 8400 */
  readonly port?: number | undefined;
  /**
   * Secret that the page sends with each call. @default none: everyone who reaches the port can read the reviews
   */
  readonly token?: string | undefined;
  getState(): Omit<InspectorState, "startedAt" | "omitted">;
}

/** The HTTP server of the page. @internal */
export interface Inspector {
  /** URL for the browser, with the token. */
  readonly url: string;
  readonly port: number;
  /** Sends the current state to all open pages. */
  broadcastState(): void;
  close(): Promise<void>;
}

export const DEFAULT_PORT = 8400;

/** Maximum number of open pages. */
const MAX_PAGES = 20;

/** Must stay well below `IDLE_TIMEOUT_MS` in page/state/connection.ts, after which the page reconnects. */
const HEARTBEAT_MS = 15_000;

/** How long the pages wait for new counts of omitted reviews, so that a burst causes few events. */
const COUNTS_DELAY_MS = 250;

/** A `Host` header with a loopback name and an optional port. */
const LOOPBACK_HOST = /^(?:127\.0\.0\.1|localhost|\[::1\])(?::\d+)?$/;

const SECURITY_HEADERS = {
  "Content-Security-Policy":
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; " +
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  "Cross-Origin-Opener-Policy": "same-origin",
  "Cross-Origin-Resource-Policy": "same-origin",
  "Referrer-Policy": "no-referrer",
  "X-Content-Type-Options": "nosniff",
  "Cache-Control": "no-store",
};

/** Starts the HTTP server that serves the page and its data on 127.0.0.1. @internal */
export async function startInspector(options: InspectorOptions): Promise<Inspector> {
  const { store, port = DEFAULT_PORT, token, getState } = options;
  const startedAt = new Date().toISOString();
  const streams = new EventStreams();
  // Import lazily, so that the bundled page is only loaded if the inspector starts.
  const { pageFiles } = await import("#page");
  const createStateEvent = (): InspectorEvent => ({
    type: "state",
    state: { startedAt, omitted: store.omitted, ...getState() },
  });

  const app = new Koa();
  // Otherwise Koa prints errors with `console.error`, which bypasses the server's logger.
  app.silent = true;
  app.use(setSecurityHeaders);
  app.use(requireLocalOrigin);
  // The static files contain no secrets, so they alone are served without the token.
  app.use(createFileRouter(pageFiles).routes());
  app.use(requireToken(token));
  app.use(exposeErrors);
  app.use(createEventRouter(store, streams, createStateEvent).routes());
  app.use(createRequestRouter(options).routes());
  const handle = app.callback();
  const server = createServer((request, response) => void handle(request, response));
  server.listen(port, "127.0.0.1");
  await once(server, "listening");
  let countsTimer: NodeJS.Timeout | undefined;
  const broadcastState = (): void => {
    clearTimeout(countsTimer);
    countsTimer = undefined;
    streams.broadcast(createStateEvent());
  };
  const unsubscribe = store.subscribe(({ added, removed, omitted }) => {
    if (omitted !== undefined) countsTimer ??= setTimeout(broadcastState, COUNTS_DELAY_MS);
    if (added !== undefined) streams.broadcast({ type: "review", review: added });
    if (removed !== undefined) streams.broadcast({ type: "removed", id: removed });
  });
  const heartbeat = setInterval(() => streams.broadcast({ type: "alive" }), HEARTBEAT_MS);
  const boundPort = (server.address() as AddressInfo).port;
  return {
    port: boundPort,
    url: `http://127.0.0.1:${boundPort}/${token === undefined ? "" : `#token=${token}`}`,
    broadcastState,
    async close() {
      unsubscribe();
      clearInterval(heartbeat);
      clearTimeout(countsTimer);
      streams.close();
      server.close();
      server.closeAllConnections();
      await once(server, "close");
    },
  };
}

function createEventRouter(store: ReviewStore, streams: EventStreams, createStateEvent: () => InspectorEvent): Router {
  const api = new Router({ prefix: "/api" });
  api.get("/events", (ctx) => {
    if (streams.size >= MAX_PAGES) {
      ctx.throw(503, `${MAX_PAGES} pages are open: close one`, { expose: true });
    }
    const stream = streams.open();
    ctx.req.once("close", () => stream.destroy());
    streams.send(stream, createStateEvent());
    for (const review of store.list()) streams.send(stream, { type: "review", review });
    ctx.type = "application/x-ndjson";
    ctx.body = stream;
  });
  return api;
}

function createFileRouter(pageFiles: ReadonlyMap<string, string>): Router {
  const files = new Router();
  files.get("/{:file}", (ctx, next) => {
    const name = ctx.params["file"] ?? "index.html";
    const file = pageFiles.get(name);
    if (file === undefined) return next();
    ctx.type = extname(name);
    ctx.body = file;
  });
  return files;
}

function setSecurityHeaders(ctx: Koa.Context, next: Koa.Next): Promise<void> {
  ctx.set(SECURITY_HEADERS);
  return next();
}

/** Rejects requests from other sites. */
function requireLocalOrigin(ctx: Koa.Context, next: Koa.Next): Promise<void> {
  // Check Host to prevent DNS rebinding, in which another site points its own name at 127.0.0.1.
  const isLocal = LOOPBACK_HOST.test(ctx.get("Host"));
  const origin = ctx.get("Origin");
  const isCrossOrigin = origin !== "" && origin !== `http://${ctx.get("Host")}`;
  if (!isLocal || isCrossOrigin) ctx.throw(403, "open the URL that the command printed");
  return next();
}

function requireToken(token: string | undefined): Koa.Middleware {
  return async (ctx, next) => {
    if (!isAuthorized(ctx.get("Authorization"), token)) {
      ctx.throw(401, "the token in the URL is wrong: open the URL that the command printed");
    }
    await next();
  };
}

/** Turns an unexpected error into a 502 response with its message, so that the page can show the reason. */
function exposeErrors(_ctx: Koa.Context, next: Koa.Next): Promise<void> {
  return next().catch((error: Error) => {
    throw "status" in error ? error : Object.assign(error, { status: 502, expose: true });
  });
}

function isAuthorized(authorization: string, token: string | undefined): boolean {
  if (token === undefined) return true;
  const [actual, expected] = [Buffer.from(authorization), Buffer.from(`Bearer ${token}`)];
  return actual.length === expected.length && timingSafeEqual(actual, expected);
}
