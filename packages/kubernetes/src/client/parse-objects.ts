/** Parses responses that contain Kubernetes objects, and keeps the exact digits of their large integers. */
import { attachDigits, parseJsonWithDigits } from "@gatewright/core/cluster";
import { parseJson } from "./response-body.ts";

/**
 * Finds a number of at least 16 digits, or a string that looks like one. The digits come first and are
 * spelled out, because that lets V8 skip most of an ordinary text.
 */
const LONG_NUMBER = /\d\d\d\d\d\d\d\d\d\d\d\d\d\d\d\d(?<=[\s:,[-]\d{16})/;

/**
 * Parses a response with one object. Returns undefined if the text is not JSON.
 *
 * @param key - the field that has the object, if it isn't the whole response
 */
export function parseObject(text: string, key?: string): unknown {
  const parsed = parseJson(text);
  if (parsed === undefined || !LONG_NUMBER.test(text)) return parsed;
  const { value, digits } = parseJsonWithDigits(text);
  attachDigits(key === undefined ? value : (value as Record<string, unknown>)[key], digits);
  return value;
}

/** Parses one page of a list. Returns undefined if the text is not JSON. */
export function parsePage(text: string): unknown {
  const page = parseJson(text) as { items?: unknown[] } | undefined;
  const items = page?.items;
  if (!Array.isArray(items) || !LONG_NUMBER.test(text)) return page;
  // Parse each item on its own, so that the numbers in an object don't depend on its neighbours.
  for (const [index, itemText] of splitItems(text).entries()) {
    if (LONG_NUMBER.test(itemText)) items[index] = parseObject(itemText);
  }
  return page;
}

/** Returns the text of each object in the `items` of a list, which is its only field with an array. */
function splitItems(text: string): string[] {
  const items: string[] = [];
  const openedAt: number[] = [];
  for (let index = 0; index < text.length; index++) {
    const char = text[index];
    if (char === '"') {
      for (index++; text[index] !== '"'; index++) if (text[index] === "\\") index++;
    } else if (char === "{" || char === "[") {
      openedAt.push(index);
    } else if (char === "}" || char === "]") {
      const start = openedAt.pop();
      if (openedAt.length === 2 && text[openedAt[1] ?? 0] === "[") items.push(text.slice(start, index + 1));
    }
  }
  return items;
}
