import { useRef, useState } from "preact/hooks";
import type { InputIssue } from "../../src/protocol/api.ts";
import type { RecordedReview } from "../../src/protocol/recorded-review.ts";
import { type Draft, DraftStore, type FormValues, isSameValues } from "./draft-store.ts";

// A draft can contain secrets, so it must not outlive the tab, as it would in `localStorage` or in the URL.
export const drafts = new DraftStore(() => sessionStorage);

type Action<Result> = (values: FormValues) => Promise<Result>;

/** The inputs of a form, and the result of its last submission. */
export interface Form<Result> {
  readonly original: FormValues;
  readonly values: FormValues;
  readonly draft: Draft | undefined;
  readonly isEdited: boolean;
  /** Whether a reload would lose the last edits. */
  readonly isOnlyInMemory: boolean;
  readonly isBusy: boolean;
  /** Why the last action failed, until the next edit. */
  readonly issue: InputIssue | undefined;
  readonly result: Result | undefined;
  /** Whether the result is for other values than the current ones. */
  readonly isStale: boolean;
  /** Saves a draft, or deletes it if the values are the original ones again. */
  change(values: Partial<FormValues>, lineIndex?: number): void;
  /** Runs an action with the current values. If it fails, sets `issue` and returns undefined. */
  read<Value>(action: Action<Value>): Promise<Value | undefined>;
  /** Like `read`, but also sets `result`. */
  submit(action: Action<Result>): Promise<Result | undefined>;
}

/** The outcome of an action, with the values that it got. */
type Outcome<Value> = { readonly values: FormValues; readonly value: Value } | undefined;

/** @param review - the review that the form edits. Undefined for "Why not called?" */
export function useForm<Result>(review: RecordedReview | undefined, original: FormValues): Form<Result> {
  const [draft, setDraft] = useState(drafts.get(review));
  const [failure, setFailure] = useState<Outcome<InputIssue>>();
  const [success, setSuccess] = useState<Outcome<Result>>();
  const [pendingCount, setPendingCount] = useState(0);
  const submissionCount = useRef(0);
  // Handlers read the store, because a key press can follow an edit before the next render.
  const getValues = () => drafts.get(review)?.values ?? original;

  const read = async <Value>(action: Action<Value>) => {
    const values = getValues();
    setPendingCount((count) => count + 1);
    setFailure(undefined);
    try {
      return await action(values);
    } catch (error) {
      setFailure({ values, value: error as InputIssue });
      return undefined;
    } finally {
      setPendingCount((count) => count - 1);
    }
  };

  const values = getValues();
  return {
    original,
    values,
    draft,
    isEdited: draft !== undefined,
    isOnlyInMemory: drafts.isOnlyInMemory(review),
    isBusy: pendingCount > 0,
    issue: failure && isSameValues(failure.values, values) ? failure.value : undefined,
    result: success?.value,
    isStale: success !== undefined && !isSameValues(success.values, values),
    change(changed, lineIndex = drafts.get(review)?.lineIndex ?? 0) {
      const next = { ...getValues(), ...changed };
      if (isSameValues(next, original)) drafts.delete(review);
      else drafts.save({ values: next, lineIndex, review });
      setDraft(drafts.get(review));
      setFailure((last) => (last && isSameValues(last.values, next) ? last : undefined));
    },
    read,
    async submit(action) {
      const number = ++submissionCount.current;
      const outcome = await read(async (submitted) => ({ values: submitted, value: await action(submitted) }));
      // A slow response must not replace that of a later submission.
      if (number === submissionCount.current) setSuccess(outcome);
      return outcome?.value;
    },
  };
}
