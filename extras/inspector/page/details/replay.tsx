import { Findings, formatDuration, JsonPatch, ResultIcon, resultNames } from "@gatewright/ui";
import { applyPatch } from "@gatewright/ui/yaml";
import { useEffect, useRef } from "preact/hooks";
import type { ReplayRequest, ReplayResult } from "../../src/protocol/api.ts";
import type { RecordedReview } from "../../src/protocol/recorded-review.ts";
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

/** A replay, with the request as the user entered it. In `after`, its values are redacted again. */
export interface Replayed extends ReplayResult {
  readonly request: RecordedReview["request"];
}

interface ReplayProps {
  review: RecordedReview;
  /** The last replay. The parent holds it, so that it survives a switch to another tab. */
  result: Replayed | undefined;
  onResult: (result: Replayed | undefined) => void;
}

/** Lets the user edit a recorded request and replay it as a dry run. */
export function Replay({ review, result, onResult }: ReplayProps) {
  const results = useRef<HTMLDivElement>(null);
  useEffect(() => results.current?.scrollIntoView({ block: "nearest" }), [result]);
  return (
    <RequestForm
      request={review.request}
      field={review.findings.find(({ field }) => field)?.field}
      submitLabel="Replay as a dry run"
      onSubmit={async (request) => {
        const body: ReplayRequest = { id: review.id, request };
        onResult({ ...(await post<ReplayResult>("api/replay", body)), request });
      }}
      onError={() => onResult(undefined)}
    >
      <p class="hidden" role="status">
        {result && `The result of the changed request: ${resultNames[result.after.result]}`}
      </p>
      {result && (
        <div ref={results} class="results-of-replay">
          <ReviewResult title="Before" review={result.before} />
          <ReviewResult title="After" review={result.after} />
        </div>
      )}
    </RequestForm>
  );
}
