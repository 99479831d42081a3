import { type Container, isContainer, isDigit, isPlain } from "./values.ts";

/** Makes `T` recursively writable. The inverse of `DeepReadonly`. */
export type DeepWritable<T> = T extends object ? WritableObject<T> : T;

/** The result of `DeepWritable` for an object or an array. Editors show this name instead of expanding every field. */
export type WritableObject<T> = { -readonly [K in keyof T]: DeepWritable<T[K]> };

/**
 * Returns a mutable deep copy of JSON data. Use it whenever a mutator adds a shared value to its object, such as a
 * constant or part of `config`, `state` or a `cluster.get()` result. Unlike `structuredClone`, it also removes
 * `readonly` from the type. Class instances aren't copied.
 *
 * @example
 * (spec.initContainers ??= []).unshift(clone(SIDECAR));
 */
export function clone<T>(value: T): DeepWritable<T>;
export function clone(value: unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => clone(item));
  if (!isContainer(value) || !isPlain(value)) return value;
  const copy = copyShallow(value);
  for (const key in value) {
    const member = value[key];
    if (isContainer(member) && Object.prototype.hasOwnProperty.call(value, key)) copy[key] = clone(member);
  }
  return copy;
}

export function copyShallow(object: Container): Container {
  return hasNumericKey(object) ? toCompactObject(Object.entries(object)) : { ...object };
}

/**
 * Works like `Object.fromEntries`. That function and a spread allocate 12 KB for each `{"1023":0}`, as if it were an
 * array, so a request of 1 MB could exhaust the heap. `JSON.parse` creates such keys compactly.
 * @internal
 */
export function toCompactObject<T>(entries: readonly (readonly [string, T])[]): Record<string, T> {
  if (!entries.some(([key]) => isDigit(key.charCodeAt(0)))) return Object.fromEntries(entries);
  const members = entries.map(([key]) => `${JSON.stringify(key)}:null`);
  const object = JSON.parse(`{${members.join()}}`) as Record<string, T>;
  for (const [key, value] of entries) object[key] = value;
  return object;
}

/** Checks only the first key, because JavaScript lists numeric keys before all others. */
function hasNumericKey(object: Container): boolean {
  for (const key in object) return isDigit(key.charCodeAt(0));
  return false;
}
