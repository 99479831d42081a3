import { asArray, asObject, getPath, isEqualData, isRecord } from "@gatewright/core/k8s";

/**
 * Replays a webhook's change on the object that the author has written, so that the result has no default values.
 *
 * @param before - `written` with its default values, as the webhook got it
 * @param after - `before` with the webhook's change
 */
export function replayChange(written: unknown, before: unknown, after: unknown): unknown {
  if (isEqualData(before, after)) return written;
  if (Array.isArray(before) && Array.isArray(after)) return replayListChange(asArray(written), before, after);
  if (!isRecord(before) || !isRecord(after)) return after;
  const fields = new Map(Object.entries(asObject(written)));
  for (const key of Object.keys({ ...before, ...after })) {
    fields.set(key, replayChange(fields.get(key), getPath(before, key), getPath(after, key)));
  }
  // Drop a Secret's `stringData`. It's already merged into `data`, and would overwrite the webhook's change.
  if (after["kind"] === "Secret" && !isEqualData(before["data"], after["data"])) {
    fields.set("data", after["data"]);
    fields.delete("stringData");
  }
  return Object.fromEntries([...fields].filter(([, value]) => value !== undefined));
}

function replayListChange(written: readonly unknown[], before: unknown[], after: unknown[]): unknown[] {
  const afterToBefore = matchItems(after, before);
  const beforeToWritten = matchItems(before, written);
  return after.flatMap((item, index) => {
    const beforeIndex = afterToBefore.get(index);
    if (beforeIndex === undefined) return [item];
    const writtenIndex = beforeToWritten.get(beforeIndex);
    if (writtenIndex !== undefined) return [replayChange(written[writtenIndex], before[beforeIndex], item)];
    // The API server added this element, so leave it out unless the webhook changed it.
    return isEqualData(before[beforeIndex], item) ? [] : [item];
  });
}

/** Maps each index in `list` to the same element's index in `other`. Matches by content, then name, then position. */
function matchItems(list: readonly unknown[], other: readonly unknown[]): Map<number, number> {
  // Treat "" as no name, because that's how Go serializes a missing one.
  const getName = (item: unknown) => (isRecord(item) && item["name"]) || undefined;
  const matchers: ((a: number, b: number) => boolean)[] = [
    (a, b) => isEqualData(list[a], other[b]),
    (a, b) => getName(list[a]) !== undefined && getName(list[a]) === getName(other[b]),
    // Match a named element by position only if the lists are equally long, which suggests that it was renamed.
    (a, b) => a === b && (getName(list[a]) === undefined || list.length === other.length),
  ];
  const matches = new Map<number, number>();
  const unmatched = new Set(other.keys());
  for (const isSame of matchers) {
    for (const index of list.keys()) {
      const match = matches.has(index) ? undefined : [...unmatched].find((candidate) => isSame(index, candidate));
      if (match === undefined) continue;
      matches.set(index, match);
      unmatched.delete(match);
    }
  }
  return matches;
}
