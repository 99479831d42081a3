import { setImmediate } from "node:timers/promises";
import { RegistryError } from "./registry.ts";

/** Bounds memory use, because a running lookup holds up to 4 MiB. */
const MAX_RUNNING = 32;
const MAX_RUNNING_PER_NAMESPACE = 8;
/** Bounds memory use too, because each small review can add 64 lookups. */
const MAX_WAITING = 4_096;

/** A query to a registry: for the digest of a tag, or for the signatures of a digest. */
interface Lookup {
  readonly namespace: string;
  readonly start: () => void;
  readonly giveUp: () => void;
}

/** Limits the number of concurrent lookups, in total and per namespace. */
export class LookupQueue {
  readonly #running = new Set<Lookup>();
  readonly #waiting = new Set<Lookup>();

  /** Runs a lookup when the limits allow it. Rejects with a RegistryError if it cannot start in time. */
  run<Result>(namespace: string, deadline: number, lookUp: () => Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      const giveUp = () => {
        clearTimeout(timer);
        this.#waiting.delete(lookup);
        reject(new RegistryError("too many other images are waiting for a registry"));
      };
      const timer = setTimeout(giveUp, Math.max(0, deadline - Date.now()));
      const finish = () => {
        this.#running.delete(lookup);
        for (const next of this.#waiting) this.#startIfAllowed(next);
      };
      const start = () => {
        clearTimeout(timer);
        lookUp().finally(finish).then(resolve, reject);
      };
      const lookup = { namespace, start, giveUp };
      this.#waiting.add(lookup);
      this.#startIfAllowed(lookup);
      if (this.#waiting.size > MAX_WAITING) this.#dropFromLongestQueue();
    });
  }

  /** A namespace that fills the queue loses its own oldest lookup, so that it can't fail those of others. */
  #dropFromLongestQueue(): void {
    const queues = [...Map.groupBy(this.#waiting, ({ namespace }) => namespace).values()];
    queues.reduce((longest, queue) => (queue.length > longest.length ? queue : longest))[0]?.giveUp();
  }

  #startIfAllowed(lookup: Lookup): void {
    if (this.#running.size >= MAX_RUNNING) return;
    const runningInNamespace = [...this.#running].filter(({ namespace }) => namespace === lookup.namespace);
    if (runningInNamespace.length >= MAX_RUNNING_PER_NAMESPACE) return;
    this.#waiting.delete(lookup);
    this.#running.add(lookup);
    lookup.start();
  }
}

/** By namespace: the turn of the last caller in line, which the next caller waits for. */
const lastTurns = new Map<string, Promise<void>>();

/** Yields to the event loop. Resumes one caller per namespace and iteration, so that other reviews run in between. */
export async function waitForTurn(namespace: string): Promise<void> {
  const turn = Promise.resolve(lastTurns.get(namespace)).then(() => setImmediate());
  lastTurns.set(namespace, turn);
  await turn;
  if (lastTurns.get(namespace) === turn) lastTurns.delete(namespace);
}
