import type { RecordedReview } from "../../src/protocol/recorded-review.ts";
import { describeObject } from "../state/model.ts";
import { drafts } from "./use-form.ts";

interface DraftLinksProps {
  /** Returns whether the user can already reach a review. */
  isHidden: (review: RecordedReview) => boolean;
  onOpen: (review: RecordedReview) => void;
}

/** Leads to the drafts whose reviews have left the list. */
export function DraftLinks({ isHidden, onOpen }: DraftLinksProps) {
  const reviews = drafts.list().flatMap(({ review }) => (review && !isHidden(review) ? [review] : []));
  if (reviews.length === 0) return null;
  return (
    <nav class="drafts" aria-label="Drafts">
      Your drafts of earlier reviews:
      {reviews.map((review) => (
        <button type="button" key={review.id} onClick={() => onOpen(review)}>
          {review.request.operation} {describeObject(review.request)}
        </button>
      ))}
    </nav>
  );
}
