/** Keeps the user's input across reloads and history navigation. */
import { type State, toFragment } from "../state.ts";

const STORAGE_KEY = "gatewright-playground-draft";

interface Draft {
  readonly state: State;
  /** Whether `state.code` came from a link, and the user hasn't agreed to run it. */
  readonly isUntrusted: boolean;
}

export const getLink = (state: State) => `${location.origin}${location.pathname}#${toFragment(state)}`;

/**
 * Writes the state into the address bar, so that a reload and "Back" restore it. The history entry also records the
 * user's consent, because a link cannot set `history.state`.
 */
export function saveDraft(state: State, isUntrusted: boolean): void {
  history.replaceState(isUntrusted ? null : { ownCode: state.code }, "", getLink(state));
}

/**
 * Hands a draft over to the tab's next page. Call it when the page unloads: by then, a reload has already chosen its
 * URL, which can lack the last keystrokes.
 */
export function stashDraft(draft: Draft | null): void {
  withStorage((storage) => storage.setItem(STORAGE_KEY, JSON.stringify(draft)));
}

/** Moves the stashed draft into the address bar, if the page was reloaded. */
export function restoreDraft(): void {
  withStorage((storage) => {
    const draft = JSON.parse(storage.getItem(STORAGE_KEY) ?? "null") as Draft | null;
    storage.removeItem(STORAGE_KEY);
    const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
    if (draft !== null && navigation?.type === "reload") saveDraft(draft.state, draft.isUntrusted);
  });
}

function withStorage(use: (storage: Storage) => void): void {
  try {
    use(sessionStorage);
  } catch {
    // The storage is blocked or full. The address bar still has all but the last keystrokes.
  }
}
