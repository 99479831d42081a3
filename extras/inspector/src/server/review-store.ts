import type { RecordedReview } from "../protocol/recorded-review.ts";

const MAX_REVIEWS = 500;
/** Limit for the JSON of all reviews together. */
const MAX_CHARACTERS = 16 * 2 ** 20;

/** This many recent allowed reviews are kept for as long as denials are. */
const PROTECTED_ALLOWED_REVIEWS = 50;

/** Function that is called for each added review, and for each review that the store has removed. @internal */
export type StoreListener = (change: { added?: RecordedReview; removed?: string }) => void;

/**
 * Keeps the last reviews in memory: 500 reviews, or 16 MiB of JSON. Denials and errors are kept longest, because they
 * are rare, and usually what the user is looking for.
 * @internal
 */
export class ReviewStore {
  /** The reviews as JSON, because parsed objects can take 50 times as much memory. */
  readonly #reviews = new Map<string, { text: string; result: RecordedReview["result"] }>();
  readonly #listeners = new Set<StoreListener>();
  #totalSize = 0;

  /** Adds a review, or replaces the one with the same ID. Then evicts reviews until the store is within its limits. */
  add(review: RecordedReview): void {
    const text = JSON.stringify(review);
    this.#remove(review.id);
    this.#reviews.set(review.id, { text, result: review.result });
    this.#totalSize += text.length;
    this.#notify({ added: review });
    while (this.#reviews.size > MAX_REVIEWS || this.#totalSize > MAX_CHARACTERS) {
      const evictedId = this.#findNextToEvict();
      this.#remove(evictedId);
      this.#notify({ removed: evictedId });
    }
  }

  get(id: string): RecordedReview | undefined {
    const stored = this.#reviews.get(id);
    return stored && (JSON.parse(stored.text) as RecordedReview);
  }

  /** Yields all reviews, oldest first. They are parsed one at a time, because together they may not fit in memory. */
  *list(): Generator<RecordedReview> {
    for (const { text } of this.#reviews.values()) yield JSON.parse(text) as RecordedReview;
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
    this.#totalSize -= this.#reviews.get(id)?.text.length ?? 0;
    this.#reviews.delete(id);
  }

  /** Returns the ID of the oldest allowed review, or of the oldest review overall if few allowed ones remain. */
  #findNextToEvict(): string {
    const reviews = [...this.#reviews].map(([id, { result }]) => ({ id, result }));
    const allowed = reviews.filter(({ result }) => result === "allowed" || result === "changed");
    const [oldest] = allowed.length > PROTECTED_ALLOWED_REVIEWS ? allowed : reviews;
    return oldest?.id ?? "";
  }
}
