/** Keeps the user's input across reloads and history navigation. */
import catalog from "bundled:catalog";
import { createServerName, type State, toFragment, validateState } from "../state.ts";

const STORAGE_KEY = "gatewright-playground-draft";

/** The user's input, with the parts that a link must not have. A link can't write to where drafts are stored. */
export interface Draft {
  readonly state: State;
  /** Whether `state.code` came from a link, and the user hasn't agreed to run it. */
  readonly isUntrusted: boolean;
  /** The last options of the policies that were selected before, so that selecting one again restores them. */
  readonly lastOptions: State["policies"];
}

/** The value of `history.state`. */
interface HistoryEntry {
  readonly draft?: Draft;
  readonly serverName?: string;
}

const getEntry = () => (history.state ?? {}) as HistoryEntry;

export const getLink = (state: State) => `${location.origin}${location.pathname}#${toFragment(state)}`;

/** Returns the `deployment.name` of the current history entry. Opening its link elsewhere gives another one. */
export function getServerName(): string {
  const { serverName = createServerName() } = getEntry();
  history.replaceState({ ...getEntry(), serverName }, "");
  return serverName;
}

/** Writes a draft into the history entry, so that a reload and "Back" restore it, and its link into the address bar. */
export function saveDraft(draft: Draft): void {
  history.replaceState({ ...getEntry(), draft }, "", getLink(draft.state));
}

export const loadDraft = () => checkDraft(getEntry().draft);

/**
 * Hands a draft over to the tab's next page. Call it when the page unloads: by then, a reload has already chosen its
 * history entry, which can lack the last keystrokes.
 */
export function stashDraft(draft: Draft | undefined): void {
  writeStorage(STORAGE_KEY, draft);
}

/** Moves the stashed draft into the history entry, if the page was reloaded. */
export function restoreDraft(): void {
  const draft = readStorage(STORAGE_KEY);
  writeStorage(STORAGE_KEY, undefined);
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  if (draft !== undefined && navigation?.type === "reload") saveDraft(draft);
}

/** Stores a draft by the fragment of its iframe, whose history doesn't survive when the surrounding page reloads. */
export function saveEmbeddedDraft(hash: string, draft: Draft | undefined): void {
  writeStorage(STORAGE_KEY + (hash || "#"), draft);
}

export const loadEmbeddedDraft = (hash: string) => readStorage(STORAGE_KEY + (hash || "#"));

/** Returns undefined for a draft that doesn't fit this version of the page, such as one with a removed policy. */
function checkDraft(draft: Draft | undefined): Draft | undefined {
  if (draft === undefined) return undefined;
  const policyNames = catalog.map(({ name }) => name);
  try {
    return { ...draft, state: validateState(draft.state, policyNames) };
  } catch {
    return undefined;
  }
}

function readStorage(key: string): Draft | undefined {
  try {
    const text = sessionStorage.getItem(key);
    return text === null ? undefined : checkDraft(JSON.parse(text) as Draft);
  } catch {
    // The storage is blocked.
    return undefined;
  }
}

function writeStorage(key: string, draft: Draft | undefined): void {
  try {
    if (draft === undefined) sessionStorage.removeItem(key);
    else sessionStorage.setItem(key, JSON.stringify(draft));
  } catch {
    // The storage is blocked or full. The page works without it.
  }
}
