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
  // Avoid `structuredClone`: in Jest, its result belongs to another realm, which fails `assert.deepStrictEqual`.
  return value === undefined ? value : (JSON.parse(JSON.stringify(value)) as T);
}

/** Returns whether two JSON values are equal. A field with the value undefined is equal to a missing field. */
export function isEqualJson(a: unknown, b: unknown): boolean {
  return isDeepStrictEqual(copyJson(a), copyJson(b));
}
