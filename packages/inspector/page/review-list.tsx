import type { Ref } from "preact";
import { memo } from "preact/compat";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { RecordedReview } from "../src/recorded-review.ts";
import { type Count, describeObject, type Filter, filterReviews, type Model, noFilter } from "./model.ts";
import { formatClock, formatTime, ResultIcon, resultNames } from "@gatewright/ui";

/** Not rendered again when other reviews arrive. */
const Row = memo(function Row(props: { review: RecordedReview; isSelected: boolean }) {
  const { review, isSelected } = props;
  const { request, findings } = review;
  const [finding] = findings;
  const [, phase, webhook] = review.path.split("/");
  return (
    <li id={`review-${review.id}`} role="option" aria-selected={isSelected}>
      <ResultIcon result={review.result} />
      <span class="what">
        <b>{request.operation}</b> {describeObject(request)}
      </span>
      <time title={review.time}>{formatClock(review.time)}</time>
      <span class="call" title={review.path}>
        {phase} <span>{webhook}</span> by {request.userInfo.username}
      </span>
      <span class="duration">{formatTime(review.milliseconds)}</span>
      {finding && <span class="why">{`${finding.plugin}: ${finding.message.slice(0, 200)}`}</span>}
    </li>
  );
});

const MINUTES = 30;

const sumOf = (counts: Iterable<Count>): Count =>
  [...counts].reduce(
    (sum, { reviews, denials }) => ({
      reviews: sum.reviews + reviews,
      denials: sum.denials + denials,
    }),
    { reviews: 0, denials: 0 },
  );

const describe = ({ reviews, denials }: Count) =>
  `${reviews} ${reviews === 1 ? "review" : "reviews"}, ${denials} denied`;

/** Reviews and denials in each of the last 30 minutes. */
function Chart({ minutes }: { minutes: Model["minutes"] }) {
  // Screen readers say new numbers at most every ten seconds.
  const [spoken, setSpoken] = useState("");
  const total = useRef("");
  total.current = describe(sumOf(minutes.values()));
  const [, setNow] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => {
      setSpoken(total.current);
      setNow(Date.now());
    }, 10_000);
    return () => clearInterval(timer);
  }, []);
  const current = Math.floor(Date.now() / 60_000);
  const bars = Array.from({ length: MINUTES }, (_, index) => {
    return minutes.get(current - MINUTES + 1 + index) ?? { reviews: 0, denials: 0 };
  });
  const highest = Math.max(4, ...bars.map(({ reviews }) => reviews));
  return (
    <figure class="chart">
      <svg viewBox={`0 0 ${MINUTES * 4} 24`} preserveAspectRatio="none" aria-hidden="true">
        {bars.flatMap(({ reviews, denials }, index) =>
          [reviews, denials].map((count, kind) => {
            const height = count === 0 ? 0 : Math.max(1, (count / highest) * 24);
            const name = kind === 0 ? "all" : "denied";
            return <rect class={name} x={index * 4} y={24 - height} width="3" height={height} />;
          }),
        )}
      </svg>
      <figcaption>
        {describe(sumOf(bars))} in {MINUTES} minutes
      </figcaption>
      <p class="hidden" role="status">
        {spoken}
      </p>
    </figure>
  );
}

interface ReviewListProps {
  model: Model;
  selectedId: string | undefined;
  onSelect: (review: RecordedReview) => void;
  /** Called after a click, and with `true` after Enter. */
  onOpen: (movesFocus: boolean) => void;
  listRef: Ref<HTMLUListElement>;
}

