import type { OmittedReviews } from "../protocol/api.ts";
import { MAX_MEBIBYTES, MAX_REVIEWS } from "../protocol/limits.ts";
import type { RecordedReview } from "../protocol/recorded-review.ts";

const MAX_CHARACTERS = MAX_MEBIBYTES * 2 ** 20;

/** This many recent allowed reviews are kept for as long as denials are. */
const PROTECTED_ALLOWED_REVIEWS = 50;

/** Function that is called for each added review, each evicted review, and each change of `omitted`. @internal */
export type StoreListener = (change: { added?: RecordedReview; removed?: string; omitted?: OmittedReviews }) => void;

/**
 * Keeps the last reviews in memory: 500 reviews, or 16 MiB of JSON. Denials and errors are kept longest, because they
 * are rare, and usually what the user is looking for.
 * @internal
 */
export class ReviewStore {
  /** The reviews as JSON, because parsed objects can take 50 times as much memory. */
  readonly #reviews = new Map<string, string>();
  /** The IDs of the reviews that admitted their request, oldest first. */
  readonly #allowedIds = new Set<string>();
  readonly #listeners = new Set<StoreListener>();
  #totalSize = 0;
  #omitted: OmittedReviews = { skipped: 0, evicted: 0 };

  get omitted(): OmittedReviews {
    return this.#omitted;
  }

  /** Adds a review, or replaces the one with the same ID. Then evicts reviews until the store is within its limits. */
  add(review: RecordedReview): void {
    const text = JSON.stringify(review);
    this.#remove(review.id);
    this.#reviews.set(review.id, text);
    if (review.result === "allowed" || review.result === "changed") this.#allowedIds.add(review.id);
    this.#totalSize += text.length;
    this.#notify({ added: review });
    while (this.#reviews.size > MAX_REVIEWS || this.#totalSize > MAX_CHARACTERS) {
      const evictedId = this.#findNextToEvict();
      this.#remove(evictedId);
      this.#notify({ removed: evictedId });
      this.countOmitted({ evicted: 1 });
    }
  }

  /** Adds to the counts of reviews that the store doesn't have. */
  countOmitted({ skipped = 0, evicted = 0 }: Partial<OmittedReviews>): void {
    this.#omitted = { skipped: this.#omitted.skipped + skipped, evicted: this.#omitted.evicted + evicted };
    this.#notify({ omitted: this.#omitted });
  }

  get(id: string): RecordedReview | undefined {
    const text = this.#reviews.get(id);
    return text === undefined ? undefined : (JSON.parse(text) as RecordedReview);
  }

  /** Yields all reviews, oldest first. They are parsed one at a time, because together they may not fit in memory. */
  *list(): Generator<RecordedReview> {
    for (const text of this.#reviews.values()) yield JSON.parse(text) as RecordedReview;
  }

  /** @returns a function that unsubscribes */
  subscribe(listener: StoreListener): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  #notify(change: Parameters<StoreListener>[0]): void {
    for (const listener of this.#listeners) listener(change);
  }

  #remove(id: string): void {
    this.#totalSize -= this.#reviews.get(id)?.length ?? 0;
    this.#reviews.delete(id);
    this.#allowedIds.delete(id);
  }

  /** Returns the ID of the oldest allowed review, or of the oldest review overall if few allowed ones remain. */
  #findNextToEvict(): string {
    const [oldest = ""] = this.#allowedIds.size > PROTECTED_ALLOWED_REVIEWS ? this.#allowedIds : this.#reviews.keys();
    return oldest;
  }
}
