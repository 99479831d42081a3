import { isDigit } from "../../json/values.ts";

/** The number of JSON values in a text, as `docs/limits.md` defines it. */
export interface ValueCounts {
  readonly total: number;
  /** The part of `total` that is in `request.object`, if the text is an AdmissionReview. */
  readonly object: number;
  /** The part of `total` that is in `request.oldObject`. */
  readonly oldObject: number;
  /** The number of keys in the whole text. */
  readonly keys: number;
  /** The byte ranges between the brackets of the request's fields that take long to parse. */
  readonly largeFields: readonly { readonly start: number; readonly end: number }[];
}

/** A field of this size can take milliseconds to parse. */
const LARGE_FIELD_BYTES = 2 ** 17;

/** What a numeric key adds to the count. V8 stores `{"34":0}` like an array of 35 items. */
const NUMERIC_KEY_VALUES = 4;

/** The nesting depth of `request` in a review. */
const REQUEST_LEVEL = 2;

const encode = (text: string) => new TextEncoder().encode(text);

const [QUOTE, BACKSLASH, COMMA, COLON, OPEN_BRACKET, OPEN_BRACE, CLOSE_BRACKET, CLOSE_BRACE] = encode('"\\,:[{]}');
/** The escapes of the digits are `\u0030` to `\u0039`. */
const DIGIT_ESCAPE = encode("\\u003");
const OBJECT_KEY = encode('"object"');
const OLD_OBJECT_KEY = encode('"oldObject"');

/**
 * Counts the commas, colons and opening brackets outside of strings, without parsing the text. Unlike a count of the
 * parsed values, this includes duplicate keys, which an API server passes on in `managedFields`.
 */
export function countValues(json: Uint8Array): ValueCounts {
  const counts = { total: 0, object: 0, oldObject: 0, keys: 0, largeFields: [] as { start: number; end: number }[] };
  let level = 0;
  let stringStart = 0;
  let isNumeric = false;
  let contentStart = 0;
  let requestField = { keyStart: 0, valuesBefore: 0 };
  for (let at = 0; at < json.length; at++) {
    switch (json[at]) {
      case QUOTE:
        stringStart = at;
        isNumeric = isNumericString(json, at);
        at = findClosingQuote(json, at);
        break;
      case COLON:
        counts.keys++;
        counts.total += isNumeric ? 1 + NUMERIC_KEY_VALUES : 1;
        if (level === REQUEST_LEVEL) requestField = { keyStart: stringStart, valuesBefore: counts.total };
        break;
      case COMMA:
        counts.total++;
        break;
      case OPEN_BRACE:
      case OPEN_BRACKET:
        counts.total++;
        if (level++ === REQUEST_LEVEL) contentStart = at + 1;
        break;
      case CLOSE_BRACE:
      case CLOSE_BRACKET:
        level--;
        if (level === REQUEST_LEVEL) {
          const { keyStart, valuesBefore } = requestField;
          const values = counts.total - valuesBefore;
          if (hasBytesAt(json, keyStart, OBJECT_KEY)) counts.object = values;
          if (hasBytesAt(json, keyStart, OLD_OBJECT_KEY)) counts.oldObject = values;
          if (at - contentStart > LARGE_FIELD_BYTES) counts.largeFields.push({ start: contentStart, end: at });
        }
    }
  }
  return counts;
}

/** Returns the parts of a text that remain if its large fields are emptied. */
export function omitLargeFields(json: Buffer, { largeFields }: ValueCounts): Buffer[] {
  const parts = largeFields.map(({ start }, index) => json.subarray(largeFields[index - 1]?.end, start));
  return [...parts, json.subarray(largeFields.at(-1)?.end)];
}

function findClosingQuote(json: Uint8Array, openingQuote: number): number {
  let at = openingQuote + 1;
  while (at < json.length && json[at] !== QUOTE) at += json[at] === BACKSLASH ? 2 : 1;
  return at;
}

/** Returns whether a string consists of digits, escaped or not. */
function isNumericString(json: Uint8Array, openingQuote: number): boolean {
  let at = openingQuote + 1;
  do {
    if (hasBytesAt(json, at, DIGIT_ESCAPE)) at += DIGIT_ESCAPE.length;
    if (!isDigit(json[at++] ?? 0)) return false;
  } while (json[at] !== QUOTE);
  return true;
}

function hasBytesAt(json: Uint8Array, start: number, bytes: Uint8Array): boolean {
  for (let index = 0; index < bytes.length; index++) if (json[start + index] !== bytes[index]) return false;
  return true;
}
