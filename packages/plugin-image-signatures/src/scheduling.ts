/** Shares the server's memory and CPU time between namespaces. */
import { setImmediate } from "node:timers/promises";
import { RegistryError } from "./registry.ts";

const MAX_LOOKUPS = 2_048;
const MAX_LOOKUPS_PER_NAMESPACE = 64;
/** A running lookup holds up to 1 MB. A namespace without a running lookup can use a reserve of the same size. */
const MAX_RUNNING = 48;
const MAX_RUNNING_PER_NAMESPACE = 8;

/** Limits the lookups that run or wait. */
export class LookupQueue {
  readonly #waiting = new Set<{ namespace: string; start: () => void }>();
  /** The namespace of each running lookup. */
  readonly #running: string[] = [];

  /** Runs a lookup when the limits allow it. Rejects with a RegistryError if too many lookups wait. */
  async run<Result>(namespace: string, lookUp: () => Promise<Result>): Promise<Result> {
    const all = [...this.#running, ...[...this.#waiting].map((one) => one.namespace)];
    if (all.length >= MAX_LOOKUPS || count(all, namespace) >= MAX_LOOKUPS_PER_NAMESPACE) {
      throw new RegistryError("too many other images wait for a registry");
    }
    await new Promise<void>((start) => {
      this.#waiting.add({ namespace, start });
      this.#startWaiting();
    });
    try {
      return await lookUp();
    } finally {
      this.#running.splice(this.#running.indexOf(namespace), 1);
      this.#startWaiting();
    }
  }

  #startWaiting(): void {
    for (const lookup of this.#waiting) {
      const own = count(this.#running, lookup.namespace);
      const limit = own === 0 ? 2 * MAX_RUNNING : MAX_RUNNING;
      if (own >= MAX_RUNNING_PER_NAMESPACE || this.#running.length >= limit) continue;
      this.#waiting.delete(lookup);
      this.#running.push(lookup.namespace);
      lookup.start();
    }
  }
}

function count(namespaces: readonly string[], namespace: string): number {
  return namespaces.filter((one) => one === namespace).length;
}

const lastTurns = new Map<string, Promise<void>>();

/** Resolves for one caller of each namespace in each iteration of the event loop, so other reviews run in between. */
export async function waitForTurn(namespace: string): Promise<void> {
  const turn = Promise.resolve(lastTurns.get(namespace)).then(() => setImmediate());
  lastTurns.set(namespace, turn);
  await turn;
  if (lastTurns.get(namespace) === turn) lastTurns.delete(namespace);
}
