import { formatDuration, formatTimeOfDay, ResultIcon } from "@gatewright/ui";
import type { Ref } from "preact";
import { memo } from "preact/compat";
import { useMemo, useState } from "preact/hooks";
import { listChangingPlugins } from "../../src/protocol/changing-plugins.ts";
import type { RecordedReview } from "../../src/protocol/recorded-review.ts";
import { describeObject, type Filter, filterReviews, type Model, noFilter } from "../state/model.ts";
import { ActivityChart } from "./activity-chart.tsx";
import { ListNotices } from "./list-notices.tsx";
import { ResultFilter, SearchFilters } from "./review-filters.tsx";

/** How many characters of its first finding a row shows. */
const MAX_PREVIEW_LENGTH = 200;
/** The number of rows that PageUp and PageDown skip. */
const PAGE_ROWS = 10;

const toRowId = (reviewId: string) => `review-${reviewId}`;

/** Memoized, so that a new review doesn't re-render the existing rows. */
const Row = memo(function Row(props: {
  review: RecordedReview;
  requestDenial: string | undefined;
  isSelected: boolean;
}) {
  const { review, requestDenial, isSelected } = props;
  const { phase, webhook, request, findings } = review;
  const [finding] = findings;
  const changingPlugins = listChangingPlugins(review);
  const isAdmitted = review.result === "allowed" || review.result === "changed";
  return (
    <li id={toRowId(review.id)} role="option" aria-selected={isSelected}>
      <ResultIcon result={review.result} />
      <span class="what">
        <b>{request.operation}</b> {describeObject(request)}
      </span>
      <time title={review.time}>{formatTimeOfDay(review.time)}</time>
      <span class="call" title={review.path}>
        {phase} <span>{webhook}</span> by {request.userInfo.username}
      </span>
      <span class="duration">{formatDuration(review.milliseconds)}</span>
      {finding && <span class="why">{`${finding.plugin}: ${finding.message.slice(0, MAX_PREVIEW_LENGTH)}`}</span>}
      {changingPlugins.length > 0 && <span class="why">Changed by {changingPlugins.join(", ")}</span>}
      {isAdmitted && !requestDenial && <span class="why">This webhook's verdict, not the API server's</span>}
      {requestDenial && <span class="why request-denial">{requestDenial}</span>}
    </li>
  );
});

interface ReviewListProps {
  model: Model;
  /** The result of `findRequestDenials`. */
  requestDenials: ReadonlyMap<string, string>;
  selectedId: string | undefined;
  onSelect: (review: RecordedReview) => void;
  /** Opens the details of the selected review. Enter also moves the focus there, but a click doesn't. */
  onOpen: (options: { movesFocus: boolean }) => void;
  listRef: Ref<HTMLUListElement>;
}

/** Lists the recorded reviews, newest first, with filters. Pausing freezes the list, but not the chart. */
export function ReviewList(props: ReviewListProps) {
  const { model, requestDenials, selectedId, onSelect, onOpen, listRef } = props;
  const [filter, setFilter] = useState<Filter>(noFilter);
  const [pausedReviews, setPausedReviews] = useState<Model["reviews"]>();
  const reviews = pausedReviews ?? model.reviews;
  const { shown, counts, total } = useMemo(() => filterReviews(reviews.values(), filter), [reviews, filter]);
  const namespaces = useMemo(() => {
    const names = [...reviews.values()].map(({ request }) => request.namespace ?? "");
    return [...new Set(names)].filter(Boolean).sort();
  }, [reviews]);
  const newWhilePaused = pausedReviews && [...model.reviews.keys()].filter((id) => !pausedReviews.has(id)).length;

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === "Enter" && selectedId !== undefined) return onOpen({ movesFocus: true });
    const index = shown.findIndex(({ id }) => id === selectedId);
    const nextIndex = {
      ArrowDown: index + 1,
      ArrowUp: Math.max(0, index - 1),
      PageDown: Math.min(index + PAGE_ROWS, shown.length - 1),
      PageUp: Math.max(0, index - PAGE_ROWS),
      Home: 0,
      End: shown.length - 1,
    }[event.key];
    if (nextIndex === undefined) return;
    event.preventDefault();
    const review = shown[nextIndex];
    if (review === undefined) return;
    onSelect(review);
    document.getElementById(toRowId(review.id))?.scrollIntoView({ block: "nearest" });
  };
  const onClick = (event: MouseEvent) => {
    const row = (event.target as Element).closest("li");
    const review = shown.find(({ id }) => row?.id === toRowId(id));
    if (review === undefined) return;
    onSelect(review);
    onOpen({ movesFocus: false });
  };
  const updateFilter = (change: Partial<Filter>) => setFilter({ ...filter, ...change });

  return (
    <section class="list" aria-label="Reviews">
      <div class="toolbar">
        <ActivityChart minutes={model.minutes} />
        <button
          type="button"
          aria-pressed={pausedReviews !== undefined}
          onClick={() => setPausedReviews(pausedReviews ? undefined : model.reviews)}
        >
          {pausedReviews ? `Continue (${newWhilePaused} new)` : "Pause"}
        </button>
      </div>
      <ResultFilter filter={filter} onChange={updateFilter} counts={counts} total={total} />
      <SearchFilters
        filter={filter}
        onChange={updateFilter}
        plugins={model.server?.plugins ?? []}
        namespaces={namespaces}
      />
      <ul
        ref={listRef}
        role="listbox"
        aria-label="Reviews, newest first"
        tabIndex={0}
        aria-activedescendant={selectedId && toRowId(selectedId)}
        onKeyDown={onKeyDown}
        onClick={onClick}
      >
        {shown.map((review) => (
          <Row
            key={review.id}
            review={review}
            requestDenial={requestDenials.get(review.id)}
            isSelected={review.id === selectedId}
          />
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
      <ListNotices model={model} />
    </section>
  );
}
