/** Parses responses that contain Kubernetes objects, and keeps the exact digits of their large integers. */
import { attachDigits } from "@gatewright/core/cluster";
import { parseJson } from "./response-body.ts";

/**
 * Finds a number of at least 16 digits, or a string that looks like one. The digits come first and are
 * spelled out, because that lets V8 skip most of an ordinary text.
 */
const LONG_NUMBER = /\d\d\d\d\d\d\d\d\d\d\d\d\d\d\d\d(?<=[\s:,[-]\d{16})/;

/**
 * Parses a response like `JSON.parse`. Returns undefined if the text is not JSON.
 *
 * @param key - the field that has the object or the list of objects, if the object isn't the whole response
 */
export function parseObjects(text: string, key?: "object" | "items"): unknown {
  const parsed = parseJson(text);
  if (parsed === undefined || !LONG_NUMBER.test(text)) return parsed;
  attachDigits(parsed, text, (response) => [key ? (response as Record<string, unknown>)[key] : response].flat());
  return parsed;
}
