import type { IncomingMessage, ServerResponse } from "node:http";
import type { Context } from "koa";
import { BadRequestError } from "../diagnostics/errors.ts";
import type { Buffers } from "./buffers.ts";

/**
 * Default maximum size of a request body, in bytes. etcd stores at most 1.5 MiB, a review has the old and the new
 * object, and Go writes characters such as `<` with six bytes.
 */
export const DEFAULT_MAX_REQUEST_BYTES = 20 * 1024 * 1024;

/** Memory that Node needs for each chunk of a body in addition to its content, in bytes. */
const CHUNK_OVERHEAD_BYTES = 1_024;

/** Matches `application/json`, with or without parameters such as `; charset=utf-8`. */
const JSON_CONTENT_TYPE = /^application\/json\s*(?:;|$)/i;

/** Koa's context without the types of HTTP/2, which our server doesn't speak. */
export type HttpContext = { req: IncomingMessage; res: ServerResponse } & Context;

/** A request body that waits in the buffers. */
export interface BufferedBody {
  /** Undefined once the body has been dropped to make room for others, which can happen at any time. */
  chunks: Buffer[] | undefined;
}

/**
 * Reads a request body. Returns undefined if the client closes the connection first.
 *
 * @throws BadRequestError
 * - 413: the body is larger than `maxBytes`
 * - 415: the content type is not `application/json`, or the body is compressed
 * - 500: a middleware has already read the body, and has not kept its bytes
 */
export function readBody(ctx: HttpContext, maxBytes: number, buffers: Buffers): Promise<BufferedBody | undefined> {
  const request = ctx.req;
  const { headers, socket } = request;
  if (!JSON_CONTENT_TYPE.test(headers["content-type"] ?? "")) {
    throw new BadRequestError(415, "the content type must be application/json");
  }
  if ((headers["content-encoding"] ?? "identity") !== "identity") {
    throw new BadRequestError(415, "the body is compressed: send it without compression");
  }
  const createTooLargeError = () => new BadRequestError(413, `the body is larger than ${maxBytes} bytes`);
  const wasReadByMiddleware = request.readableDidRead || request.readableEnded;
  if (wasReadByMiddleware) {
    const body = getRawBody(ctx);
    if (body.length > maxBytes) throw createTooLargeError();
    return Promise.resolve({ chunks: [body] });
  }
  if (Number(headers["content-length"] ?? 0) > maxBytes) throw createTooLargeError();
  return new Promise((resolve, reject) => {
    const body: BufferedBody = { chunks: [] };
    const evict = (): void => (body.chunks = undefined);
    let received = 0;
    request.on("data", (chunk: Buffer) => {
      received += chunk.length;
      if (received > maxBytes) return reject(createTooLargeError());
      // Read a dropped body to its end, because a client that is still sending can miss the response.
      if (body.chunks === undefined) return;
      body.chunks.push(chunk);
      const bytes = received + body.chunks.length * CHUNK_OVERHEAD_BYTES;
      if (!buffers.claim(socket, { kind: "request", bytes, evict })) evict();
    });
    request.on("end", () => resolve(body));
    request.on("close", () => resolve(undefined));
  });
}

/** Returns the body that the application has already read. A parsed body won't do: its large integers are rounded. */
function getRawBody({ req, request }: HttpContext): Buffer {
  // Google's Functions Framework and NestJS set `req.rawBody`, `express.raw()` sets `req.body`, and Koa's parsers set
  // `request.rawBody`.
  const { rawBody, body } = req as { rawBody?: unknown; body?: unknown };
  for (const candidate of [rawBody, (request as { rawBody?: unknown }).rawBody, body]) {
    if (Buffer.isBuffer(candidate)) return candidate;
    if (typeof candidate === "string") return Buffer.from(candidate);
  }
  const message = "a middleware has already read the body: add the webhooks before body parsers";
  throw new BadRequestError(500, message);
}
