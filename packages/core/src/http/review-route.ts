/** The steps of a review: authorize > read the body > limiter > decode > plugins > encode > respond. */
import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { getHeapStatistics } from "node:v8";
import type { Context } from "koa";
import type { Outcome } from "../admission/outcome.ts";
import type { ReviewOptions } from "../admission/reviewer.ts";
import { BadRequestError } from "../errors.ts";
import type { AdmissionRequest, AdmissionReview } from "../k8s/admission-review.ts";
import { limitErrors, type Logger } from "../logger.ts";
import { Buffers, countBytes, DEFAULT_MAX_REQUEST_BYTES, readBody } from "./body.ts";
import { createConnectionAging } from "./connection-age.ts";
import type { ConversionHandler } from "./conversion-handler.ts";
import { decodeReview } from "./decode-review.ts";
import { formatPluginErrors, toAdmissionResponse, toAdmissionReview } from "./encode-review.ts";
import { Limiter } from "./limiter.ts";
import type { Metrics } from "./metrics.ts";
import { REACHABILITY_PATH } from "./reachability.ts";

/** Function that reviews one admission request with the plugins of a webhook, and counts and logs the result. */
export type ReviewHandler = (
  request: AdmissionRequest,
  options: ReviewOptions,
  headers?: IncomingHttpHeaders,
) => Promise<Outcome>;

/** Handles the requests for one URL path. */
export type PathHandler = ReviewHandler | ConversionHandler;

export interface ReviewRouteOptions {
  /** @default 20 MiB */
  maxRequestBytes?: number | undefined;
  /** Returns whether responses must close their connection, so that clients connect to another server. */
  isDraining(): boolean;
  /** @throws BadRequestError if the client may not send reviews to this path */
  authorize(request: IncomingMessage, path: string): void;
  log: Logger;
  metrics: Pick<Metrics, "badRequests">;
}

interface HttpResponse {
  readonly status: number;
  /** An AdmissionReview, the JSON of a ConversionReview, or the text of an error. */
  readonly body: AdmissionReview | Buffer | string;
}

/** Status that middleware sees if the client has closed its connection before the review. nginx logs the same. */
const CLIENT_CLOSED = 499;

/** Fraction of its timeout that a request can spend in the limiter's queue. The rest is for the plugins. */
const MAX_WAIT = 0.75;

/** Memory that a request needs regardless of its size, in bytes. */
const REQUEST_BYTES = 50_000;

