import type { Socket } from "node:net";

/**
 * Memory for the bodies and responses of all requests. If there is not enough, the connection that uses the most memory
 * is closed. Otherwise, a few clients that send or read slowly could fill the server's memory.
 */
export class Buffers {
  #free: number;
  /** The memory of each connection, in bytes. */
  readonly #taken = new Map<Socket, number>();

  readonly #onClosed: () => void;

  /**
   * @param bytes - the memory for all connections
   * @param onClosed - called for each closed connection
   */
  constructor(bytes: number, onClosed: () => void) {
    this.#free = bytes;
    this.#onClosed = onClosed;
  }

  take(socket: Socket, bytes: number): void {
    this.#free -= bytes;
    this.#taken.set(socket, (this.#taken.get(socket) ?? 0) + bytes);
    while (this.#free < 0) {
      const [largest] = [...this.#taken].reduce((a, b) => (b[1] > a[1] ? b : a));
      this.release(largest);
      largest.destroy();
      this.#onClosed();
    }
  }

  /** Releases all memory of a connection. */
  release(socket: Socket): void {
    this.#free += this.#taken.get(socket) ?? 0;
    this.#taken.delete(socket);
  }
}
