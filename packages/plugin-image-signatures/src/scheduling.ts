/** Shares the server's memory and CPU time between namespaces. */
import { setImmediate } from "node:timers/promises";
import { RegistryError } from "./registry.ts";

const MAX_LOOKUPS = 2_048;
const MAX_LOOKUPS_PER_NAMESPACE = 64;
/** A running lookup holds up to 1 MB. A namespace without a running lookup can use a reserve of the same size. */
const MAX_RUNNING = 48;
const MAX_RUNNING_PER_NAMESPACE = 8;

/** The lookups of a namespace. */
interface Share {
  running: number;
  /** A function for each waiting lookup, which starts the lookup. */
  readonly waiting: (() => void)[];
}

/** Limits the lookups that run or wait. */
export class LookupQueue {
  readonly #shares = new Map<string, Share>();
  #size = 0;
  #running = 0;

  /** Runs a lookup when the limits allow it. Rejects with a RegistryError if too many lookups wait. */
  async run<Result>(namespace: string, lookUp: () => Promise<Result>): Promise<Result> {
    const share = this.#shares.get(namespace) ?? { running: 0, waiting: [] };
    const own = share.running + share.waiting.length;
    if (this.#size >= MAX_LOOKUPS || own >= MAX_LOOKUPS_PER_NAMESPACE) {
      throw new RegistryError("too many other images wait for a registry");
    }
    this.#size++;
    this.#shares.set(namespace, share);
    await new Promise<void>((start) => {
      share.waiting.push(start);
      this.#startWaiting(share);
    });
    try {
      return await lookUp();
    } finally {
      this.#size--;
      this.#running--;
      share.running--;
      // The namespace moves to the end, so that the others come first.
      this.#shares.delete(namespace);
      if (share.running + share.waiting.length > 0) this.#shares.set(namespace, share);
      for (const one of this.#shares.values()) this.#startWaiting(one);
    }
  }

  #startWaiting(share: Share): void {
    while (share.waiting.length > 0 && share.running < MAX_RUNNING_PER_NAMESPACE) {
      if (this.#running >= (share.running === 0 ? 2 : 1) * MAX_RUNNING) return;
      this.#running++;
      share.running++;
      share.waiting.shift()?.();
    }
  }
}

const lastTurns = new Map<string, Promise<void>>();

/** Resolves for one caller of each namespace in each iteration of the event loop, so other reviews run in between. */
export async function waitForTurn(namespace: string): Promise<void> {
  const turn = Promise.resolve(lastTurns.get(namespace)).then(() => setImmediate());
  lastTurns.set(namespace, turn);
  await turn;
  if (lastTurns.get(namespace) === turn) lastTurns.delete(namespace);
}
