import { PassThrough } from "node:stream";
import type { InspectorEvent } from "../protocol/api.ts";

/**
 * Limit for the unsent events of all streams together, which protects the memory that the server needs for reviews.
 * Above it, the slowest page is disconnected and has to reconnect.
 */
const MAX_BUFFERED_BYTES = 64 * 2 ** 20;

/** The newline-delimited JSON streams to the open pages. */
export class EventStreams {
  readonly #streams = new Set<PassThrough>();

  get size(): number {
    return this.#streams.size;
  }

  open(): PassThrough {
    const stream = new PassThrough();
    this.#streams.add(stream);
    stream.once("close", () => this.#streams.delete(stream));
    return stream;
  }

  send(stream: PassThrough, event: InspectorEvent): void {
    if (stream.destroyed) return;
    stream.write(`${JSON.stringify(event)}\n`);
    this.#enforceBufferLimit();
  }

  broadcast(event: InspectorEvent): void {
    for (const stream of this.#streams) this.send(stream, event);
  }

  close(): void {
    for (const stream of this.#streams) stream.destroy();
  }

  #enforceBufferLimit(): void {
    const streams = [...this.#streams];
    const buffered = streams.map((stream) => stream.writableLength + stream.readableLength);
    if (buffered.reduce((sum, bytes) => sum + bytes, 0) <= MAX_BUFFERED_BYTES) return;
    const slowest = streams[buffered.indexOf(Math.max(...buffered))];
    slowest?.destroy();
  }
}
