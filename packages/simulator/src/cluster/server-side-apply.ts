import { isRecord } from "@gatewright/core/k8s";

type Json = Record<string, unknown>;

/**
 * Returns the object `live` after a server-side apply of `desired`.
 * Fields that were only in the previous apply, `before`, are removed.
 */
export function applied(live: Json, before: Json | undefined, desired: Json): Json {
  const merged: Json = { ...live };
  for (const key of Object.keys(before ?? {})) {
    if (!(key in desired)) remove(merged, key, before?.[key]);
  }
  for (const [key, value] of Object.entries(desired)) {
    const [now, then] = [merged[key], before?.[key]];
    if (isRecord(value)) {
      merged[key] = applied(isRecord(now) ? now : {}, isRecord(then) ? then : undefined, value);
    } else if (key === "finalizers" && Array.isArray(now) && Array.isArray(value)) {
      const gone = new Set<unknown>(Array.isArray(then) ? then : []);
      const kept: unknown[] = now.filter((item) => !gone.has(item));
      merged[key] = [...new Set([...kept, ...(value as unknown[])])];
    } else {
      merged[key] = value;
    }
  }
  return merged;
}

/**
 * Removes a field that a server-side apply no longer contains.
 * If the field is a map such as `labels`, keys from other clients stay.
 */
function remove(merged: Json, key: string, before: unknown): void {
  const now = merged[key];
  if (!isRecord(before) || !isRecord(now)) {
    delete merged[key];
    return;
  }
  const rest = applied(now, before, {});
  if (Object.keys(rest).length === 0) delete merged[key];
  else merged[key] = rest;
}