/** The recorded reviews, newest first, with filters. */
export function ReviewList(props: ReviewListProps) {
  const { model, selectedId, onSelect, onOpen, listRef } = props;
  const [filter, setFilter] = useState<Filter>(noFilter);
  const [paused, setPaused] = useState<Model["reviews"]>();
  const search = useRef<HTMLInputElement>(null);
  const reviews = paused ?? model.reviews;
  const { shown, counts, total } = useMemo(() => filterReviews(reviews.values(), filter), [reviews, filter]);
  const namespaces = useMemo(() => {
    const names = [...reviews.values()].map(({ request }) => request.namespace ?? "");
    return [...new Set(names)].filter(Boolean).sort();
  }, [reviews]);
  const waiting = paused && [...model.reviews.keys()].filter((id) => !paused.has(id)).length;

  useEffect(() => {
    const focusSearch = (event: KeyboardEvent) => {
      const target = event.composedPath()[0] as Element;
      if (event.key !== "/" || target.matches("input:not([type=radio]), [contenteditable]")) return;
      event.preventDefault();
      search.current?.focus();
    };
    addEventListener("keydown", focusSearch);
    return () => removeEventListener("keydown", focusSearch);
  }, []);

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === "Enter" && selectedId !== undefined) return onOpen(true);
    const index = shown.findIndex(({ id }) => id === selectedId);
    const next = {
      ArrowDown: index + 1,
      ArrowUp: Math.max(0, index - 1),
      PageDown: Math.min(index + 10, shown.length - 1),
      PageUp: Math.max(0, index - 10),
      Home: 0,
      End: shown.length - 1,
    }[event.key];
    const review = next === undefined ? undefined : shown[next];
    if (next === undefined) return;
    event.preventDefault();
    if (review === undefined) return;
    onSelect(review);
    document.getElementById(`review-${review.id}`)?.scrollIntoView({ block: "nearest" });
  };
  const onClick = (event: MouseEvent) => {
    const row = (event.target as Element).closest("li");
    const review = shown.find(({ id }) => row?.id === `review-${id}`);
    if (review === undefined) return;
    onSelect(review);
    onOpen(false);
  };
  const change = (change: Partial<Filter>) => setFilter({ ...filter, ...change });
  const choices = [["", "All", total] as const].concat(
    (Object.keys(resultNames) as (keyof typeof resultNames)[]).map(
      (result) => [result, resultNames[result], counts[result]] as never,
    ),
  );

  return (
    <section class="list" aria-label="Reviews">
      <div class="toolbar">
        <Chart minutes={model.minutes} />
        <button
          type="button"
          aria-pressed={paused !== undefined}
          onClick={() => setPaused(paused ? undefined : model.reviews)}
        >
          {paused ? `Continue (${waiting} new)` : "Pause"}
        </button>
      </div>
      <fieldset class="results">
        <legend class="hidden">Result</legend>
        {choices.map(([result, name, count]) => (
          <label key={result}>
            <input type="radio" name="result" checked={filter.result === result} onChange={() => change({ result })} />
            {name} <span>{count}</span>
          </label>
        ))}
      </fieldset>
      <div class="filters">
        <input
          ref={search}
          type="search"
          placeholder="Search  /"
          aria-label="Search"
          aria-keyshortcuts="/"
          value={filter.text}
          onInput={(event) => change({ text: event.currentTarget.value })}
        />
        <select
          aria-label="Plugin"
          value={filter.plugin}
          onChange={(event) => change({ plugin: event.currentTarget.value })}
        >
          <option value="">Plugin</option>
          {model.server?.plugins.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
        <select
          aria-label="Namespace"
          value={filter.namespace}
          onChange={(event) => change({ namespace: event.currentTarget.value })}
        >
          <option value="">Namespace</option>
          {namespaces.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
      </div>
      <ul
        ref={listRef}
        role="listbox"
        aria-label="Reviews, newest first"
        tabIndex={0}
        aria-activedescendant={selectedId && `review-${selectedId}`}
        onKeyDown={onKeyDown}
        onClick={onClick}
      >
        {shown.map((review) => (
          <Row key={review.id} review={review} isSelected={review.id === selectedId} />
        ))}
      </ul>
      {shown.length === 0 && reviews.size > 0 && (
        <p class="none">
          No review matches the filters.{" "}
          <button type="button" onClick={() => setFilter(noFilter)}>
            Show all
          </button>
        </p>
      )}
    </section>
  );
}
