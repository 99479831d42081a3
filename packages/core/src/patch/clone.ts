import { copyWithoutPrototype } from "../k8s/object.ts";
import { isPlain } from "./added-values.ts";

/** Makes all fields of `T` writable, also in nested objects. The reverse of `DeepReadonly`. */
export type DeepWritable<T> = T extends object ? { -readonly [K in keyof T]: DeepWritable<T[K]> } : T;

/**
 * Returns a deep copy of JSON data, which you can change. Use it for each template that a mutator adds to its object: a
 * constant, or a part of `config`, of `state` or of a result of `cluster.get()`. Unlike `structuredClone`, it also copies
 * parts of the mutator's object. Instances of classes are not copied.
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
