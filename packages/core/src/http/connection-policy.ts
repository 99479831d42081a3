import type { ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { isContainer } from "../json/values.ts";
import type { Buffers } from "./buffers.ts";
import { createConnectionAging } from "./connection-age.ts";

/** Decides which connections can send a review, and which stay open afterwards. */
export class ConnectionPolicy {
  readonly #latestResponses = new WeakMap<Socket, ServerResponse>();
  readonly #shouldRetire = createConnectionAging();
  readonly #onEvicted: () => void;

  /** @param onEvicted - called for each connection that is closed to free the memory of its unread response */
  constructor(onEvicted: () => void) {
    this.#onEvicted = onEvicted;
  }

  /** Starts tracking a request, whose memory counts toward `buffers`. Returns false if its connection is closed. */
  accept(response: ServerResponse, buffers: Buffers): boolean {
    const { socket } = response.req;
    // Disconnect clients that pipeline requests. API servers don't, and `buffers` tracks one request per connection.
    if (this.#latestResponses.get(socket)?.writableEnded === false) socket.destroy();
    if (socket.destroyed) return false;
    this.#latestResponses.set(socket, response);
    response.on("close", () => buffers.release(socket));
    return true;
  }

  /**
   * Counts a response's memory until the client has read it, and turns off keep-alive where necessary.
   *
   * @returns false if there is no memory for the response
   */
  prepareResponse(response: ServerResponse, body: unknown, buffers: Buffers): boolean {
    const { socket, complete } = response.req;
    const size = estimateSize(body);
    const evict = (): void => {
      socket.destroy();
      this.#onEvicted();
    };
    // Skip a closed connection, whose memory would never be released.
    const fits = socket.destroyed || buffers.claim(socket, { kind: "response", bytes: size, evict });
    // Close the connection instead of draining a rejected body, which could be arbitrarily large.
    const hasUnreadBody = !complete;
    // After a response above the high-water mark, Node.js 26.15 can reset the next request over TLS with HPE_PAUSED.
    // The margin covers the headers and the JSON syntax, which the estimate leaves out.
    const isLarge = size > socket.writableHighWaterMark / 2;
    if (hasUnreadBody || isLarge || this.#shouldRetire(socket)) response.shouldKeepAlive = false;
    return fits;
  }
}

/** Adds up the lengths of a response's strings, because Koa only serializes it after the user's middleware. */
function estimateSize(value: unknown): number {
  if (typeof value === "string" || Buffer.isBuffer(value)) return value.length;
  if (!isContainer(value)) return 0;
  let size = 0;
  for (const key in value) {
    if (Object.prototype.hasOwnProperty.call(value, key)) size += estimateSize(value[key]);
  }
  return size;
}
