import { copyWithoutPrototype } from "../k8s/object.ts";
import { isPlain } from "./added-values.ts";

/** Makes `T` recursively writable. The inverse of `DeepReadonly`. */
export type DeepWritable<T> = T extends object ? { -readonly [K in keyof T]: DeepWritable<T[K]> } : T;

/**
 * Returns a mutable deep copy of JSON data. Use it whenever a mutator adds a shared value to its object, such as a
 * constant or part of `config`, `state` or a `cluster.get()` result. Unlike `structuredClone`, it also works on parts
 * of the mutator's object. Class instances aren't copied.
 *
 * @example
 * (spec.initContainers ??= []).unshift(clone(SIDECAR));
 */
export function clone<T>(value: T): DeepWritable<T>;
export function clone(value: unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => clone(item));
  if (typeof value !== "object" || value === null || !isPlain(value)) return value;
  const copy: Record<string, unknown> =
    Object.getPrototypeOf(value) === null ? copyWithoutPrototype(value) : { ...value };
  for (const key of Object.keys(copy)) copy[key] = clone(copy[key]);
  return copy;
}
