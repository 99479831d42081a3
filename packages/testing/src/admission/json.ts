import { isDeepStrictEqual } from "node:util";
import { copyJson } from "@gatewright/core/k8s";

/** One operation of a JSON Patch (RFC 6902). The fields are not validated. */
export interface JsonPatchOperation {
  readonly op: string;
  readonly path: string;
  readonly from?: string;
  readonly value?: unknown;
}

/** Returns whether two JSON values are equal. A field with the value undefined is equal to a missing field. */
export function isEqualJson(a: unknown, b: unknown): boolean {
  return isDeepStrictEqual(copyJson(a), copyJson(b));
}
