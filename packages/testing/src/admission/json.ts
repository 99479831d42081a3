import { isDeepStrictEqual } from "node:util";

/** One operation of a JSON Patch (RFC 6902). The fields are not validated. */
export interface JsonPatchOperation {
  readonly op: string;
  readonly path: string;
  readonly from?: string;
  readonly value?: unknown;
}

/** Copies a JSON value. Fields with the value undefined are omitted. */
export function copyJson<T>(value: T): T {
  // Jest runs tests in their own realm. `assert.deepStrictEqual` would treat the result of `structuredClone` as
  // different, because it is from another realm.
  return value === undefined ? value : (JSON.parse(JSON.stringify(value)) as T);
}

/** Returns whether two JSON values are equal. A field with the value undefined is equal to a missing field. */
export function isEqualJson(a: unknown, b: unknown): boolean {
  return isDeepStrictEqual(copyJson(a), copyJson(b));
}
