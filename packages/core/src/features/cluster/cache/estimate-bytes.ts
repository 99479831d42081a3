import { isLargeInteger } from "../../../json/exact-integers.ts";
import { type Container, isContainer, isDigit, isPlain } from "../../../json/values.ts";

const CONTAINER_BYTES = 64;
const ITEM_BYTES = 8;
/** A key that many objects share takes 8 bytes, and a unique one more than 100. */
const KEY_BYTES = 48;
/** V8 stores `{"34":0}` like an array of 35 items. */
const NUMERIC_KEY_BYTES = 300;
/** The header of a string or of a number that isn't a small integer. */
const BOX_BYTES = 16;
/** The exact digits are recorded in maps beside the data. */
const LARGE_INTEGER_BYTES = 400;

/** A shorter string counts as one byte per character, because most strings are short and the search has a fixed cost. */
const MIN_SEARCHED_LENGTH = 48;
/** V8 fails this search without scanning if it stores the string with one byte per character. */
const TWO_BYTE_CHARACTER = /[\u0100-\uffff]/;

/** A cache asks for an object's size when it's listed, when it's stored and when it's removed. */
const estimates = new WeakMap<object, number>();
/** Measuring a smaller object again is cheaper than an entry in the WeakMap. */
const MIN_REMEMBERED_BYTES = 4096;

/** Estimates the heap memory of immutable JSON data. It's too high for ordinary objects, whose keys V8 shares. */
export function estimateBytes(object: object): number {
  const bytes = estimates.get(object) ?? sumBytes(object);
  if (bytes >= MIN_REMEMBERED_BYTES) estimates.set(object, bytes);
  return bytes;
}

/** Skips nested class instances, which can have cycles. Avoids recursion, because objects can be 10,000 levels deep. */
function sumBytes(root: object): number {
  const pending = [root as Container];
  let bytes = 0;
  for (let container = pending.pop(); container !== undefined; container = pending.pop()) {
    bytes += CONTAINER_BYTES;
    if (Array.isArray(container)) {
      for (const item of container) bytes += ITEM_BYTES + visit(item, pending);
      continue;
    }
    for (const key in container) {
      bytes += (isDigit(key.charCodeAt(0)) ? NUMERIC_KEY_BYTES : KEY_BYTES) + key.length;
      bytes += visit(container[key], pending);
    }
  }
  return bytes;
}

/** Returns the size of a primitive value, or adds a container to `pending`. */
function visit(value: unknown, pending: Container[]): number {
  if (typeof value === "string") return BOX_BYTES + value.length * getCharacterBytes(value);
  if (typeof value === "number") return isLargeInteger(value) ? LARGE_INTEGER_BYTES : BOX_BYTES;
  if (isContainer(value) && (Array.isArray(value) || isPlain(value))) pending.push(value);
  return 0;
}

function getCharacterBytes(text: string): number {
  return text.length >= MIN_SEARCHED_LENGTH && TWO_BYTE_CHARACTER.test(text) ? 2 : 1;
}
