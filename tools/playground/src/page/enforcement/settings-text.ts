/** Reads and writes `enforcement` in the text of the webhook settings, which is the only place that stores it. */
import type { Enforcement } from "@gatewright/core";
import { type Document, isMap, isScalar, parseDocument } from "yaml";

const KEY = "enforcement";

/** Longer settings aren't parsed outside of the worker, because they could freeze the page. */
const MAX_LENGTH = 20_000;

/** Keeps every scalar as it was typed, and accepts merge keys and repeated keys, as the worker's parser does. */
const parse = (text: string): Document =>
  parseDocument(text, { schema: "failsafe", merge: true, uniqueKeys: false, prettyErrors: false });

/** Returns the value of `enforcement`, which can be invalid. Returns undefined if the text isn't a YAML map. */
export function getEnforcement(text: string): unknown {
  if (text.length > MAX_LENGTH) return undefined;
  try {
    const document = parse(text);
    if (document.errors.length > 0 || (document.contents !== null && !isMap(document.contents))) return undefined;
    return (document.toJS() as Record<string, unknown> | null)?.[KEY] ?? "enforce";
  } catch {
    // The text has an alias without an anchor, or too many aliases.
    return undefined;
  }
}

/** Changes `enforcement` in a text that `getEnforcement` can read, and keeps its other settings and its comments. */
export function setEnforcement(text: string, enforcement: Enforcement): string {
  const document = parse(text);
  const pairs = isMap(document.contents) ? document.contents.items : [];
  const existing = pairs.findLast(({ key }) => isScalar(key) && key.value === KEY);
  if (existing === undefined) document.set(KEY, enforcement);
  else if (isScalar(existing.value)) existing.value.value = enforcement;
  else existing.value = document.createNode(enforcement);
  return document.toString({ lineWidth: 0 });
}
