/** Marks hidden values that have changed. The marks don't depend on the values, so they can't confirm a guess. */
import { isRecord } from "@gatewright/core/k8s";
import { CHANGED, MUTATED, REMOVED } from "../protocol/placeholders.ts";
import type { RecordedChange } from "../protocol/recorded-review.ts";

/** Longer texts are compared by their start, because V8 hashes very long strings only by their length. */
const MAX_IDENTITY_LENGTH = 1_000;

/** A value, and its copy without secrets. */
interface Version {
  readonly raw: unknown;
  readonly redacted: unknown;
}

/** Returns `after.redacted`, changed in place so that it differs from `before.redacted` wherever the raw values do. */
export function markChanges<T>(before: Version, after: Version & { readonly redacted: T }): T {
  const { redacted } = after;
  if (typeof redacted === "string") {
    const isHiddenChange = redacted === before.redacted && after.raw !== before.raw;
    return isHiddenChange ? (redacted.replaceAll(REMOVED, CHANGED) as T) : redacted;
  }
  const mark = (oldKey: string | number, key: string | number): void => {
    const member = getMember(after, key);
    const marked = markChanges(getMember(before, oldKey), member);
    if (marked !== member.redacted) Reflect.set(redacted as object, key, marked);
  };
  if (Array.isArray(redacted) && Array.isArray(before.redacted)) {
    // Reverse the indexes, so that `pop` pairs items with the same identity in their order.
    const oldItems: unknown[] = before.redacted;
    const oldIndexes = Map.groupBy([...oldItems.keys()].reverse(), (index) => getIdentity(oldItems[index]));
    for (const [index, item] of redacted.entries()) {
      const oldIndex = oldIndexes.get(getIdentity(item))?.pop();
      if (oldIndex !== undefined) mark(oldIndex, index);
    }
  } else if (isRecord(redacted) && isRecord(before.redacted)) {
    for (const key of Object.keys(redacted)) if (Object.hasOwn(before.redacted, key)) mark(key, key);
  }
  return redacted;
}

function getMember({ raw, redacted }: Version, key: string | number): Version {
  return { raw: Reflect.get(Object(raw), key), redacted: Reflect.get(Object(redacted), key) };
}

/** Returns what identifies a list's item even if it has moved: its name, or the text of an argument. */
function getIdentity(item: unknown): string {
  const identity = isRecord(item) ? item["name"] : item;
  return typeof identity === "string" ? identity.slice(0, MAX_IDENTITY_LENGTH) : "";
}

/** Marks the hidden texts in a redacted patch that replace others. */
export function markReplacements(patch: readonly RecordedChange[]): RecordedChange[] {
  // An insertion into a list replaces the name and the value of each later item, although these have only moved.
  const renamedItems = new Set(patch.filter(({ path }) => path.endsWith("/name")).map(({ path }) => getParent(path)));
  return patch.map((change) => {
    const { op, path, value } = change;
    if (op !== "replace" || typeof value !== "string") return change;
    const hasMoved = path.endsWith("/value") && renamedItems.has(getParent(path));
    return hasMoved ? change : { ...change, value: value.replaceAll(REMOVED, MUTATED) };
  });
}

function getParent(path: string): string {
  return path.slice(0, path.lastIndexOf("/")).slice(-MAX_IDENTITY_LENGTH);
}
