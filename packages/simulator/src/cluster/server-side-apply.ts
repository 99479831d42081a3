import { isRecord } from "@gatewright/core/k8s";

type Json = Record<string, unknown>;

/**
 * Returns the object `live` after a server-side apply of `desired`.
 * Fields that were only in the previous apply, `before`, are removed.
 */
export function applied(live: Json, before: Json | undefined, desired: Json): Json {
  const merged = new Map(Object.entries(live));
  const previous = new Map(Object.entries(before ?? {}));
  for (const [key, value] of previous) {
    if (!Object.hasOwn(desired, key)) remove(merged, key, value);
  }
  for (const [key, value] of Object.entries(desired)) {
    const [now, then] = [merged.get(key), previous.get(key)];
    if (isRecord(value)) {
      merged.set(key, applied(isRecord(now) ? now : {}, isRecord(then) ? then : undefined, value));
    } else if (key === "finalizers" && Array.isArray(now) && Array.isArray(value)) {
      const gone = new Set<unknown>(Array.isArray(then) ? then : []);
      const kept: unknown[] = now.filter((item) => !gone.has(item));
      merged.set(key, [...new Set([...kept, ...(value as unknown[])])]);
    } else {
      merged.set(key, value);
    }
  }
  return Object.fromEntries(merged);
}

/**
 * Removes a field that a server-side apply no longer contains.
 * If the field is a map such as `labels`, keys from other clients stay.
 */
function remove(merged: Map<string, unknown>, key: string, before: unknown): void {
  const now = merged.get(key);
  if (!isRecord(before) || !isRecord(now)) {
    merged.delete(key);
    return;
  }
  const rest = applied(now, before, {});
  if (Object.keys(rest).length === 0) merged.delete(key);
  else merged.set(key, rest);
}
