import { Findings, formatDuration, JsonPatch, ResultIcon, resultNames } from "@gatewright/ui";
import { applyPatch, toYaml, toYamlLines } from "@gatewright/ui/yaml";
import { useEffect, useMemo, useRef } from "preact/hooks";
import type { EditRequest, ReviewRequest } from "../../src/protocol/api.ts";
import type { RecordedReview } from "../../src/protocol/recorded-review.ts";
import type { FormValues } from "../drafts/draft-store.ts";
import { postInput, toUserInfo, toUserValues } from "../drafts/form-values.ts";
import { useForm } from "../drafts/use-form.ts";
import { post } from "../state/connection.ts";
import { RequestForm } from "./request-form.tsx";
import { DiffView } from "./yaml-view.tsx";

function ReviewResult({ title, review }: { title: string; review: RecordedReview }) {
  const { result, milliseconds, findings, request, patch } = review;
  return (
    <section aria-label={title}>
      <h3>
        {title} <ResultIcon result={result} /> {resultNames[result]}
        <span class="duration">{formatDuration(milliseconds)}</span>
      </h3>
      <Findings findings={findings} />
      {patch.length > 0 && <DiffView before={request.object} after={applyPatch(request.object, patch)} />}
      {patch.length > 0 && <JsonPatch patch={patch} />}
    </section>
  );
}

/** Holds the form for editing a recorded request, and the review of its last replay. */
export function useReplay(review: RecordedReview) {
  const { request } = review;
  const original = useMemo((): FormValues => {
    const text = toYaml(request.object ?? request.oldObject);
    return { text, ...toUserValues(request.userInfo), operation: request.operation, resource: "" };
  }, [request]);
  const form = useForm<RecordedReview>(review, original);

  const toRequest = async (values: FormValues): Promise<RecordedReview["request"]> => {
    const { text } = values;
    const edited =
      text === original.text
        ? request
        : await postInput<RecordedReview["request"]>("api/edit", { request, text } satisfies EditRequest);
    return { ...edited, userInfo: toUserInfo(values, request.userInfo) };
  };
  return {
    form,
    /** Returns the request in the form. If it's invalid, the form says why, and the result is undefined. */
    getRequest: () => form.read(toRequest),
    /** Replays the request in the form, and returns its review with the values that the user has entered. */
    async submit(): Promise<RecordedReview | undefined> {
      let entered = request;
      const after = await form.submit(async (values) => {
        entered = await toRequest(values);
        const body: ReviewRequest = { path: review.path, request: entered, replica: review.replica };
        return post<RecordedReview>("api/review", body);
      });
      // The request in the replay's review is redacted again, and is a dry run.
      return after && { ...after, request: entered };
    },
  };
}

/** Lets the user edit a recorded request and replay it as a dry run. */
export function Replay({ review, replay }: { review: RecordedReview; replay: ReturnType<typeof useReplay> }) {
  const { form } = replay;
  const { result } = form;
  const results = useRef<HTMLDivElement>(null);
  useEffect(() => results.current?.scrollIntoView({ block: "nearest" }), [result]);
  const findDeniedLine = () => {
    const field = review.findings.find((finding) => finding.field)?.field;
    return field ? toYamlLines(review.request.object ?? review.request.oldObject).findLineIndex(field) : 0;
  };
  return (
    <RequestForm
      form={form}
      findFirstLine={findDeniedLine}
      submitLabel="Replay as a dry run"
      onSubmit={() => void replay.submit()}
    >
      <p class="hidden" role="status">
        {result && `The result of the changed request: ${resultNames[result.result]}`}
      </p>
      {result && (
        <div ref={results} class="results-of-replay">
          <ReviewResult title="Before" review={review} />
          <ReviewResult title="After" review={result} />
        </div>
      )}
    </RequestForm>
  );
}
