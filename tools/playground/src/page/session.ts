import catalog from "bundled:catalog";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import type { Entry } from "../catalog.ts";
import type { SandboxResponse } from "../messages.ts";
import type { State } from "../state.ts";
import { type Draft, saveDraft, saveEmbeddedDraft, stashDraft } from "./draft.ts";
import type { Tab } from "./navigation.tsx";
import { loadExamples, type OpenedLink } from "./open-link.ts";
import type { GoTo } from "./results.tsx";
import type { Sandbox } from "./sandbox.ts";

/** Debounces saving, because Safari throws if a page changes its URL more than 100 times in 30 seconds. */
const SAVE_AFTER_MS = 350;

export interface SessionOptions {
  opened: OpenedLink;
  /** The fragment of the opened link. */
  hash: string;
  /** The user's changes to this link, from before a reload. */
  restored: Draft | undefined;
  serverName: string;
  sandbox: Sandbox;
  isEmbedded: boolean;
}

export type Session = ReturnType<typeof useSession>;

/** A state with the worker's response for it. */
export interface Review {
  readonly state: State;
  readonly response: SandboxResponse;
}

/** Reviews the state in the sandbox whenever it changes. */
function useReview({ opened, restored, serverName, sandbox }: SessionOptions, state: State, runsCode: boolean) {
  const [review, setReview] = useState<Review>();
  const [plugin, setPlugin] = useState<SandboxResponse["plugin"]>();
  useLayoutEffect(() => {
    sandbox.review({ state: { ...state, runsCode }, serverName }, (response) => {
      setReview({ state, response });
      // Keep the plugin's form on screen while its code has an error.
      if (response.plugin !== undefined || !runsCode) setPlugin(response.plugin);
    });
  }, [state, runsCode]);
  const response = review?.response ?? (restored ? undefined : opened.response);
  return { review, response, plugin, isReviewing: review?.state !== state, hasWorker: review !== undefined };
}

/** Loads the full list of examples once the worker is running, so that the download doesn't delay its startup. */
function useEntries(hasWorker: boolean) {
  const [entries, setEntries] = useState({ policies: catalog, recipes: [] as readonly Entry[] });
  useEffect(() => {
    if (hasWorker) void loadExamples().then(setEntries);
  }, [hasWorker]);
  return entries;
}

/** @param draft - undefined while the input is that of the link */
function useAutosave({ hash: openedHash, isEmbedded }: SessionOptions, draft: Draft | undefined): void {
  useLayoutEffect(() => {
    if (isEmbedded) {
      saveEmbeddedDraft(openedHash, draft);
      return undefined;
    }
    const { hash } = location;
    // Don't overwrite a link that the user has opened in the meantime.
    const save = () => draft && hash === location.hash && saveDraft(draft);
    const timer = setTimeout(save, SAVE_AFTER_MS);
    const stash = () => stashDraft(draft);
    addEventListener("pagehide", stash);
    return () => {
      clearTimeout(timer);
      removeEventListener("pagehide", stash);
    };
  }, [draft]);
}

function withChanges({ state, isUntrusted, lastOptions }: Draft, changes: Partial<State>): Draft {
  return { state: { ...state, ...changes }, isUntrusted, lastOptions: { ...lastOptions, ...state.policies } };
}

/** Holds the user's input and its review, and returns them with the actions that change them. */
export function useSession(options: SessionOptions) {
  const { opened, restored, sandbox } = options;
  const original: Draft = { state: opened.state, isUntrusted: opened.isUntrusted, lastOptions: {} };
  const [edited, setEdited] = useState(restored);
  const draft = edited ?? original;
  const { state, isUntrusted } = draft;
  // The key of the selected example. Empty once the user has changed it.
  const [example, setExample] = useState(restored ? "" : (opened.example ?? ""));
  const [tab, setTab] = useState<Tab>(state.runsCode ? "code" : "manifest");
  // The editor and the line that get the cursor.
  const [target, setTarget] = useState<{ source: string; line: number }>();
  const [codeEditorKey, setCodeEditorKey] = useState(0);
  const runsCode = state.runsCode && !isUntrusted;
  const review = useReview(options, state, runsCode);
  const entries = useEntries(review.hasWorker);
  useAutosave(options, edited);

  const change = (changes: Partial<State>) => {
    setEdited((old = original) => withChanges(old, changes));
    setExample("");
  };
  const openExample = (key: string, changes: Partial<State>) => {
    const replacesCode = changes.code !== undefined;
    // Discard whatever the previous plugin has changed or started in the worker.
    if (runsCode) sandbox.reset();
    // Save the user's work in the current history entry first, so that Back restores it.
    saveDraft(draft);
    history.pushState(history.state, "");
    const next = { ...withChanges(draft, changes), isUntrusted: isUntrusted && !replacesCode };
    saveDraft(next);
    setEdited(next);
    setExample(key);
    setTarget(undefined);
    // Remount the editor to clear its history. Otherwise, undo would restore the untrusted code and run it.
    if (isUntrusted && replacesCode) setCodeEditorKey(codeEditorKey + 1);
    setTab(replacesCode ? "code" : "manifest");
  };
  const goTo: GoTo = (source, line) => {
    setTab(source as Tab);
    setTarget({ source, line });
  };
  const trustCode = () => {
    setEdited({ ...withChanges(draft, { runsCode: true }), isUntrusted: false });
    goTo("code", 1);
  };
  const discardEdits = () => {
    if (runsCode) sandbox.reset();
    setEdited(undefined);
    setTarget(undefined);
  };

  return {
    ...review,
    ...draft,
    isEdited: edited !== undefined,
    runsCode,
    entries,
    example,
    tab,
    target,
    codeEditorKey,
    setTab,
    change,
    openExample,
    goTo,
    trustCode,
    discardEdits,
  };
}
