import type { KubernetesObject } from "@gatewright/core";
import { parseJson } from "./response-body.ts";

/** One page of a list from the API server. Contains only the fields that this client reads. */
export interface Page<Item = KubernetesObject | Buffer> {
  apiVersion?: string;
  kind?: string;
  metadata?: { resourceVersion?: string; continue?: string };
  /** Each object, or its JSON if the page was split. */
  items?: Item[] | null;
}

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const OPEN_BRACKET = 0x5b;
const CLOSE_BRACKET = 0x5d;
const OPEN_BRACE = 0x7b;
const CLOSE_BRACE = 0x7d;

/** The number of brackets around an item: those of the page and of its `items`. */
const ITEM_LEVEL = 2;

/** From this length on, a native search for the end of a string is faster than a loop. */
const LONG_STRING = 64;

/**
 * Parses a page apart from its objects, so that the caller can parse and drop them one by one. A parsed object can take
 * 50 times as much memory as its JSON. Returns undefined if the rest of the page is not a JSON object.
 */
export function splitPage(json: Buffer): Page<Buffer> | undefined {
  const texts: Buffer[] = [];
  // The page's JSON, with an index into `texts` in place of each object in an array.
  let outline = "";
  let copiedUpTo = 0;
  let level = 0;
  let isInArray = false;
  for (let at = 0; at < json.length; at++) {
    const byte = json[at];
    if (byte === QUOTE) {
      at = findClosingQuote(json, at);
    } else if (byte === OPEN_BRACE || byte === OPEN_BRACKET) {
      if (level === ITEM_LEVEL && isInArray) {
        outline += `${json.toString("utf8", copiedUpTo, at)}${texts.length}`;
        copiedUpTo = at;
      }
      if (++level === ITEM_LEVEL) isInArray = byte === OPEN_BRACKET;
    } else if ((byte === CLOSE_BRACE || byte === CLOSE_BRACKET) && --level === ITEM_LEVEL && isInArray) {
      texts.push(json.subarray(copiedUpTo, at + 1));
      copiedUpTo = at + 1;
    }
  }
  const page = parseJson(outline + json.toString("utf8", copiedUpTo));
  if (typeof page !== "object" || page === null) return undefined;
  const { items } = page as Page<number>;
  return { ...page, items: (items ?? []).map((index) => texts[index] ?? Buffer.alloc(0)) };
}

function findClosingQuote(json: Buffer, openingQuote: number): number {
  let at = openingQuote + 1;
  const shortEnd = Math.min(at + LONG_STRING, json.length);
  for (; at < shortEnd; at++) {
    if (json[at] === QUOTE) return at;
    if (json[at] === BACKSLASH) at++;
  }
  const quote = json.indexOf(QUOTE, at);
  if (quote !== -1 && json[quote - 1] !== BACKSLASH) return quote;
  while (at < json.length && json[at] !== QUOTE) at += json[at] === BACKSLASH ? 2 : 1;
  return at;
}