export function createReviewRoute(options: ReviewRouteOptions) {
  const { authorize, isDraining, log, metrics } = options;
  const { maxRequestBytes = DEFAULT_MAX_REQUEST_BYTES } = options;
  const logError = limitErrors(log);
  const onBuffersFull = (): void => {
    metrics.badRequests.inc({ status: 503 });
    logError({}, "closed a connection because in-flight request bodies use too much memory");
  };
  const reviewBuffers = new Buffers(4 * maxRequestBytes, onBuffersFull);
  // Conversions need no client certificate, so they must not take the memory of reviews.
  const conversionBuffers = new Buffers(4 * maxRequestBytes, onBuffersFull);
  // The rest of the heap is for the caches of plugins, and for the one request that overshoots its budget.
  const { heap_size_limit: heapBytes } = getHeapStatistics();
  const reviewLimiter = new Limiter(heapBytes / 4);
  // A review can wait for a conversion, so they can't share a limiter.
  const conversionLimiter = new Limiter(heapBytes / 16, reviewLimiter);

  /** Returns undefined if the client has closed its connection. */
  async function readAndReview(
    ctx: Context,
    handler: PathHandler,
    buffers: Buffers,
  ): Promise<HttpResponse | undefined> {
    const { req, res, path } = ctx;
    const received = performance.now();
    const timeLimit = parseTimeout(req.url);
    const deadline = received + timeLimit;
    if (req.method !== "POST") {
      ctx.set("Allow", "POST");
      const expected = "convert" in handler ? "a ConversionReview" : "an AdmissionReview";
      const message = `${req.method} is not allowed: send ${expected} with POST`;
      throw new BadRequestError(405, message);
    }
    authorize(req, path);
    let body = await readBody(ctx, maxRequestBytes, buffers);
    if (body === undefined) return undefined;
    // If the client disconnects while the request is queued, the body is released immediately.
    res.once("close", () => (body = undefined));
    const limiter = "convert" in handler ? conversionLimiter : reviewLimiter;
    const reservation = { bytes: REQUEST_BYTES + countBytes(body), startBy: received + MAX_WAIT * timeLimit, deadline };
    await limiter.acquire(reservation);
    try {
      if (body === undefined) return undefined;
      if ("convert" in handler) {
        // A response stays in memory until the client reads it. As objects, it could take 20 times what `buffers` counts.
        const converted = await handler.convert(body, deadline, (bytes) => limiter.grow(reservation, bytes));
        return { status: 200, body: Buffer.from(JSON.stringify(converted)) };
      }
      const { apiVersion, request, memory, digits, tooComplex } = decodeReview(body);
      limiter.grow(reservation, memory);
      const timeoutMs = deadline - performance.now();
      const outcome = await handler(request, { timeoutMs, digits, tooComplex, isFromHttp: true }, req.headers);
      if (outcome.kind === "error") return { status: 500, body: formatPluginErrors(request, outcome) };
      const response = toAdmissionResponse(request, outcome);
      return { status: 200, body: toAdmissionReview(apiVersion, response) };
    } finally {
      limiter.release(reservation);
    }
  }

  const retireConnection = createConnectionAging();
  const latest = new WeakMap<Socket, ServerResponse>();
  return async (ctx: Context, handler: PathHandler): Promise<void> => {
    const { req, res, path } = ctx;
    const { socket } = req;
    const buffers = "convert" in handler ? conversionBuffers : reviewBuffers;
    // An API server sends the next request after the last response. Others could send any number of requests, and
    // `buffers` counts one request for each connection.
    if (latest.get(socket)?.writableEnded === false) socket.destroy();
    if (socket.destroyed) {
      ctx.status = CLIENT_CLOSED;
      return;
    }
    latest.set(socket, res);
    res.once("close", () => buffers.release(socket));
    let response: HttpResponse | undefined;
    try {
      response = await readAndReview(ctx, handler, buffers);
    } catch (error) {
      if (!(error instanceof BadRequestError)) log.error({ err: error }, "internal error");
      const { status, message } = error instanceof BadRequestError ? error : { status: 500, message: "internal error" };
      if (status === 429) logError({}, "rejected a request because the server is overloaded; add replicas or CPU");
      countRejection(options, status, message);
      response = { status, body: message };
    }
    // Koa responds first if a middleware does not await `next()`.
    if (res.headersSent) return;
    if (response === undefined) {
      ctx.status = CLIENT_CLOSED;
      return;
    }
    const { status, body } = response;
    const size = estimateSize(body);
    // The memory of a closed connection would never be released.
    if (!socket.destroyed) buffers.take(socket, size);
    // An open connection would also work without the Service, so each check of the registration needs a new one. The
    // rest of a rejected body can have any length.
    const isLast = isDraining() || path === REACHABILITY_PATH || !req.complete;
    // After a response above the high-water mark, Node.js 24.21 can reset the next request over TLS with HPE_PAUSED.
    // The margin covers the headers and the JSON syntax, which the estimate leaves out.
    const isLarge = size > socket.writableHighWaterMark / 2;
    if (isLast || isLarge || retireConnection(socket)) res.shouldKeepAlive = false;
    ctx.status = status;
    ctx.set("Content-Type", typeof body === "string" ? "text/plain; charset=utf-8" : "application/json");
    ctx.body = body;
  };
}

/** Returns the length of all texts in a response. Koa serializes the response later, after the user's middleware. */
function estimateSize(value: unknown): number {
  if (typeof value === "string" || Buffer.isBuffer(value)) return value.length;
  if (typeof value !== "object" || value === null) return 0;
  let size = 0;
  for (const member of Object.values(value)) size += estimateSize(member);
  return size;
}

/** Counts and logs a request that gets no review. */
export function countRejection({ log, metrics }: ReviewRouteOptions, status: number, reason: string): void {
  metrics.badRequests.inc({ status });
  log.debug({ status, reason }, "request rejected");
}

/** Default time limit for a review, in milliseconds. Kubernetes has the same default. */
const DEFAULT_TIMEOUT_MS = 10_000;

/**
 * Returns the time limit for a review in milliseconds, from the URL of the request. For `?timeout=10s`, the limit is
 * 9,500 ms, so that the response is not late.
 */
export function parseTimeout(url = ""): number {
  // The API server rounds its remaining time up to whole seconds.
  const [, seconds] = /[?&]timeout=(\d{1,4})s/.exec(url) ?? [];
  const timeoutMs = Number(seconds) * 1_000 || DEFAULT_TIMEOUT_MS;
  return timeoutMs - Math.min(timeoutMs / 10, 500);
}
