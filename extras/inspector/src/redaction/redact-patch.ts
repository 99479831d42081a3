import type { RecordedChange } from "../protocol/recorded-review.ts";
import { markReplacements } from "./mark-changes.ts";
import type { Redactor } from "./redact.ts";

/** Returns the keys that lead to the value of a change. */
export function getKeys({ path }: RecordedChange): string[] {
  return path.split("/").slice(1);
}

/** Returns the changes of a mutator without secrets, as in a `RecordedReview`. */
export function redactPatch(
  patch: readonly RecordedChange[],
  isSecretObject: boolean,
  redact: Redactor["redact"],
): RecordedChange[] {
  return markReplacements(
    patch.map((change) =>
      "value" in change ? { ...change, value: redact(change.value, isSecretObject, getKeys(change)) } : change,
    ),
  );
}
