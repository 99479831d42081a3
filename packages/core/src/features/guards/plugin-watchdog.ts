import { setImmediate } from "node:timers";
import { GatewrightError } from "../../diagnostics/errors.ts";
import { createThrottledErrorLog, type Logger } from "../../diagnostics/logger.ts";
import type { OnTerminated, Sender, TerminatedError, Watchdog, WatchedCall } from "../../plugin/watchdog-types.ts";
import { isolate } from "./isolate.ts";

/** How long the circuit breaker stays open for a sender, in milliseconds. */
const BREAKER_OPEN_MS = 60_000;

/** Number of consecutive timeouts after a termination at which a plugin counts as deadlocked. */
const DEADLOCK_TIMEOUTS = 3;

/** Number of terminations in this process. Each one can also interrupt running calls of other plugins. */
let terminations = 0;

let settledCalls = 0;

/** What the sampler needs to know about a call. */
export interface TerminableCall extends WatchedCall {
  readonly sender: Sender;
  /** Opens the circuit breaker, fails the caller and logs `message`. */
  terminated(error: TerminatedError, message: string): void;
}

/** Returns how many handlers have finished in this process. */
export function countSettledCalls(): number {
  return settledCalls;
}

/** Tracks the calls of one plugin or conversion: its circuit breaker, and whether it recovers from a termination. */
export class PluginWatchdog implements Watchdog {
  readonly #logError: ReturnType<typeof createThrottledErrorLog>;
  /** When the breaker closes again for each sender, on the clock of `performance.now()`. */
  readonly #openUntil = new Map<string, number>();
  /** Whether a termination has interrupted a call, and no later call has settled. */
  #wasInterrupted = false;
  #consecutiveTimeouts = 0;
  /** The value of `terminations` during the last call that settled. */
  #terminationsAtLastSettle = 0;

  constructor(log: Logger) {
    this.#logError = createThrottledErrorLog(log);
  }

  watch(sender: Sender, onTerminated: OnTerminated): TerminableCall {
    if (this.#isBreakerOpen(sender)) {
      const reason = "the plugin was terminated less than a minute ago, on a request from the same sender";
      throw new GatewrightError("GW_PLUGIN_TIMEOUT", `rejected by the circuit breaker: ${reason}`);
    }
    const terminationsAtStart = terminations;
    return {
      sender,
      timedOut: () => {
        // A call that spans a termination may have lost its microtasks, so its timeout isn't the plugin's fault.
        if (terminationsAtStart === terminations) this.#consecutiveTimeouts++;
        else this.#recordInterruption();
      },
      settled: () => {
        settledCalls++;
        // Don't count a call from before the termination as recovery. It may have got past a lock that is now stuck.
        if (terminationsAtStart !== terminations) return;
        this.#terminationsAtLastSettle = terminations;
        this.#wasInterrupted = false;
        this.#consecutiveTimeouts = 0;
      },
      terminated: (error, message) => {
        terminations++;
        this.#recordInterruption();
        this.#openUntil.set(toKey(sender), performance.now() + BREAKER_OPEN_MS);
        onTerminated(error);
        // Log after the sample, because the logger is application code, and may be what was interrupted.
        setImmediate(() => this.#logError({ ...sender, code: error.code, cause: error.stack }, message));
      },
    };
  }

  readonly isolate = isolate;

  isDeadlocked(): boolean {
    return this.#wasInterrupted && this.#consecutiveTimeouts >= DEADLOCK_TIMEOUTS;
  }

  /**
   * Blames a termination for a call that never finished, unless the plugin has recovered since, or was already timing
   * out for another reason, which a restart wouldn't fix.
   */
  #recordInterruption(): void {
    const hasRecovered = this.#terminationsAtLastSettle >= terminations;
    if (!hasRecovered && this.#consecutiveTimeouts === 0) this.#wasInterrupted = true;
  }

  #isBreakerOpen(sender: Sender): boolean {
    if (this.#openUntil.size === 0) return false;
    const now = performance.now();
    for (const [key, until] of this.#openUntil) if (until < now) this.#openUntil.delete(key);
    return this.#openUntil.has(toKey(sender));
  }
}

/** Includes the namespace, because one controller sends requests on behalf of all tenants. */
function toKey({ user, namespace, object }: Sender): string {
  return JSON.stringify([user, namespace, object]);
}
