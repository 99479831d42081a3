import type { Socket } from "node:net";

/** The memory of one connection's request or response. */
interface Claim {
  readonly kind: "request" | "response";
  readonly bytes: number;
  /** Frees the memory, to make room for another connection. */
  evict(): void;
}

/** Limits the memory of buffered request and response bodies, so that a few slow clients can't exhaust it. */
export class Buffers {
  /** The memory for all connections, in bytes. */
  readonly capacity: number;
  readonly #usedBytes = { request: 0, response: 0 };
  readonly #claims = new Map<Socket, Claim>();

  constructor(capacity: number) {
    this.capacity = capacity;
  }

  /**
   * Replaces the claim of a connection, and evicts the largest claims until the total fits.
   *
   * @returns false if that includes the new claim. The caller then frees its memory, instead of `evict`
   */
  claim(socket: Socket, claim: Claim): boolean {
    this.release(socket);
    this.#claims.set(socket, claim);
    this.#usedBytes[claim.kind] += claim.bytes;
    while (this.#usedBytes.request + this.#usedBytes.response > this.capacity) {
      const [owner, largest] = this.#findLargestClaim();
      this.release(owner);
      if (owner === socket) return false;
      largest.evict();
    }
    return true;
  }

  /** Releases the memory of a connection. */
  release(socket: Socket): void {
    const claim = this.#claims.get(socket);
    if (claim === undefined) return;
    this.#usedBytes[claim.kind] -= claim.bytes;
    this.#claims.delete(socket);
  }

  /** Spares responses while requests use more memory, because only a request can still get an explanation. */
  #findLargestClaim(): [Socket, Claim] {
    const kind = this.#usedBytes.response > this.#usedBytes.request ? "response" : "request";
    const candidates = [...this.#claims].filter(([, claim]) => claim.kind === kind);
    return candidates.reduce((largest, candidate) => (candidate[1].bytes > largest[1].bytes ? candidate : largest));
  }
}
