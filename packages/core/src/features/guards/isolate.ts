import { setImmediate } from "node:timers";
import { setImmediate as nextTurn } from "node:timers/promises";
import type { OnTerminated } from "../../plugin/watchdog-types.ts";
import { currentCode } from "./current-plugin.ts";

/** Work that can be terminated. `onTerminated` rejects the task's promise, which would otherwise never settle. */
type Task<T> = (onTerminated: OnTerminated) => T | PromiseLike<T>;

/** Implements `Watchdog.isolate`. */
export function isolate<T>(task: Task<T>): Promise<T> {
  const { promise, resolve, reject } = Promise.withResolvers<T>();
  currentCode.run(undefined, () => {
    nextTurn()
      .then(() => task(deferToNextTurn(reject)))
      .then(deferToNextTurn(resolve), deferToNextTurn(reject));
  });
  return promise;
}

/** A cheaper `isolate`, for a caller that has no other work in this turn of the event loop. */
export function runInThisTurn<T>(task: Task<T>): Promise<T> {
  const { promise, resolve, reject } = Promise.withResolvers<T>();
  // Delay the task by an extra microtask. An async function that returns our promise only subscribes to it in a
  // microtask, which a termination would drop if the task ran first.
  Promise.resolve()
    .then(() => {})
    .then(() => task(deferToNextTurn(reject)))
    .then(resolve, reject);
  return promise;
}

function deferToNextTurn<T>(settle: (result: T) => void): (result: T) => void {
  return (result) => void setImmediate(settle, result);
}
