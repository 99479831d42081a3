/**
 * Reads fields of Kubernetes objects that nobody has validated, like apimachinery's package `unstructured`. A value of
 * the wrong type counts as missing.
 */
import { isRecord } from "./values.ts";

/** Returns the value if it is an object, and `{}` otherwise, including for arrays and null. @internal */
export function asObject(value: unknown): Readonly<Record<string, unknown>> {
  return isRecord(value) ? value : {};
}

/** Returns the value if it is an array, and `[]` otherwise. @internal */
export function asArray(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

/** Returns the value if it is a string. @internal */
export function asString(value: unknown): string | undefined {
  return typeof value === "string" ? value : undefined;
}

/** Returns the strings of an array, and `[]` for all other values. @internal */
export function asStrings(value: unknown): string[] {
  return asArray(value).filter((item) => typeof item === "string");
}

/** Returns the value if it is a finite number. @internal */
export function asNumber(value: unknown): number | undefined {
  return typeof value === "number" && Number.isFinite(value) ? value : undefined;
}

/** Returns the entries of an object, such as `labels` or `annotations`, whose values are strings. @internal */
export function asStringMap(value: unknown): Readonly<Record<string, string>> {
  const entries = Object.entries(asObject(value)).filter(
    (entry): entry is [string, string] => typeof entry[1] === "string",
  );
  return Object.fromEntries(entries);
}

/**
 * Returns the value of a nested field, such as `getPath(pod, "spec", "containers", 0)`. Undefined if a field of the
 * path is missing.
 * @internal
 */
export function getPath(value: unknown, ...path: readonly (string | number)[]): unknown {
  let current = value;
  for (const key of path) {
    if (typeof current !== "object" || current === null || !Object.hasOwn(current, key)) return undefined;
    current = (current as Record<string, unknown>)[key];
  }
  return current;
}

/** Deep-copies a JSON value, without the fields whose value is undefined. @internal */
export function copyJson<T>(value: T): T {
  // Avoid `structuredClone`: in Jest, its result belongs to another realm, which fails `assert.deepStrictEqual`.
  return value === undefined ? value : (JSON.parse(JSON.stringify(value)) as T);
}
