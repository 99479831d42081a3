import type { ReviewContext } from "@gatewright/core";
import { wrapReads } from "@gatewright/core/review";
import type { RecordedRequest } from "./read-requests.ts";

/** Returns the recorded reads of a request. The key contains the plugin, because each plugin reads other fields. */
export function collectReads(
  reviews: RecordedRequest["reviews"],
  hasOtherReads: (plugin: string) => boolean,
): Map<string, unknown> {
  const plugins = reviews
    .flatMap((review) => review.plugins)
    .filter(({ name, reads }) => reads.length > 0 && !hasOtherReads(name));
  return new Map(
    plugins.flatMap(({ name, reads }) =>
      reads.map(({ method, args, result }) => [toReadKey(name, method, args), result] as const),
    ),
  );
}

function toReadKey(plugin: string, method: string, args: readonly unknown[]): string {
  return JSON.stringify([plugin, method, ...args]);
}

/** Returns a context that serves reads from the recorded results. Other reads get no response. */
export function playBack(
  context: ReviewContext,
  plugin: string,
  reads: ReadonlyMap<string, unknown>,
  removedIsRead: () => void,
): ReviewContext {
  return wrapReads(context, (method, args, next) => {
    const read = toReadKey(plugin, method, args);
    if (!reads.has(read)) return next();
    const result = reads.get(read);
    // A plugin can keep a single text of an object.
    if (typeof result === "string" && result.includes("(removed)")) removedIsRead();
    return Promise.resolve(watchRemoved(result, removedIsRead));
  });
}

/** Returns a frozen copy of recorded data, as plugins get it. Calls a function when a removed value is read. */
export function watchRemoved<T>(value: T, isRead: () => void): T {
  if (typeof value !== "object" || value === null) return value;
  const copy = Array.isArray(value) ? [] : {};
  for (const [key, member] of Object.entries(value)) {
    if (typeof member === "string" && member.includes("(removed)")) {
      const get = () => {
        isRead();
        return member;
      };
      Object.defineProperty(copy, key, { get, enumerable: true });
    } else {
      Object.defineProperty(copy, key, { value: watchRemoved(member, isRead), enumerable: true });
    }
  }
  return Object.freeze(copy) as T;
}
