/** Keeps a retry loop from logging the same problem after every attempt. @internal */
export interface RepeatFilter {
  /** Returns false if `message` repeats the previous one. Otherwise, records it as logged. */
  shouldLog(message: string): boolean;
  /** Forgets the previous message. Call it after a success, so that a problem that returns is logged again. */
  reset(): void;
}

/**
 * Creates a filter for consecutive duplicates of a log message.
 *
 * @param repeatMs - time after which a lasting problem is logged again. By default, it's logged only once.
 * @internal
 */
export function createRepeatFilter(repeatMs = Infinity): RepeatFilter {
  let last: { message: string; loggedAt: number } | undefined;
  return {
    shouldLog(message) {
      const now = performance.now();
      if (last?.message === message && now - last.loggedAt < repeatMs) return false;
      last = { message, loggedAt: now };
      return true;
    },
    reset() {
      last = undefined;
    },
  };
}
