import type { RecordedReview } from "../../src/protocol/recorded-review.ts";

/** The longest pause between two webhook calls that still count as the same request. */
const MAX_GAP_MS = 1_000;

/**
 * Finds the reviews whose request was denied by another webhook. Returns a note for each of them, by review id.
 *
 * The API server sends a different `uid` to each webhook, so the object, the user and the time must identify a request.
 */
export function findRequestDenials(reviews: Iterable<RecordedReview>): Map<string, string> {
  const notes = new Map<string, string>();
  for (const similar of Map.groupBy(reviews, getRequestKey).values()) {
    for (const [review, denyingReview] of findDenyingReviews(similar)) {
      if (denyingReview !== review) notes.set(review.id, describeDenial(denyingReview));
    }
  }
  return notes;
}

/** Maps each review of a denied request to the review that denied it, which can be the same one. */
function findDenyingReviews(similar: readonly RecordedReview[]): Map<RecordedReview, RecordedReview> {
  const denyingReviews = new Map<RecordedReview, RecordedReview>();
  const denied = similar.filter(({ result }) => result === "denied");
  const findDenyingReview = (review: RecordedReview, next: RecordedReview | undefined) => {
    if (review.result === "denied") return review;
    if (review.phase === "validate") return denied.find((other) => isParallelCall(review, other));
    // Mutating webhooks are called in sequence, so a call that follows closely belongs to the same request.
    return next !== undefined && isFollowedBy(review, next) ? denyingReviews.get(next) : undefined;
  };
  // Start with the newest review, because the outcome for a mutating webhook depends on the call after it.
  const newestFirst = similar.toSorted((a, b) => getStart(a) - getStart(b)).reverse();
  for (const [index, review] of newestFirst.entries()) {
    const denyingReview = findDenyingReview(review, newestFirst[index - 1]);
    if (denyingReview !== undefined) denyingReviews.set(review, denyingReview);
  }
  return denyingReviews;
}

function isFollowedBy(review: RecordedReview, next: RecordedReview): boolean {
  return getStart(next) - (getStart(review) + review.milliseconds) <= MAX_GAP_MS;
}

function getStart({ time }: RecordedReview): number {
  return Date.parse(time);
}

/** Returns the properties that all reviews of one request have in common. */
function getRequestKey({ request }: RecordedReview): string {
  const { operation, resource, subResource, namespace, name, userInfo, object, oldObject, dryRun = false } = request;
  // Prefer `generateName`, because only validating webhooks get the generated name.
  const objectName = (operation === "CREATE" && object?.metadata?.generateName) || name;
  const target = [resource.group, resource.resource, subResource, namespace, objectName];
  return JSON.stringify([operation, target, oldObject?.metadata?.resourceVersion, userInfo.username, dryRun]);
}

/** The API server calls all validating webhooks at the same time, with the same object. */
function isParallelCall(review: RecordedReview, other: RecordedReview): boolean {
  if (other.phase !== "validate" || other.webhook === review.webhook) return false;
  if (Math.abs(getStart(other) - getStart(review)) > MAX_GAP_MS) return false;
  return JSON.stringify(other.request.object) === JSON.stringify(review.request.object);
}

function describeDenial({ findings, webhook }: RecordedReview): string {
  const denial = findings.find(({ kind, enforcement }) => kind === "denial" && enforcement === undefined);
  return `Request denied by ${denial === undefined ? webhook : `${denial.plugin} in ${webhook}`}`;
}
