import type { RecordedReview } from "../../src/protocol/recorded-review.ts";

/** The inputs of a form. Only that of "Why not called?" shows `operation` and `resource`. */
export interface FormValues {
  /** The object as YAML. */
  readonly text: string;
  readonly user: string;
  readonly groups: string;
  readonly operation: RecordedReview["request"]["operation"];
  readonly resource: string;
}

/** A form that the user has edited. */
export interface Draft {
  readonly values: FormValues;
  /** The line of the cursor. */
  readonly lineIndex: number;
  /** A copy of the edited review, because the server can evict it or restart. Undefined for "Why not called?". */
  readonly review: RecordedReview | undefined;
}

interface Entry extends Draft {
  /** Higher for a draft that was saved later. */
  readonly order: number;
}

const PREFIX = "draft:";
const FIELDS = ["text", "user", "groups", "operation", "resource"] as const;

const getKey = (review: RecordedReview | undefined) => `${PREFIX}${review?.id ?? ""}`;

export const isSameValues = (a: FormValues, b: FormValues) => FIELDS.every((field) => a[field] === b[field]);

/** Keeps one draft for each review, and one for "Why not called?". If the storage fails, they're kept in memory. */
export class DraftStore {
  readonly #getStorage: () => Storage;
  readonly #entries = new Map<string, Entry>();
  readonly #unstoredKeys = new Set<string>();

  /** @param getStorage - a function, because even reading `sessionStorage` throws if the browser blocks it */
  constructor(getStorage: () => Storage) {
    this.#getStorage = getStorage;
    this.#tryStorage((storage) => {
      for (let index = 0; index < storage.length; index += 1) {
        const key = storage.key(index) ?? "";
        const entry = key.startsWith(PREFIX) ? parseEntry(storage.getItem(key) ?? "") : undefined;
        if (entry !== undefined) this.#entries.set(key, entry);
      }
    });
  }

  get(review: RecordedReview | undefined): Draft | undefined {
    return this.#entries.get(getKey(review));
  }

  /** Returns all drafts, with the one that was saved last at the end. */
  list(): Draft[] {
    return [...this.#entries.values()].toSorted((a, b) => a.order - b.order);
  }

  /** Returns whether a reload would lose the last changes to a draft, because the storage is full or blocked. */
  isOnlyInMemory(review: RecordedReview | undefined): boolean {
    return this.#unstoredKeys.has(getKey(review));
  }

  save(draft: Draft): void {
    const key = getKey(draft.review);
    const entry = { ...draft, order: Math.max(0, ...[...this.#entries.values()].map(({ order }) => order)) + 1 };
    this.#entries.set(key, entry);
    if (this.#tryStorage((storage) => storage.setItem(key, JSON.stringify(entry)))) this.#unstoredKeys.delete(key);
    else this.#unstoredKeys.add(key);
  }

  delete(review: RecordedReview | undefined): void {
    const key = getKey(review);
    this.#entries.delete(key);
    this.#unstoredKeys.delete(key);
    this.#tryStorage((storage) => storage.removeItem(key));
  }

  #tryStorage(use: (storage: Storage) => void): boolean {
    try {
      use(this.#getStorage());
      return true;
    } catch {
      return false;
    }
  }
}

/** Returns undefined for a foreign value, which another program on the same port could have left. */
function parseEntry(text: string): Entry | undefined {
  try {
    const entry = JSON.parse(text) as Entry;
    return FIELDS.every((field) => typeof entry.values[field] === "string") ? entry : undefined;
  } catch {
    return undefined;
  }
}
