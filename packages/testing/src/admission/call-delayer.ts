import { setImmediate } from "node:timers/promises";
import type { ReviewContext, Service, ServiceContext } from "@gatewright/core";

/** The order in which the concurrent calls of a handler complete. */
export type CallOrder = "together" | "oldest first" | "newest first";

/** Far more than a handler needs to finish if it waits for nothing else. */
const DELAY_MICROTASKS = 1_000;

/**
 * Delays each call of a handler to the cluster or a service, as a network does. A cached or mocked result arrives so
 * early that a handler with a missing `await` would still deny in time.
 */
export class CallDelayer {
  order: CallOrder = "together";
  /** Whether a handler has made a call while another one was pending, so that their order can matter. */
  hasConcurrentCalls = false;

  /** Returns a context whose calls are delayed. */
  wrap(context: ReviewContext & Partial<ServiceContext<string>>): ReviewContext {
    const pending: PromiseWithResolvers<void>[] = [];
    const waitForTurn = (result: Promise<unknown>): Promise<void> => {
      const [oldest] = pending;
      this.hasConcurrentCalls ||= oldest !== undefined;
      if (oldest !== undefined && this.order === "together") return oldest.promise;
      const turn = Promise.withResolvers<void>();
      pending.push(turn);
      // Wait for the result, or a slow call would complete after those that it's meant to precede.
      const wait =
        this.order === "together" ? waitForMicrotasks() : Promise.allSettled([result]).then(() => setImmediate());
      void wait.then(() => (this.order === "newest first" ? pending.pop() : pending.shift())?.resolve());
      return turn.promise;
    };
    const delay = <Result>(result: Promise<Result>): Promise<Result> => {
      const turn = waitForTurn(result);
      return result.finally(() => turn);
    };
    const cluster = new Proxy(context.cluster, {
      get(target, key) {
        const member: unknown = Reflect.get(target, key);
        if (typeof member !== "function" || key in Object.prototype) return member;
        return (...args: unknown[]) => delay(member(...args) as Promise<unknown>);
      },
    });
    const delayService = ({ url, json, fetch }: Service): Service => ({
      url,
      json: (...args) => delay(json(...args)),
      fetch: (...args) => delay(fetch(...args)),
    });
    const services = Object.entries(context.services ?? {}).map(([name, service]) => [name, delayService(service)]);
    return {
      ...context,
      ...(context.services && { services: Object.fromEntries(services) }),
      cluster,
      can: (action) => delay(context.can(action)),
    };
  }
}

/** Stays in this turn of the event loop, because a test may advance its fake timers in the next one. */
async function waitForMicrotasks(): Promise<void> {
  for (let count = 0; count < DELAY_MICROTASKS; count++) await Promise.resolve();
}
