import { LRUCache } from "lru-cache";
import { ServiceError } from "../../diagnostics/errors.ts";
import type { Backend } from "./backend.ts";
import type { Call } from "./call.ts";
import { type TextAnswer, toTextAnswer } from "./parse-answer.ts";
import { LONGEST_CALL_MS, runWithin, startTimeLimit, type TimeLimit } from "./time-limit.ts";

const MAX_BYTES = 8 * 2 ** 20;

/** The memory for the bookkeeping of an entry. */
const ENTRY_BYTES = 300;

/** Shared calls outlive their reviews, so a hanging service must not collect more of them. */
const MAX_SHARED_CALLS = 32;

/** The key covers the whole request, so callers share an answer only if they would have sent the same bytes. */
export function toCacheKey({ method, url, headers, body }: Call): string {
  return JSON.stringify([method, url.href, headers, body]);
}

/** The cached answers of one plugin's service. They're kept as text, so that callers never share an object. */
export class AnswerCache {
  readonly #backend: Backend;
  readonly #answers = new LRUCache<string, { answer: TextAnswer; sentAt: number }>({ maxSize: MAX_BYTES });
  /** The calls that later callers may join. */
  readonly #shared = new Map<string, Promise<TextAnswer>>();
  /** Also counts the calls that nobody may join any more. */
  #runningCalls = 0;

  constructor(backend: Backend) {
    this.#backend = backend;
  }

  get(key: string, maxAgeSeconds: number): TextAnswer | undefined {
    const entry = this.#answers.get(key);
    return entry && performance.now() - entry.sentAt < maxAgeSeconds * 1_000 ? entry.answer : undefined;
  }

  /** Joins or starts a call that fills the cache. A slow one outlives its review, so that the user's retry succeeds. */
  load(key: string, call: Call, limit: TimeLimit): Promise<TextAnswer> {
    if (!this.#shared.has(key) && this.#runningCalls >= MAX_SHARED_CALLS) return this.#fill(key, call, limit);
    return runWithin(this.#backend.name, limit, () => {
      const result = this.#shared.get(key) ?? this.#share(key, call);
      // Once a caller has given up, later callers start again, because the connection may be dead.
      return { result: result.catch(throwCopy), cancel: () => this.#stopSharing(key, result) };
    });
  }

  #share(key: string, call: Call): Promise<TextAnswer> {
    this.#runningCalls++;
    const result = this.#fill(key, call, startTimeLimit(LONGEST_CALL_MS)).finally(() => {
      this.#runningCalls--;
      this.#stopSharing(key, result);
    });
    this.#shared.set(key, result);
    return result;
  }

  #stopSharing(key: string, result: Promise<TextAnswer>): void {
    if (this.#shared.get(key) === result) this.#shared.delete(key);
  }

  async #fill(key: string, call: Call, limit: TimeLimit): Promise<TextAnswer> {
    const sentAt = performance.now();
    const answer = toTextAnswer(await this.#backend.send(call, limit));
    // A slow call must not replace the answer to a later one.
    if (sentAt < (this.#answers.peek(key)?.sentAt ?? 0)) return answer;
    const size = countBytes(key) + countBytes(answer.text) + ENTRY_BYTES;
    // A "not found" isn't kept, because users retry as soon as they have created the thing. It outdates an older answer.
    if (answer.status < 300) this.#answers.set(key, { answer, sentAt }, { size });
    else this.#answers.delete(key);
    return answer;
  }
}

/** Gives each caller its own error, because a plugin may add the details of its request to it. */
function throwCopy(error: unknown): never {
  if (!(error instanceof ServiceError)) throw error;
  const { service, message, status, isOutage, cause } = error;
  throw new ServiceError(service, message.slice(`service "${service}" `.length), { status, isOutage, cause });
}

/** One character beyond ASCII can make V8 store all of them in two bytes. */
function countBytes(text: string): number {
  return text.length * (Buffer.byteLength(text) === text.length ? 1 : 2);
}
