/** The limits on a review's JSON, and its memory estimate. See "Request size and complexity" in docs/limits.md. */
import { BadRequestError } from "../../diagnostics/errors.ts";
import { type JsonMeasurements, measureJson } from "../../json/measure.ts";
import type { AdmissionRequest } from "../../k8s/admission-review.ts";
import type { ValueCounts } from "./count-values.ts";

/** The measurements of a whole request body. */
export interface Complexity {
  readonly bytes: number;
  readonly parsed: JsonMeasurements;
  /** The values in the text. Undefined for a small body without numeric keys, because counting takes time. */
  readonly values: ValueCounts | undefined;
  /** The number of large integers that are written out, unlike `1e21`. */
  readonly writtenIntegers: number;
}

/** Maximum nesting depth, so that plugins can safely recurse into `object`. API servers accept 10,000. */
export const MAX_LEVELS = 1_000;

/** Maximum number of JSON values. Ordinary objects rarely reach half of this limit. */
export const MAX_VALUES = 2 ** 18;

/** The maximum for an UPDATE, which leaves room for the status and the managed fields that a stored object gains. */
const MAX_UPDATE_VALUES = 1.5 * MAX_VALUES;

/**
 * The maximum for an UPDATE that adds no values. An eviction makes a Pod grow without a review, and a drain waits until
 * a controller has removed that Pod's finalizer.
 */
const MAX_NON_GROWING_UPDATE_VALUES = 2 * MAX_VALUES;

/**
 * Maximum number of JSON values in any body. A text has at most one value per byte, so this covers an UPDATE between
 * any two objects of 1.5 MiB, which is etcd's default limit.
 */
const MAX_BODY_VALUES = 3.25 * 2 ** 20;

/**
 * Maximum number of keys in an AdmissionReview, because keys that all differ take seconds to parse and to list. A key
 * takes at least five bytes as JSON and three as protobuf, so this too covers two objects of 1.5 MiB.
 */
const MAX_REVIEW_KEYS = 2 ** 20;

/** Bodies with more values are processed one at a time. No review of two objects within the limits has that many. */
const HUGE_BODY_VALUES = 2 * MAX_NON_GROWING_UPDATE_VALUES;

/**
 * Maximum length of one string, because code that splits or spreads it needs memory for each character. An object of
 * 1.5 MiB has at most 2 MiB, as base64. Don't limit the sum: a CRD's defaults can make a stored object any size.
 */
export const MAX_STRING_LENGTH = 3 * 2 ** 20;
export const STRING_LIMIT = `${MAX_STRING_LENGTH} characters in one string`;

/** Maximum number of integers in a body whose exact digits are kept. */
export const MAX_LARGE_INTEGERS = 2 ** 18;

// The measured memory of a parsed review, including a mutator's copy, in bytes.
const MEMORY_PER_BYTE = 3;
const MEMORY_PER_CONTAINER = 400;
const MEMORY_PER_VALUE = 72;

/** Returns the estimated memory of a parsed body and of a mutator's copy, in bytes. */
export function estimateMemory({ bytes, parsed, values }: Complexity): number {
  const valueCount = values?.total ?? parsed.values;
  return MEMORY_PER_BYTE * bytes + Math.max(MEMORY_PER_CONTAINER * parsed.containers, MEMORY_PER_VALUE * valueCount);
}

/** @throws BadRequestError with status 413 if parsing could exhaust the heap */
export function assertSafeToParse({ total, keys }: ValueCounts, kind: "admission" | "conversion"): void {
  if (total > MAX_BODY_VALUES) throw new BadRequestError(413, "the body has too many values");
  // A conversion is for a list of any length.
  if (kind === "admission" && keys > MAX_REVIEW_KEYS) throw new BadRequestError(413, "the body has too many keys");
}

/** Returns whether a body can need so much memory that no other such body may be parsed beside it. */
export function isHuge({ total }: ValueCounts): boolean {
  return total > HUGE_BODY_VALUES;
}

/**
 * Returns the limit that an admission request exceeds, such as `1000 levels`. The depth and the values of `oldObject`
 * don't count, or a stored object that exceeds them could be neither repaired nor deleted.
 */
export function findExceededAdmissionLimit(request: AdmissionRequest, complexity: Complexity): string | undefined {
  const { parsed, values, writtenIntegers } = complexity;
  if (parsed.levels > MAX_LEVELS && isTooDeep({ request: { ...request, oldObject: null } })) {
    return `${MAX_LEVELS} levels`;
  }
  if (parsed.longestString > MAX_STRING_LENGTH) return STRING_LIMIT;
  if (writtenIntegers > MAX_LARGE_INTEGERS) return `${MAX_LARGE_INTEGERS} large integers`;
  return values && findExceededValueLimit(request, values);
}

/** Checks only the number of values, which needs no parsed objects. */
export function findExceededValueLimit(request: AdmissionRequest, values: ValueCounts): string | undefined {
  const maxValues = getMaxValues(request, values);
  return values.total - values.oldObject > maxValues ? `${maxValues} values` : undefined;
}

function getMaxValues({ operation }: AdmissionRequest, values: ValueCounts): number {
  if (operation !== "UPDATE") return MAX_VALUES;
  return values.object > values.oldObject ? MAX_UPDATE_VALUES : MAX_NON_GROWING_UPDATE_VALUES;
}

export function isTooDeep(json: object): boolean {
  return measureJson(json).levels > MAX_LEVELS;
}
