/**
 * Maximum number of searches in texts. Without it, an object with thousands of secrets would block the server for
 * minutes. With ordinary texts, the limit is reached within 100 ms.
 */
const MAX_SEARCHES = 100_000;

/**
 * Maximum number of characters to visit. The size of a request doesn't limit them, because messages and cluster reads
 * can repeat a large value for each item of a list. Half as many wouldn't cover large CRDs.
 */
const MAX_CHARACTERS = 4_000_000;

/** Visiting a value takes about as long as checking this many characters. */
const CHARACTERS_PER_VALUE = 40;

export const createTooComplexError = (): RangeError => new RangeError("the review is too complex to record");

/** Counts the work for one review. Its methods throw a RangeError once there is too much. */
export class WorkLimit {
  #searches = 0;
  #characters = 0;

  countCharacters(count: number): void {
    this.#characters += count;
    if (this.#characters > MAX_CHARACTERS) throw createTooComplexError();
  }

  countValue(length = 0): void {
    this.countCharacters(CHARACTERS_PER_VALUE + length);
  }

  countSearches(count: number, text: string): void {
    // Every 1,000 characters count as another search.
    this.#searches += count * (1 + text.length / 1_000);
    if (this.#searches > MAX_SEARCHES) throw createTooComplexError();
  }
}
