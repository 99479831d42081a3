import { useEffect, useRef, useState } from "preact/hooks";
import { type Count, type Model, toEpochMinute } from "../state/model.ts";

const MINUTES = 30;
const REFRESH_MS = 10_000;

// Dimensions, in SVG units.
const HEIGHT = 24;
const BAR_WIDTH = 3;
const BAR_STEP = 4;

/** The y-axis covers at least this many reviews. */
const MIN_SCALE = 4;

const ZERO_COUNT: Count = { reviews: 0, denials: 0 };

const sumCounts = (counts: Iterable<Count>): Count =>
  [...counts].reduce(
    (sum, { reviews, denials }) => ({
      reviews: sum.reviews + reviews,
      denials: sum.denials + denials,
    }),
    ZERO_COUNT,
  );

const formatCount = ({ reviews, denials }: Count) =>
  `${reviews} ${reviews === 1 ? "review" : "reviews"}, ${denials} denied`;

function renderBar(className: string, count: number, scale: number, index: number) {
  // A count above zero stays visible, however small it is compared to the scale.
  const height = count === 0 ? 0 : Math.max(1, (count / scale) * HEIGHT);
  return <rect class={className} x={index * BAR_STEP} y={HEIGHT - height} width={BAR_WIDTH} height={height} />;
}

/** Shows the reviews and denials in each of the last 30 minutes. */
export function ActivityChart({ minutes }: { minutes: Model["minutes"] }) {
  // Update the live region on a timer, so that screen readers don't announce every review.
  const [announcement, setAnnouncement] = useState("");
  const latestSummary = useRef("");
  latestSummary.current = formatCount(sumCounts(minutes.values()));
  // Forces a render, so that the chart advances even when no reviews arrive.
  const [, setNow] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => {
      setAnnouncement(latestSummary.current);
      setNow(Date.now());
    }, REFRESH_MS);
    return () => clearInterval(timer);
  }, []);

  const firstMinute = toEpochMinute(Date.now()) - MINUTES + 1;
  const bars = Array.from({ length: MINUTES }, (_, index) => minutes.get(firstMinute + index) ?? ZERO_COUNT);
  const scale = Math.max(MIN_SCALE, ...bars.map(({ reviews }) => reviews));
  return (
    <figure class="chart">
      <svg viewBox={`0 0 ${MINUTES * BAR_STEP} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
        {bars.flatMap(({ reviews, denials }, index) => [
          renderBar("all", reviews, scale, index),
          renderBar("denied", denials, scale, index),
        ])}
      </svg>
      <figcaption>
        {formatCount(sumCounts(bars))} in {MINUTES} minutes
      </figcaption>
      <p class="hidden" role="status">
        {announcement}
      </p>
    </figure>
  );
}
