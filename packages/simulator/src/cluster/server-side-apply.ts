import { asArray, asObject, isRecord } from "@gatewright/core/k8s";

/**
 * Returns the result of a server-side apply of `desired` to `live`. Removes the fields that the same field manager set
 * in `lastApplied`, but no longer sets.
 */
export function mergeApplied<T extends object>(live: T, lastApplied: object | undefined, desired: object): T {
  const merged = new Map<string, unknown>(Object.entries(live));
  const previous = new Map<string, unknown>(Object.entries(lastApplied ?? {}));
  for (const [key, value] of previous) {
    if (!Object.hasOwn(desired, key)) removeField(merged, key, value);
  }
  for (const [key, value] of Object.entries(desired)) {
    const liveValue = merged.get(key);
    const lastValue = previous.get(key);
    if (isRecord(value)) {
      merged.set(key, mergeApplied(asObject(liveValue), asObject(lastValue), value));
    } else if (key === "finalizers" && Array.isArray(liveValue) && Array.isArray(value)) {
      // Finalizers are a set, so keep those that other clients have added.
      const owned = new Set(asArray(lastValue));
      const kept: unknown[] = liveValue.filter((item) => !owned.has(item));
      merged.set(key, [...new Set([...kept, ...(value as unknown[])])]);
    } else {
      merged.set(key, value);
    }
  }
  return Object.fromEntries(merged) as T;
}

/**
 * Removes a field that a server-side apply no longer contains.
 * If the field is `finalizers` or a map such as `labels`, entries from other clients stay.
 */
function removeField(merged: Map<string, unknown>, key: string, lastApplied: unknown): void {
  const liveValue = merged.get(key);
  let remaining: object = {};
  if (isRecord(lastApplied) && isRecord(liveValue)) {
    remaining = mergeApplied(liveValue, lastApplied, {});
  } else if (key === "finalizers" && Array.isArray(lastApplied) && Array.isArray(liveValue)) {
    remaining = liveValue.filter((item) => !lastApplied.includes(item));
  }
  if (Object.keys(remaining).length === 0) merged.delete(key);
  else merged.set(key, remaining);
}
